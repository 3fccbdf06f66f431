package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL fails over to a standby that lacks the last commits, while the replicas keep running. */
@Tag("postgres")
class FailoverTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    /** The tables that these stories change, referenced ones first. */
    private static final List<String> TABLES =
            List.of("replica", "lane", "network_number", "sent", "event_log", "event_counter", "followed_block");

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final TestDatabase database = TestDatabase.postgresql();

    @Test
    void shouldNotSignARequestAgainWhoseSignatureTheStandbyLacks() {
        try (WalletBench holder = bench();
                WalletBench asked = bench()) {
            Account faucet = holder.faucet();
            holder.round();
            holder.pay(faucet, RECIPIENT, 1, "first").join();
            CompletableFuture<Void> resumed = new CompletableFuture<>();
            CompletableFuture<Void> paused = new CompletableFuture<>();
            var _ = holder.engine().writer().submit(chain.network(), state -> {
                paused.complete(null);
                return resumed.join();
            });
            paused.join();
            Transfer transfer = asked.pay(faucet, RECIPIENT, 10, "order").join().transfer();
            endReplication();
            resumed.complete(null);
            holder.lookUntil(() -> chain.mempoolSize() == 2);

            failOver();
            holder.runUntil(() -> {
                asked.round();
                return holder.isIn(transfer, TransferState.FINAL);
            });

            assertThat(chain.balance(RECIPIENT)).isEqualTo(11);
        }
    }

    @Test
    void shouldNoticeTheFailoverAlthoughNoStatementFails() {
        try (WalletBench bench = bench()) {
            Account faucet = bench.faucet();
            bench.round();
            Transfer first = bench.pay(faucet, RECIPIENT, 1, "first").join().transfer();
            bench.runUntil(() -> bench.isIn(first, TransferState.FINAL));
            endReplication();
            Transfer forgotten =
                    bench.pay(faucet, RECIPIENT, 10, "order").join().transfer();
            bench.runUntil(() -> bench.isIn(forgotten, TransferState.FINAL));

            failOver();
            Transfer repeated = Patience.await()
                    .ignoreExceptionsInstanceOf(CompletionException.class)
                    .until(
                            () -> bench.pay(faucet, RECIPIENT, 10, "order")
                                    .join()
                                    .transfer(),
                            Objects::nonNull);
            bench.runUntil(() -> bench.isIn(repeated, TransferState.FINAL));

            assertThat(chain.balance(RECIPIENT)).isEqualTo(11);
        }
    }

    @Test
    void shouldNotRefuseAForgottenRequestForLackOfFundsAtAReplicaThatDoesNotServeItsAccount() {
        Account payer;
        try (WalletBench before = bench()) {
            payer = before.newAccount("till");
            chain.fund(payer.key(), 11);
            before.round();
            before.pay(payer, RECIPIENT, 1, "first").join();
            endReplication();
            before.pay(payer, RECIPIENT, 10, "order").join();
            before.lookUntil(() -> chain.mempoolSize() == 2);
        }
        chain.mine();
        failOver();
        database.execute("DELETE FROM replica");

        try (WalletBench holder = bench();
                WalletBench asked = bench()) {
            WriterReplies.await(holder.engine()
                    .writer()
                    .submit(chain.network(), state -> state.open().count()));
            assertThatThrownBy(asked.pay(payer, RECIPIENT, 10, "order")::join)
                    .hasMessageContaining("may have paid this request already");

            holder.round();
            asked.round();
            Transfer repeated = asked.pay(payer, RECIPIENT, 10, "order").join().transfer();
            assertThatThrownBy(asked.pay(payer, RECIPIENT, 10, "new")::join)
                    .cause()
                    .hasFieldOrPropertyWithValue("problem", WalletProblem.INSUFFICIENT_FUNDS);
            holder.runUntil(() -> holder.isIn(repeated, TransferState.FINAL));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(11);
        }
    }

    private void endReplication() {
        database.execute(Stream.concat(
                        Stream.of("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ"),
                        TABLES.stream().map(table -> "CREATE TABLE standby_" + table + " AS TABLE " + table))
                .toArray(String[]::new));
    }

    private void failOver() {
        List<String> statements = new ArrayList<>(List.of("LOCK TABLE replica IN EXCLUSIVE MODE"));
        TABLES.reversed().forEach(table -> statements.add("DELETE FROM " + table));
        TABLES.forEach(table -> statements.add("INSERT INTO " + table + " TABLE standby_" + table));
        database.execute(statements.toArray(String[]::new));
    }

    private WalletBench bench() {
        return new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)));
    }
}
