package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.ScriptedNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node says of a transaction after another one took its place. */
class LateAnswerTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final CountDownLatch firstArrived = new CountDownLatch(1);
    private final CountDownLatch answerFirst = new CountDownLatch(1);

    @Test
    void shouldCancelAPaymentWhoseSubmissionIsAnsweredLater() throws Exception {
        try (WalletBench bench = bench(this::takeFirstLateAndFailOnce)) {
            Transfer transfer =
                    bench.pay(bench.faucet(), RECIPIENT, 500, "k").join().transfer();
            assertThat(firstArrived.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();

            WriterReplies.await(bench.engine().replacements().cancel(bench.current(transfer), "alice"));
            answerFirst.countDown();
            bench.awaitReplacement(transfer);
            bench.runUntil(() -> bench.isIn(transfer, TransferState.REPLACED));

            assertThat(bench.current(transfer).reasonCode()).isEqualTo("cancelled");
            assertThat(chain.balance(RECIPIENT)).isZero();
        }
    }

    @Test
    void shouldOfferARaisedFeeWhenTheFirstSubmissionIsAnsweredLater() throws Exception {
        try (WalletBench bench = bench(this::takeFirstLateAndFailOnce)) {
            Account faucet = bench.faucet();
            Transfer transfer = bench.pay(faucet, RECIPIENT, 500, "k").join().transfer();
            assertThat(firstArrived.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();

            WriterReplies.await(bench.engine()
                    .replacements()
                    .raiseFee(bench.current(transfer), Amount.ofMon(70), bench.account(faucet.key()), "alice"));
            answerFirst.countDown();
            bench.awaitReplacement(transfer);
            bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));

            assertThat(bench.current(transfer).transaction().fee()).isEqualTo(Amount.ofMon(70));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(500);
        }
    }

    @Test
    void shouldNotTellTheReasonOfAFormerTransaction() throws Exception {
        try (WalletBench bench = bench((call, transactions, node) -> {
            if (call > 1) {
                return node.submit(transactions);
            }
            awaitRelease();
            return refusal(transactions);
        })) {
            Account faucet = bench.faucet();
            Transfer transfer = bench.pay(faucet, RECIPIENT, 500, "k").join().transfer();
            assertThat(firstArrived.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();

            WriterReplies.await(bench.engine()
                    .replacements()
                    .raiseFee(bench.current(transfer), Amount.ofMon(70), bench.account(faucet.key()), "alice"));
            answerFirst.countDown();
            bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));

            assertThat(bench.store().history(transfer.id()))
                    .extracting(TransferEvent::cause)
                    .noneMatch(cause -> cause.contains(RejectionReason.MEMPOOL_FULL.code()));
        }
    }

    @Test
    void shouldBringACancellationAgainThatTheNodeWhichTookItLost() {
        try (WalletBench bench = bench((call, transactions, node) ->
                call == 2 ? new BatchView(transactions.size(), 0, List.of()) : node.submit(transactions))) {
            Transfer transfer =
                    bench.pay(bench.faucet(), RECIPIENT, 500, "k").join().transfer();
            bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));

            WriterReplies.await(bench.engine().replacements().cancel(bench.current(transfer), "alice"));
            bench.awaitReplacement(transfer);
            bench.runUntil(() -> bench.isIn(transfer, TransferState.REPLACED));

            assertThat(chain.balance(RECIPIENT)).isZero();
        }
    }

    private WalletBench bench(ScriptedNode.Submission submission) {
        WalletBench bench =
                new WalletBench(directory, chain, List.of(new ScriptedNode(new FakeNode("slow", chain), submission)));
        bench.round();
        return bench;
    }

    /** Takes the first submission and answers late; the second one meets a node that is busy for a moment. */
    private BatchView takeFirstLateAndFailOnce(int call, List<Transaction> transactions, FakeNode node) {
        if (call == 2) {
            throw new NodeUnavailableException("busy for a moment");
        }
        BatchView answer = node.submit(transactions);
        if (call == 1) {
            awaitRelease();
        }
        return answer;
    }

    private void awaitRelease() {
        firstArrived.countDown();
        try {
            assertThat(answerFirst.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted");
        }
    }

    private static BatchView refusal(List<Transaction> transactions) {
        return new BatchView(
                0,
                1,
                List.of(new BatchView.RejectedView(
                        0,
                        transactions.getFirst().id().toHex(),
                        RejectionReason.MEMPOOL_FULL.code(),
                        "it is full",
                        null)));
    }
}
