package dev.rensa.explorer.index;

import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.BOB;
import static dev.rensa.explorer.fixture.TestNetwork.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteDataSource;

/** The search for the payments between two accounts does not read their other payments. It counts the steps of SQLite. */
class PairSearchTest {

    private static final int PAYMENTS = 100;

    private final AtomicLong steps = new AtomicLong();

    @Test
    void shouldDoNoMoreWorkForABusyAccount(@TempDir Path folder) {
        TestChain chain = TestChain.start();
        for (int nonce = 0; nonce < PAYMENTS; nonce++) {
            chain = chain.with(TestNetwork.MINER, TestNetwork.EASY, transfer(ALICE, nonce, BOB.publicKey(), 1, ""));
        }
        Path file = folder.resolve("index.db");
        AccountHistoryTest.index(chain, TestDatabase.sqlite(file));
        AccountHistory history = TestDatabase.of(counting(file)).accountHistory();

        long idle = stepsOfASearch(history, TestNetwork.key(78).publicKey());

        assertThat(history.page(
                                BOB.publicKey(),
                                EntryFilter.COINS.with(null, ALICE.publicKey()),
                                AccountHistory.END,
                                500)
                        .entries())
                .hasSize(PAYMENTS);
        assertThat(stepsOfASearch(history, BOB.publicKey())).isLessThan(idle + PAYMENTS);
    }

    private long stepsOfASearch(AccountHistory history, PublicKey account) {
        EntryFilter withStranger =
                EntryFilter.COINS.with(null, TestNetwork.key(77).publicKey());
        steps.set(0);
        assertThat(history.page(account, withStranger, AccountHistory.END, 50).entries())
                .isEmpty();
        return steps.get();
    }

    private SQLiteDataSource counting(Path file) {
        SQLiteDataSource source = new SQLiteDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                // A connection reads the schema at its first use, which is no work of the search.
                var _ = new Sql(connection).number("SELECT height FROM index_cursor");
                ProgressHandler.setHandler(connection, 1, new ProgressHandler() {
                    @Override
                    protected int progress() {
                        steps.incrementAndGet();
                        return 0;
                    }
                });
                return connection;
            }
        };
        source.setUrl("jdbc:sqlite:" + file);
        return source;
    }
}
