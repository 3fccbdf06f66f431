package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.shop.store.ShopBacklog;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.tracking.AccountSearch;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/** The jobs of an idle wallet cost the same, however much it has stored. It counts the steps of SQLite's programs. */
class IdleWorkTest {
    private final AtomicLong steps = new AtomicLong();

    private record Cost(long sqlSteps, int nodeRequests) {}

    @Test
    void shouldDoNoMoreWorkWithMoreData(@TempDir Path directory) {
        TestDatabase.create(directory);
        DataSource source = counting(TestDatabase.sqlite(directory).source());
        try (Cafe cafe = new Cafe(TestDatabase.migrated(source, source), directory, FakeChain.quorum())) {
            Runnable jobs = jobsOf(cafe);
            trade(cafe, 0, 2);
            Cost young = costOf(cafe, jobs);

            trade(cafe, 2, 12);

            assertThat(young.sqlSteps()).isPositive();
            assertThat(costOf(cafe, jobs)).isEqualTo(young);
            assertThat(cafe.shop
                            .wallet
                            .engine()
                            .writer()
                            .<Integer>call(
                                    cafe.chain.network(),
                                    state -> state.open().active().size()))
                    .as("accounts that each round examines")
                    .isZero();
        }
    }

    /** Each turn adds a wallet, an account, a card, payments, a sale, a refund and blocks. */
    private static void trade(Cafe cafe, int from, int until) {
        WalletBench wallet = cafe.shop.wallet;
        for (int turn = from; turn < until; turn++) {
            Account customer = wallet.newAccount("customer " + turn);
            cafe.shop.cards.create(customer.wallet(), "local");
            Transfer gift = wallet.pay(cafe.issuer, customer.key(), 10, "gift " + turn)
                    .join()
                    .transfer();
            wallet.runUntil(() -> wallet.isIn(gift, TransferState.FINAL));
            wallet.pay(customer, cafe.issuer.key(), 1, "change").join();
            cafe.sell("order-" + turn, 5, 2);
            cafe.undo("order-" + turn, null, null, null);
        }
    }

    private static Runnable jobsOf(Cafe cafe) {
        WalletBench wallet = cafe.shop.wallet;
        WalletDatabase database = wallet.database();
        Bookkeeper books = new Bookkeeper(wallet.nodes(), new BookStore(database), wallet.progress());
        AccountSearch accounts =
                new AccountSearch(wallet.wallets(), new ReceivedStore(database), wallet.nodes(), wallet.progress());
        ShopBacklog backlog = new ShopBacklog(database, wallet.progress());
        return () -> {
            wallet.round();
            cafe.shop.runJobs();
            cafe.shop.forwarder.round();
            books.round();
            accounts.round();
            backlog.report(cafe.chain.network(), true);
            new JdbcWalletStore(database).indexNames();
        };
    }

    /** The first rounds finish what the trade has left. */
    private Cost costOf(Cafe cafe, Runnable jobs) {
        for (int round = 0; round < 5; round++) {
            cafe.shop.pass(Duration.ofMinutes(1));
            jobs.run();
        }
        steps.set(0);
        int requests = cafe.shop.node.requests();
        jobs.run();
        return new Cost(steps.get(), cafe.shop.node.requests() - requests);
    }

    private DataSource counting(DataSource real) {
        ProgressHandler counter = new ProgressHandler() {
            @Override
            protected int progress() {
                steps.incrementAndGet();
                return 0;
            }
        };
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (_, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    if (result instanceof Connection connection) {
                        // A connection reads the schema at its first use, which is no work of a job.
                        SQLiteConnection sqlite = connection.unwrap(SQLiteConnection.class);
                        ProgressHandler.clearHandler(sqlite);
                        var _ = new Sql(connection).number("SELECT last FROM event_counter");
                        ProgressHandler.setHandler(sqlite, 1, counter);
                    }
                    return result;
                });
    }
}
