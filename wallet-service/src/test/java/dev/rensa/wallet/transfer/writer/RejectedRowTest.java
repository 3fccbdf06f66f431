package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.RejectedRowException;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.Suspension;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests share a commit; what the database does not take of one must not fail the others. */
@Tag("postgres")
class RejectedRowTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();

    @Test
    void shouldAcceptTheOthersOfABatchInWhichOneIsRejected() {
        Suspension suspension = new Suspension();
        TestDatabase database = suspension.before(rejectingUnfitMemos());
        try (WalletBench bench = new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)))) {
            Account faucet = bench.faucet();
            bench.pay(faucet, RECIPIENT, 1, "first").join();
            List<CompletableFuture<Acceptance>> answers = new ArrayList<>();

            suspension.suspend();
            for (int i = 0; i < 40; i++) {
                String memo = i == 20 ? "unfit" : "memo";
                answers.add(bench.pay(faucet, TestOrders.coins(RECIPIENT, 1, memo), "key-" + i));
            }
            suspension.resume();

            assertThatThrownBy(answers.remove(20)::join).cause().isInstanceOf(RejectedRowException.class);
            List<Transfer> accepted =
                    answers.stream().map(answer -> answer.join().transfer()).toList();
            bench.runUntil(() -> accepted.stream().allMatch(each -> bench.isIn(each, TransferState.FINAL)));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(40);
        }
    }

    @Test
    void shouldNotRefuseWhatItPaysWhenTheOthersOfTheBatchFall() {
        TestDatabase database = rejectingUnfitMemos();
        try (WalletBench bench = new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)))) {
            Account payer = bench.newAccount("till");
            chain.fund(payer.key(), 100);
            bench.round();
            CompletableFuture<Void> free = new CompletableFuture<>();
            var _ = bench.engine().writer().submit(chain.network(), state -> free.join());

            CompletableFuture<Acceptance> unfit = bench.pay(payer, TestOrders.coins(RECIPIENT, 100, "unfit"), "unfit");
            CompletableFuture<Acceptance> good = bench.pay(payer, TestOrders.coins(RECIPIENT, 60, "good"), "good");
            CompletableFuture<Acceptance> tooMuch = bench.pay(payer, TestOrders.coins(RECIPIENT, 50, "more"), "more");
            free.complete(null);

            assertThatThrownBy(unfit::join).cause().isInstanceOf(RejectedRowException.class);
            Transfer paid = good.join().transfer();
            assertThatThrownBy(tooMuch::join).cause().isInstanceOf(TransferRefusedException.class);
            bench.runUntil(() -> bench.isIn(paid, TransferState.FINAL));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(60);
        }
    }

    @Test
    void shouldNotQuoteARowInTheMessageThatProbesShow() {
        try (WalletBench bench =
                new WalletBench(TestDatabase.postgresql(), directory, chain, List.of(new FakeNode("a", chain)))) {
            bench.database().update("ALTER TABLE sent ADD CONSTRAINT closed CHECK (fee < 0)");

            assertThatThrownBy(bench.pay(bench.faucet(), RECIPIENT, 1, "order-4711")::join)
                    .cause()
                    .hasMessageContaining("closed")
                    .hasMessageNotContaining("order-4711");
        }
    }

    private static TestDatabase rejectingUnfitMemos() {
        TestDatabase database = TestDatabase.postgresql();
        database.execute("ALTER TABLE sent ADD CHECK (memo <> 'unfit')");
        return database;
    }
}
