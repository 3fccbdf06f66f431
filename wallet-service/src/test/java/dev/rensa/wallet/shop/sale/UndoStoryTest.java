package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.transfer.Transfer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Returns in any order, by anybody, and late. */
@Tag("slow")
class UndoStoryTest {

    private static final PublicKey STRANGER = PublicKey.fromHex("22".repeat(32));

    @TempDir
    Path directory;

    private Cafe cafe;

    @BeforeEach
    void open() {
        cafe = new Cafe(database(directory), directory);
    }

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldSettleADebtWithTheNextEarningAndTheNextRefund() {
        Map<Day, Long> before = cafe.lots();
        owe(50);
        assertThat(cafe.totals().owed()).isEqualTo(50);

        cafe.sell("coffee", 0, 20);
        cafe.shop.runUntil(() -> cafe.sale("coat").owed() == 30);
        assertThat(cafe.balance()).isZero();
        cafe.refund("scarf", null, null, null);
        assertThat(cafe.refund("coffee", null, null, null).sale().isUndone()).isFalse();
        assertThat(cafe.refund("coffee", null, null, null).repeated()).isTrue();

        assertThat(undo("coffee").takenBack()).isEqualTo(20);
        assertThat(undo("scarf").effect().settled()).isEqualTo(30);
        assertThat(cafe.lots()).isEqualTo(before);
        assertThat(cafe.totals()).isEqualTo(new DayTotals(3, 0, 550, 70, 3, 550, 70));
    }

    @Test
    void shouldFindASaleByItsOrderNumberAndARefundByItsKey() {
        Sale sale = cafe.sell("coat", 100, 0);
        String refund = cafe.refund("coat", 30L, null, "return-7").id();

        assertThat(cafe.shop.store.withOrder(cafe.chain.network(), "coat"))
                .map(Sale::terms)
                .containsExactly(sale.terms());
        assertThat(cafe.shop.store.withRefundKey(cafe.chain.network(), "return-7"))
                .map(each -> each.refundWithKey("return-7").orElseThrow().id())
                .containsExactly(refund);
        assertThat(cafe.shop.store.withRefundKey(cafe.chain.network(), "return-8"))
                .isEmpty();
        assertThat(cafe.shop.store.withOrder(cafe.chain.network(), "hat")).isEmpty();
    }

    @Test
    void shouldNotCountARefundThatPrecedesASaleInItsBlock() {
        cafe.sell("coat", 0, 50);
        cafe.sell("scarf", 530, 0);
        cafe.refund("coat", null, null, null);
        cafe.charge("coffee", 0, 5);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 2);
        cafe.shop.wallet.runUntil(() -> cafe.sale("coffee").earning().isFinal());
        Sale coat = cafe.sale("coat");
        Map<String, List<SaleRefund>> refunds = Map.of(coat.terms().id(), coat.refunds());
        Function<String, LotSums> shift = order -> cafe.shop.ledger.shiftFor(
                refunds, cafe.sale(order), SaleTransfers.of(cafe.sale(order), cafe.shop.wallet.store()));

        assertThat(transfer(coat.refunds().getFirst().step()).height())
                .isEqualTo(transfer(cafe.sale("coffee").earning()).height());
        Day earned = SaleTransfers.of(coat, cafe.shop.wallet.store()).earnedDay();
        assertThat(shift.apply("scarf").get(earned)).isPositive();
        assertThat(shift.apply("coffee").get(earned)).isZero();
    }

    @Test
    void shouldExchangeLotsOnlyForTheSalesBeforeAReturn() {
        cafe.sell("first", 100, 100);
        cafe.sell("second", 500, 0);
        undo("first");
        cafe.passDays(2);
        cafe.sell("coffee", 0, 80);
        cafe.sell("typo", 80, 0);

        undo("typo");
        assertThat(cafe.balance()).isEqualTo(80);

        assertThat(undo("second").expired()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotExchangeTheLotsOfALaterSaleOfTheSameDay(boolean byIssuer) {
        Sale first = cafe.sell("first", 0, 50);
        cafe.sell("second", 550, 0);
        cafe.shop.carryOut(cafe.issuer, issue(cafe.soon, 50));
        if (byIssuer) {
            TransactionId earning = idOf(first.earning());
            cafe.shop.carryOut(
                    cafe.issuer, new Revoke(cafe.points.id(), cafe.hanako.key(), earning, cafe.soon, 50, ""));
        }
        undo("first");
        cafe.sell("coffee", 0, 40);
        Map<Day, Long> before = cafe.lots();
        cafe.sell("typo", 40, 0);

        undo("typo");

        assertThat(cafe.lots()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFinishARepeatedRefundThatARestoreHasInterrupted(boolean hasWaited) {
        cafe.sell("scarf", 500, 0);
        issueLots(220);
        cafe.sell("cake", 220, 0);
        TestDatabase snapshot = cafe.snapshot();
        if (hasWaited) {
            cafe.refund("scarf", 1L, null, "other");
        }
        cafe.refund("cake", 200L, null, "part");
        cafe.shop.runUntil(() -> cafe.balance() > 1);
        cafe.putBack(snapshot);
        cafe.chain.loseMempool();
        cafe.shop.recover();
        cafe.shop.runUntil(() -> cafe.totals().refunded() == cafe.balance());
        assertThat(cafe.balance()).isLessThan(200);

        assertThat(cafe.undo("cake", 200L, null, "part").refunded()).isEqualTo(200);

        cafe.undo("cake", 200L, null, "part");
        assertThat(cafe.balance()).isEqualTo(hasWaited ? 201 : 200);
        assertThat(cafe.sale("cake").requests()).hasSize(1);
    }

    @Test
    void shouldLeaveTheDueWorkOfAnotherNetworkAlone() {
        cafe.sell("1", 120, 0);
        undo("1");
        String other = STRANGER.toHex();
        cafe.database.execute("UPDATE mined_refund SET due_at = 7, network = '" + other + "'");
        cafe.database.execute("INSERT INTO card_due (id, account, wakes, due_at) VALUES ('%s', '%s', 1, 7)"
                .formatted(other.repeat(3), other));

        cafe.shop.refunds.round();

        assertThat(List.of("mined_refund", "card_due"))
                .map(table -> cafe.shop.wallet.database().number("SELECT COUNT(*) FROM " + table + " WHERE due_at = 7"))
                .containsOnly(1L);
    }

    @Test
    void shouldFindDebtsAndLastDaysAgainAfterTheDatabaseWentBack() {
        cafe.sell("first", 30, 50);
        cafe.sell("second", 520, 0);
        TestDatabase snapshot = cafe.snapshot();
        assertThat(memoOf(undo("first"))).matches("first kept:20 owed:20 [0-9a-f]{32}");
        cafe.shop.carryOut(cafe.issuer, issue(Day.NEVER, 5));
        cafe.shop.runUntil(() -> cafe.sale("first").owed() == 15);
        assertThat(memoOf(cafe.sale("first").refunds().getLast())).matches("first debt kept:15 owed:15 [0-9a-f]{32}");
        DayTotals totals = cafe.totals();

        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.shop.runUntil(() -> cafe.totals().equals(totals));
        undo("second");

        assertThat(cafe.lots()).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 405L));
    }

    @Test
    void shouldShowWhatTheIssuerHasUndoneOnceAndOnTheDayOfItsBlock() {
        Day sold = cafe.today();
        Sale sale = cafe.sell("shoes", 300, 30);
        Revoke revoke = new Revoke(cafe.points.id(), cafe.hanako.key(), idOf(sale.earning()), Day.NEVER, 30, "");
        cafe.shop.carryOut(cafe.issuer, refund(sale, cafe.hanako.key(), 300), revoke);
        cafe.passDays(1);

        assertThat(cafe.refund("shoes", null, null, null).repeated()).isTrue();

        assertThat(cafe.settled("shoes").refunds()).extracting(SaleRefund::day).containsExactly(sold);
        assertThat(cafe.balance()).isEqualTo(500);
    }

    @Test
    void shouldCountTheRevocationOfAFoundRefundWhenTheEarningReturnsLater() {
        Sale sale = cafe.sell("shoes", 300, 30);
        Revoke revoke = new Revoke(cafe.points.id(), cafe.hanako.key(), idOf(sale.earning()), Day.NEVER, 30, "");
        cafe.shop.carryOut(cafe.issuer, refund(sale, cafe.hanako.key(), 300), revoke);
        cafe.database.execute("UPDATE sale SET earned = 0, earn_transfer = NULL");
        assertThat(cafe.shop.refunds.reconcile(sale.terms().id())).isTrue();
        String earning = sale.earning().transfer().value();
        cafe.database.execute("UPDATE sale SET earned = 30, earn_transfer = '" + earning + "'");

        undo("shoes");

        assertThat(cafe.balance()).isEqualTo(500);
        assertThat(cafe.sale("shoes").undone(SaleRefund::refunded)).isEqualTo(300);
    }

    @Test
    void shouldNotCountAgainWhatAnEarlierVersionHasFound() {
        Sale sale = cafe.sell("shoes", 300, 0);
        cafe.shop.carryOut(cafe.issuer, refund(sale, cafe.hanako.key(), 100));
        cafe.database.execute("INSERT INTO sale_refund (sale_id, number, id, shop, day, at, refunded, taken_back, kept)"
                + " SELECT id, 0, id, shop, day, at, 100, 0, 0 FROM sale");

        assertThat(undo("shoes").refunded()).isEqualTo(200);
    }

    @Test
    void shouldCountAFoundRefundOnceIfTheLedgerLosesItAndGetsItAgain() {
        Sale sale = cafe.sell("shoes", 300, 0);
        long height = cafe.chain.height();
        cafe.shop.carryOut(cafe.issuer, refund(sale, cafe.hanako.key(), 100));
        cafe.shop.runUntil(() -> cafe.totals().refunded() == 100);

        long lost = cafe.chain.height() - height;
        cafe.chain.goBackTo(height);
        cafe.chain.loseMempool();
        cafe.chain.moveClockTo(Instant.ofEpochMilli(cafe.chain.timeMillis() + 1_000));
        cafe.chain.mine((int) lost + 1);
        cafe.shop.runUntil(() -> cafe.sale("shoes").refunds().size() == 2);

        assertThat(cafe.totals().refunded()).isEqualTo(100);
    }

    @Test
    void shouldNotReportARefundToAnotherAccountAsASuccess() {
        cafe.shop.carryOut(cafe.issuer, refund(cafe.sell("shoes", 300, 0), STRANGER, 300));

        cafe.shop.runUntil(() -> cafe.totals().refunded() == 300);

        assertRefused("refunded-elsewhere", () -> undo("shoes"));
    }

    @Test
    void shouldUndoSalesOfAnyNumberOfLotsWithOneCall() {
        cafe.sell("coat", 0, 100);
        cafe.sell("scarf", 600, 0);
        issueLots(220);
        Map<Day, Long> lots = new HashMap<>(cafe.lots());
        cafe.sell("cake", 220, 0);
        undo("coat");

        cafe.refund("cake", null, null, null);
        cafe.putBack(cafe.database);
        assertThat(undo("cake").refunded()).isEqualTo(220);
        assertThat(cafe.balance()).isEqualTo(120);
        undo("scarf");

        lots.putAll(Map.of(cafe.soon, 101L, Day.NEVER, 400L));
        assertThat(cafe.lots()).isEqualTo(lots);
        assertThat(cafe.totals().refunds()).isEqualTo(3);
    }

    @Test
    void shouldPlanARefundAgainThatHasWaitedBeyondItsDeadline() {
        cafe.sell("1", 120, 5);
        String id = cafe.refund("1", null, null, null).id();
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.chain.loseMempool();
        cafe.passDays(2);

        assertThat(cafe.settled("1").refund(id).orElseThrow().step().isFinal()).isTrue();
        assertThat(cafe.lots()).isEqualTo(Map.of(Day.NEVER, 400L));
        assertThat(cafe.totals()).isEqualTo(new DayTotals(0, 0, 0, 0, 1, 120, 5));
    }

    @Test
    void shouldNotProlongALotThatExpiresWhileItsRefundWaits() {
        cafe.sell("1", 120, 0);
        long midnight = cafe.points.startMillis(new Day(cafe.soon.number() + 1));
        cafe.chain.moveClockTo(Instant.ofEpochMilli(midnight - 600_000));
        cafe.refund("1", null, null, null);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.chain.loseMempool();
        cafe.passDays(1);

        assertThat(cafe.settled("1").isUndone()).isTrue();
        assertThat(cafe.lots()).isEqualTo(Map.of(Day.NEVER, 400L));
    }

    @Test
    void shouldClearTheExpiredPointsOfEarlierRefunds() {
        cafe.sell("1", 100, 0);
        cafe.passDays(2);
        cafe.undo("1", 40L, null, "part");
        Clear clear = new Clear(cafe.points.id(), PublicKey.ZERO, cafe.today(), "");
        cafe.passDays(1);

        assertThat(transfer(undo("1").step()).paidOperations()).contains(clear);
    }

    @Test
    void shouldReturnNoPointsThatHaveExpired() {
        Sale sale = cafe.sell("1", 120, 0);
        cafe.passDays(400);
        Seller small = cafe.till(Cafe.BAKERY, "till 1", 119, 5);
        assertRefused(
                "till-limit", () -> cafe.shop.refunds.refund(small, sale.terms().id(), TillRefunds.Part.WHOLE, null));
        requireApprovalAbove(120);

        assertThat(undo("1"))
                .extracting(SaleRefund::refunded, SaleRefund::expired)
                .containsExactly(120L, 100L);
        assertThat(cafe.lots()).isEqualTo(Map.of(Day.NEVER, 400L));
    }

    @Test
    void shouldForgiveOnlyTheEarnedPointsThatExpiredUnspent() {
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
        cafe.sell("coat", 0, 50);
        cafe.sell("hat", 0, 10);
        cafe.sell("scarf", 140, 0);
        cafe.passDays(40);
        cafe.sell("tea", 1, 0);
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();

        assertThat(undo("coat"))
                .extracting(SaleRefund::takenBack, SaleRefund::kept, SaleRefund::owed)
                .containsExactly(30L, 20L, 0L);
        assertThat(undo("hat").takenBack()).isEqualTo(10);
        undo("scarf");
        assertThat(cafe.lots()).isEqualTo(Map.of(Day.NEVER, 399L));
    }

    @ParameterizedTest
    @CsvSource({"false, 40, 15", "false, 0, 15", "true, 0, 12"})
    void shouldForgiveNoSpentPointsAfterARecovery(boolean staysHere, int daysBefore, long unspent) {
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
        Account fresh = cafe.shop.wallet.newAccount("fresh");
        cafe.sell("coat", 0, 50);
        cafe.sell("scarf", 140, 0);
        cafe.passDays(1 + daysBefore);
        recoverTo(staysHere ? fresh.key() : STRANGER);
        cafe.undo("scarf", 5L, null, "part");
        if (staysHere) {
            cafe.shop.carryOut(fresh, new Redeem(cafe.points.id(), Cafe.BAKERY, Placeholders.NO_LOT, 3, ""));
        }
        cafe.passDays(40);
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();

        assertThat(undo("coat"))
                .extracting(SaleRefund::takenBack, SaleRefund::kept)
                .containsExactly(50 - unspent, unspent);
    }

    @Test
    void shouldForgiveNothingOfALotThatTheNewAccountNeverHad() {
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
        Account fresh = cafe.shop.wallet.newAccount("fresh");
        cafe.shop.carryOut(cafe.issuer, refund(cafe.sell("hat", 200, 0), cafe.hanako.key(), 60));
        cafe.sell("coat", 0, 50);
        cafe.sell("scarf", 50, 0);
        recoverTo(fresh.key());
        cafe.passDays(40);
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();

        assertThat(undo("coat").takenBack()).isEqualTo(50);
    }

    @Test
    void shouldForgiveTheExpiredPointsOfBothCardsThatARecoveryHasJoined() {
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
        Account second = cafe.shop.wallet.newAccount("second");
        var card = cafe.shop.cards.create(second.wallet(), "local").secret().code();
        cafe.sell("coat", 0, 50);
        cafe.shop.sales.charge(new Sales.Charge(cafe.till, "hat", card, cafe.points, 0, 30));
        cafe.settled("hat");
        cafe.shop.carryOut(second, new Redeem(cafe.points.id(), Cafe.BAKERY, Placeholders.NO_LOT, 3, ""));
        cafe.passDays(40);
        recoverTo(second.key());
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();

        assertThat(undo("coat").takenBack()).isZero();
        assertThat(undo("hat").takenBack()).isEqualTo(3);
    }

    @Test
    void shouldFreeTheTillsLimitsOnlyByWhatCameBack() {
        for (String typo : List.of("a", "b", "c")) {
            cafe.sell(typo, 500, 100);
            undo(typo);
        }
        Sale waiting = cafe.charge("cancelled", 500, 100).sale();
        cafe.shop.cancellations.cancel(cafe.till, waiting);
        cafe.shop.runUntil(() -> cafe.sale("cancelled").result().isFailed());
        owe(100);

        assertRefused("till-limit", () -> cafe.charge("more", 0, 1));
    }

    @Test
    void shouldNeedAnApprovalForTheSumOfASalesRefunds() {
        cafe.sell("1", 120, 0);
        requireApprovalAbove(100);
        cafe.undo("1", 60L, null, "half");

        assertRefused("approval-needed", () -> undo("1"));
    }

    @Test
    void shouldReturnACancelledSaleWithoutAnApproval() {
        requireApprovalAbove(100);
        Sale waiting = cafe.charge("1", 120, 0).sale();
        cafe.settled("1");

        cafe.shop.cancellations.cancel(cafe.till, waiting);

        cafe.shop.runUntil(() -> cafe.sale("1").result().isFailed());
        assertThat(cafe.balance()).isEqualTo(500);
    }

    @Test
    void shouldKeepADebtWhoseCreditIsSpentBeforeItsSettlement() {
        owe(50);
        cafe.shop.carryOut(cafe.issuer, issue(Day.NEVER, 20));
        assertThat(cafe.sell("quick", 20, 5).result().isFinal()).isTrue();

        cafe.shop.runUntil(() -> cafe.sale("coat").owed() == 45);

        assertThat(undo("quick").owed()).isZero();
        assertThat(cafe.sale("coat").owed()).isEqualTo(30);
    }

    @Test
    void shouldFollowARecoveryWithRefundsAndDebts() {
        owe(50);
        recoverTo(STRANGER);

        undo("scarf");

        assertThat(cafe.shop.lots(STRANGER, cafe.points.id())).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 400L));
    }

    @Test
    void shouldUndoASaleAtTheCapOfAnAssetForMembers() {
        AssetDefinition capped = new AssetDefinition(
                cafe.issuer.key(), "CAP", "Cap", 0, 0, 10, Set.of(AssetFlag.CONTROLLABLE, AssetFlag.MEMBERS_ONLY));
        cafe.shop.carryOut(
                cafe.issuer,
                new Define(capped, ""),
                new SetStanding(OperationKind.ADMIT, capped.id(), cafe.hanako.key(), ""),
                new Issue(capped.id(), cafe.hanako.key(), cafe.soon, 10, ""));
        Seller till = new Seller(Cafe.BAKERY, "till 1", List.of(new Till.Allowance(capped, 10, 10)), "key:till 1");
        cafe.shop.sales.charge(new Sales.Charge(till, "1", cafe.card, capped, 10, 10));
        String id = cafe.settled("1").terms().id();
        cafe.passDays(2);

        cafe.shop.refunds.refund(till, id, TillRefunds.Part.WHOLE, null);

        assertThat(cafe.settled("1").isUndone()).isTrue();
    }

    /** Earns points for a coat, spends all on a scarf, and returns the coat. */
    private void owe(long units) {
        cafe.sell("coat", 0, units);
        cafe.sell("scarf", 500 + units, 0);
        assertThat(undo("coat").owed()).isEqualTo(units);
    }

    private void recoverTo(PublicKey account) {
        String id = cafe.shop
                .recoveries
                .start(cafe.points, cafe.hanako.key(), account, "local")
                .recovery()
                .id();
        cafe.shop.runUntil(
                () -> cafe.shop.recoveries.find(id).orElseThrow().state().equals("final"));
    }

    private SaleRefund undo(String order) {
        return cafe.undo(order, null, null, null);
    }

    private void requireApprovalAbove(long units) {
        Policy policy = Policy.NONE
                .withRecipients(Set.of(cafe.hanako.key()))
                .withAssets(List.of(new AssetLimits(cafe.points, null, null, units)));
        new JdbcPolicyStore(cafe.shop.wallet.database())
                .save(cafe.issuer.wallet().value(), policy);
    }

    /** Gives the card lots of one point each. */
    private void issueLots(int count) {
        IntStream.range(0, count)
                .mapToObj(days -> issue(new Day(cafe.soon.number() + days), 1))
                .gather(Gatherers.windowFixed(100))
                .forEach(issues -> cafe.shop.carryOut(cafe.issuer, issues.toArray(AssetOperation[]::new)));
    }

    private Issue issue(Day lastDay, long units) {
        return new Issue(cafe.points.id(), cafe.hanako.key(), lastDay, units, "");
    }

    private Refund refund(Sale sale, PublicKey recipient, long units) {
        return AssetOrders.refund(cafe.points.id(), idOf(sale.spending()), Cafe.BAKERY, recipient, units, "");
    }

    private TransactionId idOf(SaleStep step) {
        return SaleTransfers.idOf(transfer(step));
    }

    private String memoOf(SaleRefund refund) {
        return ShopMark.plainMemo(transfer(refund.step()).paidOperations().getFirst());
    }

    private Transfer transfer(SaleStep step) {
        return cafe.shop.wallet.store().find(step.transfer()).orElseThrow();
    }
}
