package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertAccepted;
import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.Transfer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sale is carried out wholly or not at all, and its answer says which. */
class SaleCompletionTest {

    @TempDir
    Path directory;

    private Cafe cafe;

    @BeforeEach
    void open() {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldSpendAnyNumberOfLotsOnceAlsoAfterTheDatabaseWentBack() {
        giveDailyPoints(250);
        TestDatabase snapshot = cafe.snapshot();
        assertRefused("insufficient-funds", () -> cafe.charge("1", 751, 0));

        cafe.charge("1", 750, 5);
        cafe.putBack(cafe.database);

        assertThat(cafe.settled("1").parts()).extracting(Sale.Part::units).containsExactly(199L, 100L, 451L);
        assertThat(cafe.balance()).isEqualTo(5);

        cafe.shop.carryOut(cafe.issuer, issue(cafe.points, Day.NEVER, 1_000));
        cafe.putBack(snapshot);
        assertRefused("busy", () -> cafe.charge("1", 750, 5));
        cafe.shop.recover();

        assertThat(cafe.sell("1", 750, 5).result().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(1_005);
    }

    @Test
    void shouldReturnThePaidPartsIfAnotherFailsAndTheDatabaseForgetsIt() {
        giveDailyPoints(250);
        Map<Day, Long> before = cafe.lots();
        TestDatabase snapshot = cafe.snapshot();
        payOnlyTwoOfThreeParts();
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();

        // The sale's deadline has passed, so it must return from the ledger first.
        cafe.shop.runUntil(() ->
                !Cafe.codeOf(catchThrowable(() -> cafe.charge("1", 750, 5))).equals("busy"));

        assertThat(ended("1").result().isFailed()).isTrue();
        assertThat(cafe.lots()).isEqualTo(before);
    }

    @Test
    @Tag("postgres")
    void shouldReturnThePaidPartsIfAnotherFails() {
        cafe.close();
        cafe = new Cafe(TestDatabase.postgresql(), directory);
        giveDailyPoints(250);
        Map<Day, Long> before = cafe.lots();
        payOnlyTwoOfThreeParts();
        assertThat(cafe.sale("1").result().isPending()).isTrue();

        cafe.putBack(cafe.database);

        assertThat(ended("1").result().isFailed()).isTrue();
        assertThat(cafe.lots()).isEqualTo(before);
    }

    private void payOnlyTwoOfThreeParts() {
        List<Transaction> parts = cafe.charge("1", 750, 5).sale().parts().stream()
                .map(part -> transfer(part.step()).transaction())
                .toList();
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 3);
        cafe.chain.loseMempool();
        cafe.chain.submit(parts.subList(0, 2));
        cafe.chain.mine();
        passMinutes(3);
        cafe.shop.wallet.runUntil(() -> !cafe.sale("1").spending().isPending());
        assertThat(cafe.balance()).isEqualTo(451);
        cafe.shop.wallet.runUntil(() -> cafe.chain.nextNonce(cafe.hanako.key()) == 3);
    }

    @Test
    void shouldTakeNothingIfASaleIsCancelledDuringAnOutage() {
        cafe.charge("1", 120, 5);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.shop.node.setDown(true);
        cafe.shop.wallet.nodes().refresh();
        cafe.chain.loseMempool();

        assertThat(cancel("1").orElseThrow().cancellation().step().isPending()).isTrue();
        cafe.putBack(cafe.database);

        assertThat(ended("1").result().reason()).isEqualTo(Sale.CANCELLED);
        assertThat(cafe.sale("1").refunds()).isEmpty();
        assertThat(cafe.balance()).isEqualTo(500);
    }

    @Test
    void shouldNameTheTillIfTheJobCarriesOutItsCancellation() {
        Sale sale = cafe.charge("1", 120, 5).sale();
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.shop.store.cancel(sale.terms().id(), cafe.till.actor(), 1);

        cafe.shop.progress.round();

        assertThat(cafe.shop.wallet.store().history(sale.spending().transfer()))
                .filteredOn(event -> event.cause().startsWith("to be cancelled"))
                .extracting(event -> event.actor())
                .containsExactly(cafe.till.actor())
                .doesNotContain("wallet");
    }

    @Test
    void shouldReturnCancelledSalesThatABlockHasPaid() {
        Map<Day, Long> before = cafe.lots();
        cafe.charge("1", 120, 5);
        cafe.charge("gift", 0, 7);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 2);
        cafe.chain.mine();

        assertThat(cancel("1")).isPresent();
        assertThat(cancel("gift")).isPresent();
        cafe.putBack(cafe.database);

        assertThat(ended("1").cancellation().refunded()).isEqualTo(120);
        assertThat(ended("gift").cancellation().takenBack()).isEqualTo(7);
        assertThat(cafe.charge("1", 120, 5).sale().result().isFailed()).isTrue();
        assertThat(cafe.lots()).isEqualTo(before);
        assertThat(cafe.shop.store.claimChecks(Long.MAX_VALUE, 0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveNoPointsForASaleWhoseUndoingTheDatabaseForgot(boolean hadEarned) {
        Map<Day, Long> before = cafe.lots();
        cafe.charge("1", 120, 5);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
        TestDatabase snapshot = cafe.snapshot();
        if (hadEarned) {
            cafe.settled("1");
            cafe.undo("1", null, null, null);
        } else {
            assertThat(cancel("1")).isPresent();
            ended("1");
        }

        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        cafe.shop.runUntil(() -> !cafe.sale("1").isPending() && cafe.sale("1").spentLeft() == 0);

        assertThat(cafe.lots()).isEqualTo(before);
        assertThat(cafe.sale("1").earning().isFinal()).isEqualTo(hadEarned);
        assertThat(cafe.refund("1", null, null, null).repeated()).isTrue();
    }

    @Test
    void shouldLetASaleWaitLongerWhereBlocksAreSlow(@TempDir Path other) {
        cafe.close();
        cafe = new Cafe(TestDatabase.sqlite(other), other, FakeChain.quorum(60_000));

        Transfer spending = transfer(cafe.charge("1", 5, 0).sale().spending());

        assertThat(Duration.ofMillis(spending.validUntilMillis() - cafe.chain.timeMillis()))
                .isBetween(Duration.ofMinutes(5), Duration.ofMinutes(11));
    }

    @Test
    void shouldRefuseOnlyNewSalesDuringAStandstill() {
        cafe.charge("1", 5, 0);

        cafe.shop.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "One is missing."));
        cafe.shop.wallet.nodes().refresh();

        assertRefused("standstill", () -> cafe.charge("2", 5, 0));
        assertAccepted(() -> cafe.charge("1", 5, 0));
    }

    @Test
    void shouldTellOldAndUndoneOrdersFromPaidOnes() {
        Sale sale = cafe.sell("1", 120, 0);
        assertThat(cancel("1")).isEmpty();
        cafe.passDays(1);
        assertThat(cafe.shop.sales.isOfEarlierDay(sale, cafe.points)).isFalse();
        passMinutes(61);
        assertThat(cafe.shop.sales.isOfEarlierDay(sale, cafe.points)).isTrue();

        cafe.refund("1", 100L, null, "most");

        assertRefused("order-undone", () -> cafe.charge("1", 120, 0));
    }

    @Test
    void shouldRefuseOrPostponePointsAboveTheIssuersDailyLimit() {
        limitIssuer(10);
        cafe.charge("1", 120, 5);
        cafe.charge("gift", 0, 8);

        assertRefused("day-limit", () -> cafe.charge("2", 1, 3));
        awaitPostponed("day-limit");
        limitIssuer(13);

        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(500 - 120 + 5 + 8);
    }

    @Test
    void shouldPromiseNoReturnWithoutTheIssuersKey() {
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), Cafe.BAKERY, ""));
        Sale sale = cafe.charge("1", 120, 0).sale();

        assertThat(cancel("1")).isEmpty();
        assertThat(transfer(sale.spending()).isBeingCancelled()).isTrue();
        cafe.shop.node.setDown(true);
        assertThat(cancel("1")).isEmpty();
        assertRefused("sale-pending", () -> cafe.refund("1", null, null, null));
    }

    @Test
    void shouldLimitTheCancellationOfAnEarlierDaysPaidSale() {
        sellWithPostponedPoints();
        cafe.passDays(1);
        Seller limited = cafe.till(Cafe.BAKERY, cafe.till.till(), 119, 100);

        assertRefused("till-limit", () -> cafe.shop.cancellations.cancel(limited, cafe.sale("1")));
        assertThat(cancel("1")).isPresent();
        assertThat(cancel("1")).isPresent();
        assertThat(cafe.shop.store.used(
                        new SaleStore.Tally(cafe.till, cafe.points.id(), cafe.today(), LimitKind.REFUND)))
                .isEqualTo(120);
    }

    @Test
    void shouldRefundAPartBeforePostponedPointsAndTakeItsShareLater() {
        sellWithPostponedPoints();

        assertRefused("sale-pending", () -> cafe.refund("1", 12L, 1L, "named"));
        assertThat(cafe.refund("1", 12L, null, "tenth").sale().awaited()).isPresent();
        cafe.shop.runUntil(() -> cafe.balance() == 500 - 108 + 10);
        cafe.shop.runUntil(() -> cafe.sale("1").undone(SaleRefund::refunded) == 12);
        assertRefused("sale-pending", () -> cafe.refund("1", 1L, 0L, "without points"));
        limitIssuer(1_000);
        cafe.shop.runUntil(() -> cafe.sale("1").earning().transfer() != null);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").earning().isFinal());
        assertRefused("sale-pending", () -> cafe.refund("1", 1L, 0L, "before the share"));
        cafe.shop.runUntil(() -> cafe.shop.wallet.database().number("SELECT COUNT(check_at) FROM sale") == 0);

        assertThat(cafe.settled("1").undone(SaleRefund::takenBack)).isEqualTo(5);
        assertThat(cafe.balance()).isEqualTo(500 - 108 + 10 + 45);
    }

    @Test
    void shouldTakeTheShareOfLatePointsAlsoIfTheRefundHasUsedUpTheIssuersLimit() {
        sellWithPostponedPoints();
        setPolicy(new AssetLimits(cafe.points, null, 1_000L, 60L));
        cafe.refund("1", 60L, null, "half");

        cafe.shop.runUntil(() -> cafe.sale("1").undone(SaleRefund::takenBack) > 0);

        assertThat(cafe.balance()).isEqualTo(500 - 60 + 10 + 25);
    }

    private void sellWithPostponedPoints() {
        limitIssuer(50);
        cafe.charge("1", 120, 50);
        cafe.charge("gift", 0, 10);
        awaitPostponed("day-limit");
    }

    @Test
    void shouldGivePointsOnceThatTheLedgerHasRefusedAtFirst() {
        TestDatabase snapshot = cafe.snapshot();
        String id = cafe.charge("1", 120, 5).sale().terms().id();
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
        new AssetClient(cafe.shop.wallet, cafe.issuer).request("stop", set(OperationKind.FREEZE, cafe.hanako.key()));
        assertThat(transfer(cafe.shop.progress.advance(id).earning()).validUntilMillis())
                .isZero();

        awaitPostponed("account-frozen");
        cafe.shop.carryOut(cafe.issuer, set(OperationKind.UNFREEZE, cafe.hanako.key()));
        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        cafe.putBack(snapshot);
        cafe.shop.recover();

        assertThat(cafe.sell("1", 120, 5).earning().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(385);
    }

    @Test
    void shouldGivePromisedPointsAfterAHandOverWithinAWallet() {
        Wallet owner = TestWallets.create(cafe.shop.wallet.wallets(), "owner").wallet();
        Account first = owner.accounts().getFirst();
        Account second = cafe.shop.wallet.wallets().addAccount(owner, null);
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), first.key(), ""));
        String id = cafe.charge("1", 120, 5).sale().terms().id();
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());

        new AssetClient(cafe.shop.wallet, first).request("over", new HandOver(cafe.points.id(), second.key(), ""));
        cafe.shop.progress.advance(id);

        assertThat(transfer(cafe.settled("1").earning()).sender()).isEqualTo(second.key());
        assertThat(cafe.balance()).isEqualTo(385);
    }

    @Test
    void shouldRefusePointsAboveTheCapBeforeTheSpending() {
        AssetDefinition stamps = defineStamps();
        cafe.shop.carryOut(cafe.issuer, issue(stamps, Day.NEVER, 100));

        assertRefused("cap-exceeded", () -> charge(stamps, "1", 10, 11));
        assertAccepted(() -> charge(stamps, "1", 10, 10));
    }

    @Test
    void shouldLetNoFrozenShopGivePoints() {
        cafe.shop.carryOut(cafe.issuer, set(OperationKind.FREEZE, Cafe.BAKERY));

        assertRefused("account-frozen", () -> cafe.charge("1", 0, 5));
    }

    @Test
    void shouldClearTheExpiredLotsOfACustomerWhoOnlyEarns() {
        AssetDefinition stamps = defineStamps();
        cafe.shop.carryOut(cafe.issuer, issue(stamps, cafe.soon, 1));
        cafe.passDays(2);

        charge(stamps, "stamp", 0, 1);
        cafe.sell("1", 0, 5);

        assertThat(new Assets(cafe.shop.wallet.nodes())
                        .lots(cafe.hanako.key(), null)
                        .lots())
                .extracting(LotsView.LotView::expired)
                .containsExactly(false, false, false);
    }

    /** An asset with a cap of 100, which its issuer does not control. */
    private AssetDefinition defineStamps() {
        AssetDefinition stamps = new AssetDefinition(cafe.issuer.key(), "STAMP", "Stamps", 0, 0, 100, Set.of());
        cafe.shop.carryOut(cafe.issuer, new Define(stamps, ""));
        return stamps;
    }

    private void charge(AssetDefinition asset, String order, long spent, long earned) {
        Seller seller = Seller.administrator(Cafe.BAKERY, "local");
        cafe.shop.sales.charge(new Sales.Charge(seller, order, cafe.card, asset, spent, earned));
    }

    private void giveDailyPoints(int days) {
        IntStream.rangeClosed(1, days)
                .mapToObj(day -> issue(cafe.points, new Day(cafe.soon.number() + day), 1))
                .gather(Gatherers.windowFixed(AssetBody.MAX_OPERATIONS))
                .forEach(some -> cafe.shop.carryOut(cafe.issuer, some.toArray(AssetOperation[]::new)));
    }

    private Issue issue(AssetDefinition asset, Day lastDay, long units) {
        return new Issue(asset.id(), cafe.hanako.key(), lastDay, units, "");
    }

    private SetStanding set(OperationKind kind, PublicKey account) {
        return new SetStanding(kind, cafe.points.id(), account, "");
    }

    private void limitIssuer(long maxDay) {
        setPolicy(new AssetLimits(cafe.points, null, maxDay, null));
    }

    private void setPolicy(AssetLimits limits) {
        Policy policy = Policy.NONE.withAssets(List.of(limits));
        new JdbcPolicyStore(cafe.shop.wallet.database())
                .save(cafe.issuer.wallet().value(), policy);
    }

    private void awaitPostponed(String code) {
        cafe.shop.runUntil(() -> {
            SaleStep earning = cafe.sale("1").earning();
            return !earning.isPending() || (earning.transfer() == null && earning.reason() != null);
        });
        assertThat(cafe.sale("1").earning().isPending()).isTrue();
        assertThat(cafe.sale("1").earning().reason().code()).isEqualTo(code);
    }

    private void passMinutes(int minutes) {
        cafe.chain.moveClockTo(Instant.ofEpochMilli(cafe.chain.timeMillis()).plus(Duration.ofMinutes(minutes)));
    }

    private Optional<Sale> cancel(String order) {
        return cafe.shop.cancellations.cancel(cafe.till, cafe.sale(order));
    }

    private Sale ended(String order) {
        cafe.shop.runUntil(() -> !cafe.sale(order).result().isPending());
        return cafe.sale(order);
    }

    private Transfer transfer(SaleStep step) {
        return cafe.shop.wallet.store().find(step.transfer()).orElseThrow();
    }
}
