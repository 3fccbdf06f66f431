package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.JdbcCalls;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards the speed of a coin transfer between two wallets by counting its work until it is final. The transfers of one
 * block arrive one after the other, and the wallet's clock stands still, so the counts do not depend on the machine.
 */
@Tag("slow")
class TransferCostTest {
    private static final int TRANSFERS = 32;

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();

    @Test
    void shouldCostWhatItDidBeforeOnSqlite() {
        TestDatabase.create(directory);
        assertCost(TestDatabase.sqlite(directory), 6.1, 14.7);
    }

    @Test
    @Tag("postgres")
    void shouldCostWhatItDidBeforeOnPostgreSql() {
        assertCost(TestDatabase.postgresql(), 5.1, 14.7);
    }

    /** One more written row or statement per transfer fails. */
    private void assertCost(TestDatabase database, double rows, double statements) {
        JdbcCalls calls = new JdbcCalls();
        FakeNode node = new FakeNode("a", chain);
        node.setHearsQuorum(true);
        Clock stopped = Clock.fixed(Instant.now(), ZoneOffset.UTC);
        try (WalletBench wallet = new WalletBench(
                calls.countedOn(database.source()), directory, chain, List.of(node), store -> store, stopped)) {
            Account payer = wallet.faucet();
            PublicKey shop = wallet.newAccount("shop").key();
            wallet.round();
            payInOneBlock(wallet, payer, shop, 1);
            calls.rows.set(0);
            calls.statements.set(0);

            payInOneBlock(wallet, payer, shop, TRANSFERS);

            assertThat(new double[] {calls.rows.doubleValue() / TRANSFERS, calls.statements.doubleValue() / TRANSFERS})
                    .as("written rows and statements")
                    .containsExactly(new double[] {rows, statements}, within(0.75));
            assertThat(wallet.events(NoticeType.TRANSFER_FINAL, NoticeType.RECEIVED_FINAL))
                    .hasSize(2 * (TRANSFERS + 1));
        }
    }

    private void payInOneBlock(WalletBench wallet, Account payer, PublicKey shop, int transfers) {
        for (int number = 0; number < transfers; number++) {
            wallet.pay(payer, shop, 5, number + " of " + transfers).join();
            // The writer answers a request before it queues the submission.
            wallet.engine().writer().run(chain.network(), _ -> {});
            Patience.until(
                    "the submission has ended", wallet.engine().broadcaster().settled());
            wallet.engine().writer().run(chain.network(), _ -> {});
        }
        chain.mine();
        wallet.round();
    }
}
