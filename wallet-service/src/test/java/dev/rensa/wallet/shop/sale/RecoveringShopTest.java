package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertAccepted;
import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcRefusalStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tills go on while the wallet's database or the ledger has gone back. */
class RecoveringShopTest {

    @TempDir
    Path directory;

    private Cafe cafe;

    @BeforeEach
    void open() {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory, FakeChain.quorum());
        cafe.shop.register(cafe.till);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldDenyNoSaleBeforeTheForgottenOnesAreBack() {
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("1", 120, 5);

        cafe.putBack(snapshot);
        assertRefused("busy", () -> cafe.sale("1"));
        cafe.shop.wallet.round();
        assertRefused("busy", () -> cafe.sale("1"));
        assertRefused("busy", () -> cafe.charge("1", 121, 5));
        cafe.shop.recover();

        assertThat(cafe.sale("1").result().isFinal()).isTrue();
        assertRefused("unknown-order", () -> cafe.sale("2"));
    }

    @Test
    void shouldCallNoSaleCancelledWhileALostOneWaitsAtANode() {
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("paid", 10, 0);
        TransferId id = cafe.charge("waits", 120, 0).sale().awaited().orElseThrow();
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() > 0);
        List<Transaction> waiting =
                List.of(cafe.shop.wallet.store().find(id).orElseThrow().transaction());
        cafe.chain.loseMempool();
        cafe.putBack(snapshot);
        cafe.shop.node.keepUnshared(waiting);
        cafe.shop.recover();
        RecoveryPhase phase = cafe.shop.wallet.engine().phase();
        EarlyCancellations early =
                new EarlyCancellations(cafe.shop.sales, new JdbcRefusalStore(cafe.shop.wallet.database()), phase);

        assertRefused("unknown-order", () -> cafe.sale("waits"));
        assertRefused("busy", () -> early.requireArrived(cafe.till, "waits"));

        // The wallet has given the nonce to a transaction that moves nothing.
        cafe.chain.submit(waiting);
        cafe.shop.runUntil(phase::knowsAllTransactions);
        cafe.shop.recover();
        assertRefused("unknown-order", () -> early.requireArrived(cafe.till, "waits"));
        assertThat(cafe.balance()).isEqualTo(490);
    }

    @Test
    void shouldNotGiveAgainWhatAnIssuerGaveBeforeTheAssetReturnedToItsCreator() {
        Account interim = account("interim");
        TestDatabase snapshot = cafe.snapshot();
        handOver(cafe.issuer, interim);
        cafe.sell("1", 0, 80);
        handOver(interim, cafe.issuer);

        restoreWithoutOldBlocks(snapshot);

        assertRefused("order-paid", () -> cafe.charge("1", 0, 80));
        assertThat(cafe.balance()).isEqualTo(580);
    }

    @Test
    void shouldStopOwingPointsThatAFormerIssuerHasGiven() {
        Account next = account("next");
        cafe.charge("1", 120, 5);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
        cafe.shop.store.postponeEarning(cafe.sale("1").terms().id(), new Transfer.Reason("cap-exceeded", ""), 0);
        TestDatabase snapshot = cafe.snapshot();
        cafe.settled("1");
        handOver(cafe.issuer, next);

        restoreWithoutOldBlocks(snapshot);

        assertThat(cafe.settled("1").earning().reason().code()).isEqualTo("order-paid");
        assertThat(cafe.balance()).isEqualTo(385);
    }

    @Test
    void shouldRepeatALostUndoBeforeTheCardPaysAgain() {
        cafe.sell("coat", 0, 80);
        long height = cafe.chain.height();
        cafe.undo("coat", null, null, null);
        cafe.chain.goBackTo(height);
        cafe.shop.wallet.round();

        assertThat(cafe.sell("hat", 580, 0).result().isFailed()).isTrue();
        assertThat(cafe.sell("later", 0, 5).result().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(505);
    }

    @Test
    void shouldLetARepaidRefundNameItsRepaidSale() {
        cafe.sell("stays", 300, 0);
        long height = cafe.chain.height();
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("coat", 200, 0);
        cafe.undo("coat", null, null, "return");
        cafe.chain.restore(height, Duration.ofMinutes(10));
        cafe.shop.recover();

        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.undo("coat", null, null, "return");

        assertThat(cafe.balance()).isEqualTo(200);
    }

    @Test
    void shouldFindTheTillOfARepaidSale() {
        long height = cafe.chain.height();
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("coat", 200, 0);
        cafe.chain.restore(height, Duration.ofMinutes(10));
        cafe.shop.recover();

        cafe.putBack(snapshot);
        cafe.shop.recover();

        assertThat(cafe.sale("coat").terms().till()).isEqualTo(cafe.till.till());
    }

    @Test
    void shouldReadAForgottenUndoOnlyWithItsEarning() {
        cafe.charge("coat", 10, 80);
        TestDatabase snapshot = cafe.snapshot();
        cafe.settled("coat");
        cafe.sell("hat", 570, 0);
        SaleRefund undo = cafe.undo("coat", null, null, null);

        cafe.putBack(snapshot);
        cafe.shop.recover();

        assertThat(cafe.sale("coat").refunds()).extracting(SaleRefund::effect).containsExactly(undo.effect());
    }

    @Test
    void shouldNotTakeAForgottenSaleForANewOneOnAStaleNode() {
        long height = cafe.chain.height();
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("coat", 200, 0);
        cafe.passDays(2);

        cafe.chain.goBackTo(height);
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();

        assertRefused("busy", () -> cafe.charge("coat", 200, 0));
    }

    @Test
    void shouldNotConfirmAnUndoneSaleOnAStaleNode() {
        cafe.sell("coat", 200, 0);
        long height = cafe.chain.height();
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo("coat", null, null, null);

        cafe.chain.goBackTo(height);
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();

        assertRefused("busy", () -> cafe.charge("coat", 200, 0));
    }

    @Test
    void shouldNameTheLostTimeAndFollowARecoveryThatIsRepeated() throws IOException {
        PublicKey next = account("new phone").key();
        cafe.sell("1", 120, 0);
        long before = System.currentTimeMillis();
        byte[] backup = cafe.shop.wallet.backup("a long passphrase");
        long after = System.currentTimeMillis();
        recoverTo(next);

        cafe.putBack(TestDatabase.sqlite(Files.createDirectory(directory.resolve("empty"))));
        LostPeriod lost = cafe.shop.wallet.restore(backup, "a long passphrase").lost();
        cafe.shop.recover();
        recoverTo(next);
        cafe.undo("1", null, null, null);

        assertThat(lost.fromMillis()).isBetween(before, after).isLessThan(lost.untilMillis());
        assertThat(cafe.shop.wallet.backups().lastRestore()).contains(lost);
        assertThat(cafe.shop.lots(next, cafe.points.id())).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 400L));
    }

    @Test
    void shouldNotFollowARecoveryAfterItsAccountWasUnfrozen() {
        recoverTo(account("earlier").key());
        cafe.shop.carryOut(
                cafe.issuer, new SetStanding(OperationKind.UNFREEZE, cafe.points.id(), cafe.hanako.key(), ""));
        cafe.sell("earns", 0, 80);
        cafe.sell("spends", 30, 0);
        cafe.shop.carryOut(cafe.issuer, new SetStanding(OperationKind.FREEZE, cafe.points.id(), cafe.hanako.key(), ""));
        assertRefused("account-frozen", () -> cafe.refund("spends", null, null, null));

        PublicKey later = account("later").key();
        recoverTo(later);
        cafe.undo("spends", null, null, null);

        assertThat(cafe.shop.lots(later, cafe.points.id()).values()).containsExactly(80L);
    }

    /** The node may be stale, and its lots would then give another plan than the forgotten one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCauseOneBlockOnAnIdleNetworkBeforeItPlans(boolean isRefund) {
        cafe.sell("1", 120, 0);
        Instant proposersTime = Instant.ofEpochMilli(cafe.chain.timeMillis());
        cafe.chain.moveClockTo(proposersTime.plusSeconds(30));
        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();
        cafe.chain.moveClockTo(proposersTime);
        Runnable request = isRefund ? () -> cafe.refund("1", null, null, null) : () -> cafe.charge("2", 5, 0);

        assertRefused("busy", request);
        assertRefused("busy", request);
        cafe.shop.wallet.round();
        assertThat(cafe.chain.mine().transactions()).hasSize(1);
        cafe.shop.wallet.engine().tracker().advance(cafe.chain.height());

        assertAccepted(request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"block", "standstill", "no node"})
    void shouldLetSalesAwaitValidatorsAfterAStartUntil(String event) {
        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();
        assertRefused("busy", () -> cafe.charge("1", 120, 0));
        cafe.shop.wallet.round();
        assertThat(cafe.shop.sales.awaitsValidators()).isTrue();

        switch (event) {
            case "block" -> cafe.chain.mine();
            case "standstill" ->
                cafe.shop.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few"));
            default -> cafe.shop.node.setDown(true);
        }
        cafe.shop.wallet.round();

        assertThat(cafe.shop.sales.awaitsValidators()).isFalse();
    }

    @Test
    void shouldDenyNoSaleThatWaitsAtItsNode() {
        TestDatabase snapshot = cafe.snapshot();
        cafe.charge("1", 120, 0);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);

        cafe.putBack(snapshot);
        cafe.shop.node.setHearsQuorum(true);
        cafe.shop.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few validators"));
        cafe.shop.wallet.round();

        assertRefused("busy", () -> cafe.sale("1"));
        assertRefused("busy", () -> cafe.charge("1", 120, 0));
    }

    /** The refusal {@code standstill} would tell the till that the sale is unpaid. */
    @Test
    void shouldNameALostCardAlsoDuringAStandstill() {
        TestDatabase snapshot = cafe.snapshot();
        CardCode lost =
                cafe.shop.cards.create(cafe.hanako.wallet(), "admin").secret().code();
        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.shop.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few validators"));
        cafe.shop.wallet.round();

        assertRefused(
                "unknown-card",
                () -> cafe.shop.sales.charge(new Sales.Charge(cafe.till, "1", lost, cafe.points, 120, 0)));
    }

    /** The sale reaches its block only after the recovery phase, so only its own order number waits for it. */
    @ParameterizedTest
    @ValueSource(strings = {"card-revoked", "standstill"})
    void shouldRefuseNoSaleThatIsAboutToReturn(String refusal) {
        TestDatabase snapshot = cafe.snapshot();
        long height = cafe.chain.height();
        cafe.charge("1", 120, 0);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        List<Transaction> forgotten = cafe.chain.mine().transactions();
        cafe.chain.goBackTo(height);
        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.shop.node.submit(forgotten);
        cafe.chain.mine();
        if (refusal.equals("standstill")) {
            cafe.shop.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few validators"));
        } else {
            cafe.shop.cards.replaceAll(cafe.hanako.wallet(), "admin");
        }
        cafe.shop.wallet.round();

        assertRefused(refusal, () -> cafe.charge("2", 120, 0));
        assertRefused("busy", () -> cafe.charge("1", 120, 0));

        cafe.shop.recover();
        assertThat(cafe.charge("1", 120, 0).repeated()).isTrue();
        assertThat(cafe.balance()).isEqualTo(380);
    }

    @Test
    void shouldNotWaitForATransactionThatNoBlockCanTake() {
        TestDatabase snapshot = cafe.snapshot();
        long height = cafe.chain.height();
        cafe.charge("leaves a gap", 10, 0);
        cafe.charge("waits behind it", 10, 0);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 2);
        Transaction second = cafe.chain.mine().transactions().getLast();
        cafe.chain.goBackTo(height);
        cafe.putBack(snapshot);
        cafe.shop.node.submit(List.of(second));
        cafe.shop.node.setHearsQuorum(true);
        cafe.shop.wallet.round();

        assertThat(cafe.chain.mempoolSize()).isOne();
        assertRefused("unknown-order", () -> cafe.sale("1"));
    }

    @Test
    void shouldReportARefundThatBothDatabaseAndLedgerHaveLost() {
        cafe.sell("coat", 200, 0);
        long height = cafe.chain.height();
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo("coat", null, null, "return");
        cafe.putBack(snapshot);
        cafe.shop.recover();

        cafe.chain.restore(height, Duration.ofMinutes(10));
        cafe.shop.recover();

        assertThat(cafe.sale("coat").refunds())
                .extracting(it -> it.step().reason().code())
                .containsExactly("payment-lost");
        cafe.undo("coat", null, null, null);
        cafe.undo("coat", null, null, "return");
        assertThat(cafe.balance()).isEqualTo(500);
    }

    @Test
    void shouldMarkASaleThatLacksItsForgottenRefund() {
        forgetARefundOf50();

        assertThat(cafe.shop.sales.isRecovering(cafe.sale("coat"))).isTrue();
        cafe.shop.runUntil(() -> !cafe.shop.sales.isRecovering(cafe.sale("coat")));

        assertThat(cafe.sale("coat").refunds()).hasSize(1);
    }

    @Test
    void shouldMarkASaleWhileTheRefundOfAnotherIssuerIsUnread() {
        Sale sale = cafe.sell("coat", 200, 0);

        byAnotherIssuer(new AssetOperation.Refund(
                cafe.points.id(), cafe.hanako.key(), Cafe.BAKERY, idOf(sale.spending()), Day.NEVER, 50, ""));
        cafe.shop.wallet.round();

        assertThat(cafe.sale("coat").refunds()).isEmpty();
        assertThat(cafe.shop.sales.isRecovering(sale)).isTrue();
        assertThat(cafe.shop.sales.awaitingRefunds(List.of(sale)))
                .containsExactly(sale.terms().id());
        cafe.shop.runUntil(() -> !cafe.shop.sales.isRecovering(sale));
        assertThat(cafe.sale("coat").refunds()).hasSize(1);
    }

    @Test
    void shouldReadARevocationThatANodeHasReportedBeforeItsBlock() throws NodeRefusalException {
        TransactionId earning = idOf(cafe.sell("coat", 0, 80).earning());
        byAnotherIssuer(new AssetOperation.Revoke(cafe.points.id(), cafe.hanako.key(), earning, Day.NEVER, 30, ""));
        List<ReversalView> reported = cafe.shop
                .node
                .reversals(cafe.points.id().toHex(), earning.toHex())
                .transactions();
        new JdbcChainStore(cafe.shop.wallet.database())
                .noteReversals(cafe.chain.network(), cafe.points.id(), earning, reported);
        cafe.shop.refunds.round();

        cafe.shop.wallet.round();
        cafe.shop.refunds.round();

        assertThat(cafe.sale("coat").refunds()).map(SaleRefund::takenBack).containsExactly(30L);
    }

    /** The second issuer has the lower nonce. */
    @Test
    void shouldKeepTheOrderOfTwoIssuersRefundsInADeletedBlock() {
        Account next = account("next");
        cafe.sell("coat", 200, 0);
        TestDatabase snapshot = cafe.snapshot();
        long height = cafe.chain.height();
        String first = cafe.undo("coat", 50L, null, "first").id();
        handOver(cafe.issuer, next);
        String second = cafe.undo("coat", 20L, null, "second").id();
        List<Transaction> lost = cafe.chain.blocks().stream()
                .filter(block -> block.height() > height)
                .flatMap(block -> block.transactions().stream())
                .toList();
        cafe.chain.goBackTo(height);
        cafe.chain.mineExactly(lost);
        cafe.chain.mine();

        restoreWithoutOldBlocks(snapshot);
        cafe.shop.runUntil(() -> cafe.sale("coat").refunds().size() == 2);

        assertThat(cafe.sale("coat").refunds()).map(SaleRefund::id).containsExactly(first, second);
    }

    /** The key of that issuer is not in this wallet. */
    private void byAnotherIssuer(AssetOperation operation) {
        PrivateKey key = PrivateKey.of(HexFormat.of().parseHex("33".repeat(32)));
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), key.publicKey(), ""));
        BlockHash network = cafe.chain.network();
        cafe.chain.mineExactly(List.of(AssetBody.of(Genesis.networkId(network), key.publicKey(), 0, List.of(operation))
                .sign(key, network, new byte[32])));
    }

    private TransactionId idOf(SaleStep step) {
        return SaleTransfers.idOf(cafe.shop.wallet.store().find(step.transfer()).orElseThrow());
    }

    @Test
    void shouldRefuseTheKeyOfAForgottenRefundForLess() {
        forgetARefundOf50();
        cafe.shop.recover();

        assertRefused("idempotency-key-reused", () -> cafe.refund("coat", 49L, null, "return"));
        assertRefused("idempotency-key-reused", () -> cafe.refund("coat", 50L, 4L, "return"));
        assertThat(cafe.refund("coat", 50L, null, "return").repeated()).isTrue();
    }

    @Test
    void shouldReadTheRefundOfAReturnedSaleWhosePointsArePostponed() {
        TestDatabase snapshot = cafe.snapshot();
        cafe.charge("coat", 200, 80);
        cafe.shop.wallet.runUntil(() -> cafe.sale("coat").spending().isFinal());
        cafe.putBack(snapshot);
        cafe.shop.recover();
        new JdbcPolicyStore(cafe.shop.wallet.database())
                .save(
                        cafe.issuer.wallet().value(),
                        Policy.NONE.withAssets(List.of(new AssetLimits(cafe.points, null, 60L, null))));
        cafe.charge("coat", 200, 80);
        cafe.shop.runUntil(() -> cafe.sale("coat").isPostponed());
        TestDatabase second = snapshot.copyTo(directory.resolve("second"));
        cafe.refund("coat", 50L, null, "return");
        cafe.shop.runUntil(() -> cafe.balance() == 350);

        cafe.putBack(second);
        cafe.shop.recover();

        assertRefused("order-undone", () -> cafe.charge("coat", 200, 80));
    }

    @Test
    void shouldRecogniseAForgottenRefundWhoseBlockWasDeleted() {
        cafe.sell("coat", 200, 2);
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo("coat", 50L, null, "return");
        restoreWithoutOldBlocks(snapshot);

        cafe.undo("coat", 50L, null, "return");

        assertThat(cafe.balance()).isEqualTo(352);
    }

    @ParameterizedTest
    @CsvSource({"200, 2, 50, ", "0, 80, , 30"})
    void shouldRepeatNoPartialRefundFromSkippedBlocks(long spent, long earned, Long returned, Long takenBack) {
        handOver(cafe.issuer, account("issuer"));
        cafe.sell("coat", spent, earned);
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo("coat", returned, takenBack, "return");
        long balance = cafe.balance();
        cafe.putBack(snapshot);
        cafe.shop.node.joinFromSnapshot();
        cafe.shop.recover();

        assertRefused("history-missing", () -> cafe.refund("coat", returned, takenBack, "return"));
        cafe.shop.node.fetchOldBlocks();

        assertThat(cafe.refund("coat", returned, takenBack, "return").repeated())
                .isTrue();
        assertRefused("idempotency-key-reused", () -> cafe.refund("coat", null, 1L, "return"));
        cafe.undo("coat", null, 1L, "another");
        assertThat(cafe.balance()).isEqualTo(balance - 1);
    }

    @Test
    void shouldKeepTheMarkWhileTheRefundCannotBeRead() {
        forgetARefundOf50();
        cafe.shop.node.setBrokenBlock(cafe.chain.height());

        cafe.shop.runUntil(() -> !cafe.shop.sales.isRecovering());

        assertThat(cafe.shop.sales.isRecovering(cafe.sale("coat"))).isTrue();
        assertRefused("busy", () -> cafe.charge("coat", 200, 20));
    }

    @Test
    void shouldLetASaleReturnWhileItsRefundWaits() {
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("coat", 200, 20);
        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.close();
        snapshot.execute("UPDATE sale SET reconcile_at = 0");
        FakeNode node = new FakeNode("a", cafe.chain);
        WalletBench patient = new WalletBench(
                snapshot,
                directory,
                cafe.chain,
                List.of(node),
                UnaryOperator.identity(),
                Clock.systemUTC(),
                new NodesPolicy(false, null, OwnNodes.FIRST, false),
                Duration.ofDays(1));
        cafe.shop = new ShopBench(node, patient, new TestClock());
        patient.runUntil(() -> patient.engine().phase().allows(RecoveryNeed.EVERYTHING));

        FutureTask<TillRefunds.Refunded> refund = new FutureTask<>(() -> cafe.refund("coat", 50L, null, "return"));
        Thread till = Thread.ofPlatform().daemon().start(refund);
        Patience.until("the refund waits for the sale", () -> refund.isDone() || isInRecoveryPhase(till));

        assertTimeoutPreemptively(Patience.BOUND, cafe.shop.returning::round);

        assertThat(refund).succeedsWithin(Patience.BOUND).returns(false, TillRefunds.Refunded::repeated);
    }

    private static boolean isInRecoveryPhase(Thread thread) {
        return thread.getState() == Thread.State.TIMED_WAITING
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(RecoveryPhase.class.getName()));
    }

    private void forgetARefundOf50() {
        cafe.sell("coat", 200, 20);
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo("coat", 50L, null, "return");
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
    }

    /** The node deletes the blocks after the wallet has read them, so that no sale can return. */
    private void restoreWithoutOldBlocks(TestDatabase snapshot) {
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        cafe.shop.node.joinFromSnapshot();
        cafe.shop.recover();
    }

    private void recoverTo(PublicKey recipient) {
        String id = cafe.shop
                .recoveries
                .start(cafe.points, cafe.hanako.key(), recipient, "admin")
                .recovery()
                .id();
        cafe.shop.runUntil(
                () -> !cafe.shop.recoveries.find(id).orElseThrow().recovery().isOpen());
    }

    private void handOver(Account from, Account to) {
        cafe.shop.carryOut(from, new HandOver(cafe.points.id(), to.key(), ""));
    }

    private Account account(String label) {
        return cafe.shop.wallet.newAccount(label);
    }
}
