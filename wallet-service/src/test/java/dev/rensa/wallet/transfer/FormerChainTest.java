package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.transfer.writer.Payouts;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of payments of a chain that is gone because its network was reset. */
class FormerChainTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey WATCHED = PublicKey.fromHex("22".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private WalletBench bench;
    private Account faucet;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        bench = new WalletBench(database(directory), directory, chain, List.of(new FakeNode("a", chain)));
        faucet = bench.faucet();
        bench.round();
        chain.mine(15);
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldGiveNewEventIdsToARequestWhoseKeyAResetHasFreed() {
        Transfer former = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        bench.runUntil(() -> bench.isIn(former, TransferState.FINAL));
        String announced = bench.events(NoticeType.TRANSFER_FINAL).getFirst().name();
        chain.reset();
        chain.mine(2);
        bench.lookUntil(() -> bench.current(former).isOfFormerChain());

        Transfer again = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        bench.runUntil(() -> bench.isIn(again, TransferState.FINAL));

        assertThat(bench.events(NoticeType.TRANSFER_FINAL))
                .extracting(Notice::name)
                .hasSize(2)
                .startsWith(announced)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldPayAgainWhatWasPaidUnderTheSameKeyOnTheFormerChain() {
        Transfer former = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        bench.runUntil(() -> bench.isIn(former, TransferState.FINAL));
        assertThat(bench.current(former).isOfFormerChain()).isFalse();

        reset();
        Acceptance again = bench.pay(faucet, RECIPIENT, 5, "order 1").join();
        bench.runUntil(() -> bench.isIn(again.transfer(), TransferState.FINAL));

        assertThat(again.replayed()).isFalse();
        assertThat(chain.balance(RECIPIENT)).isEqualTo(5);
        assertThat(bench.current(former).state()).isEqualTo(TransferState.FINAL);
        assertThat(bench.current(former).isOfFormerChain()).isTrue();
        assertThat(bench.current(former).request().idempotencyKey()).isEqualTo("order 1");
        assertThat(bench.current(again.transfer()).isOfFormerChain()).isFalse();
        assertThat(bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer().id())
                .isEqualTo(again.transfer().id());
    }

    @Test
    void shouldNotAnswerAPayoutWithOneOfTheFormerChain() {
        Payout former = payOut("salaries").payout();
        bench.runUntil(() -> isPaid(former));

        reset();
        Payouts.Accepted again = payOut("salaries");
        bench.runUntil(() -> isPaid(again.payout()));

        assertThat(again.replayed()).isFalse();
        assertThat(chain.balance(RECIPIENT)).isEqualTo(3);
        assertThat(payouts().find(former.id()).orElseThrow().formerChain()).isTrue();
        assertThat(payouts().find(former.id()).orElseThrow().idempotencyKey()).isEqualTo("salaries");
        assertThat(payouts().find(again.payout().id()).orElseThrow().formerChain())
                .isFalse();
        assertThat(payOut("salaries").payout().id()).isEqualTo(again.payout().id());
    }

    /** Its transaction may be with a node of the new chain already: a second one could be mined beside it. */
    @Test
    void shouldNotPayAgainUnderTheKeyOfWhatWasUnderWay() {
        Payout payout = payOut("salaries").payout();
        Transfer transfer = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));

        reset();

        assertThat(bench.current(transfer).reasonCode()).isEqualTo(Transfer.NETWORK_RESET);
        assertThat(bench.current(transfer).isOfFormerChain()).isTrue();
        assertThat(bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer().id())
                .isEqualTo(transfer.id());
        assertThatThrownBy(() -> payOut("salaries"))
                .isInstanceOfSatisfying(
                        TransferRefusedException.class,
                        refusal -> assertThat(refusal.problem()).isEqualTo(WalletProblem.IDEMPOTENCY_KEY_REUSED))
                .hasMessageContaining(payout.id().value())
                .hasMessageContaining("was reset");
    }

    @Test
    void shouldListWhatCameInOnThePresentChainFirst() {
        WalletId till =
                TestWallets.watch(bench.wallets(), "till", List.of(WATCHED)).id();
        payTill(1);
        chain.mine(3);
        payTill(2);
        assertThat(received(till)).containsExactly(2L, 1L);

        reset();
        payTill(3);

        assertThat(received(till)).containsExactly(3L, 2L, 1L);
        ReceivedPayment newest = bench.received(till, null, null, 1).getFirst();
        assertThat(newest.isOfFormerChain()).isFalse();
        assertThat(bench.received(till, null, newest, 10)).hasSize(2).allMatch(ReceivedPayment::isOfFormerChain);
    }

    @Test
    void shouldStandByThePaymentWhenTheFormerChainReturns() {
        Transfer first = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        Payout payout = payOut("salaries").payout();
        bench.runUntil(() -> bench.isIn(first, TransferState.FINAL) && isPaid(payout));
        List<Block> former = chain.blocks();
        reset();
        Transfer second = bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer();
        payOut("salaries");
        bench.lookUntil(() -> bench.isIn(second, TransferState.SUBMITTED));

        chain.recall(former);
        bench.runUntil(() -> bench.engine().writer().openCount() == 0);

        assertThat(chain.balance(RECIPIENT)).isEqualTo(8);
        assertThat(bench.current(first).isOfFormerChain()).isFalse();
        assertThat(bench.pay(faucet, RECIPIENT, 5, "order 1").join().transfer().id())
                .isEqualTo(first.id());
        assertThat(payOut("salaries").payout().id()).isEqualTo(payout.id());
        assertThat(payouts().find(payout.id()).orElseThrow().formerChain()).isFalse();
    }

    private void reset() {
        chain.reset();
        chain.mine(2);
        bench.lookUntil(() -> bench.engine().tracker().height() == 2);
    }

    private Payouts.Accepted payOut(String key) {
        List<Order> orders = List.of(TestOrders.coins(RECIPIENT, 1), TestOrders.coins(RECIPIENT, 2));
        return WriterReplies.await(bench.payAll(faucet, orders, key));
    }

    private boolean isPaid(Payout payout) {
        return payouts().states(payout.id()).getOrDefault(TransferState.FINAL, 0) == payout.lines();
    }

    private JdbcPayoutStore payouts() {
        return new JdbcPayoutStore(bench.database());
    }

    private void payTill(long mon) {
        Transfer transfer = bench.pay(faucet, WATCHED, mon, null).join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        chain.mine();
        bench.round();
    }

    private List<Long> received(WalletId wallet) {
        return bench.received(wallet, null, null, 10).stream()
                .map(payment -> payment.amount().mon())
                .toList();
    }
}
