package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.shop.order.AssetOrders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A café undoes a sale of 100 points, of which 60 were to expire tomorrow and 40 in a week. */
class RefundStoryTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));
    private static final PrivateKey GUARDIAN = PrivateKey.of(HexFormat.of().parseHex("08".repeat(32)));
    private static final PrivateKey THIEF = PrivateKey.of(HexFormat.of().parseHex("09".repeat(32)));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final List<FakeNode> nodes = List.of(new FakeNode("a", chain), new FakeNode("b", chain));
    private final OutsideIssuer founder = new OutsideIssuer(chain);
    private final AssetId point = founder.asset();
    private final Day tomorrow = founder.day(1);
    private final Day nextWeek = founder.day(7);
    private TestDatabase database;
    private WalletBench wallet;
    private Account cafe;
    private Account hanako;
    private Transfer sale;
    private TransactionId otherSale;
    private long heightBeforeSale;

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldReturnTheLatestLotsFirstAndNeverMoreThanTheSale() {
        open();

        Transfer first = request("first", refund(30));
        Transfer second = request("second", refund(20));

        assertThat(lots(first)).containsExactly(Map.entry(nextWeek, 30L));
        assertThat(lots(second)).containsExactly(Map.entry(tomorrow, 10L), Map.entry(nextWeek, 10L));
        assertThatThrownBy(() -> request("open", refund(51)))
                .hasMessageEndingWith("50 POINT of the sale's 100 POINT are left to refund");
        paid(second);
        assertThat(lots(wallet.current(second))).isEqualTo(lots(second));
        assertThatThrownBy(() -> request("twice", refund(25), refund(26)))
                .hasMessageContainingAll("operation 1", "25 POINT of the sale's");
        paid(request("rest", refund(50)));
        assertThat(held()).containsExactly(60L, 40L, 500L);
    }

    @Test
    void shouldGiveTodayToALotThatExpiresWhileItsRefundWaits() {
        open();
        Transfer refund = request("refund", refund(100));
        Patience.await().until(() -> chain.mempoolSize() == 1);
        chain.loseMempool();

        founder.moveClockPast(tomorrow);

        assertThat(lots(paid(refund))).containsExactly(Map.entry(founder.day(0), 60L), Map.entry(nextWeek, 40L));
    }

    @Test
    void shouldRevokeOnlyTheNamedLotAndTellHolderAndShop() {
        open();
        Account shop = TestWallets.watch(wallet.wallets(), "shop", List.of(SHOP))
                .accounts()
                .getFirst();

        assertThatThrownBy(() -> request("early", revoke(5)))
                .hasMessageContaining("lot with the expiry date " + nextWeek + " has 0 POINT");
        paid(request("return", refund(100), revoke(5)));

        assertThat(held()).containsExactly(60L, 35L, 500L);
        assertThat(wallet.events(NoticeType.ASSET_RECEIVED_FINAL))
                .map(notice -> ((ReceivedNotice) notice).payment())
                .filteredOn(payment -> cafe.key().equals(payment.sender()))
                .map(payment -> Map.entry(
                        payment.wallet(), payment.assets().operations().size()))
                .containsExactlyInAnyOrder(Map.entry(hanako.wallet(), 3), Map.entry(shop.wallet(), 2));
    }

    @Test
    void shouldCountWhatAFormerIssuerHasRefunded() {
        sell(TestDatabase.sqlite(directory));
        founder.carryOut(
                new Refund(point, hanako.key(), SHOP, sale.transaction().id(), nextWeek, 40, ""),
                new HandOver(point, cafe.key(), ""));
        wallet.round();

        assertThatThrownBy(() -> request("all", refund(100))).hasMessageContaining("60 POINT of the sale's");
    }

    @Test
    void shouldRefundNothingTwiceAfterTheDatabaseWentBack() {
        open();
        TestDatabase earlier = database.copyTo(directory.resolve("earlier"));
        request("forgotten", refund(70));
        Patience.await().until(() -> chain.mempoolSize() == 1);
        wallet.close();

        wallet = new WalletBench(earlier, directory, chain, nodes);
        Transfer again = request("again", refund(70));
        wallet.runUntil(() -> !wallet.current(again).state().isOpen());

        assertThat(wallet.current(again).reasonCode()).isEqualTo("refund-above-sale");
        assertThat(lots(paid(request("forgotten", refund(70)))))
                .containsExactly(Map.entry(tomorrow, 30L), Map.entry(nextWeek, 40L));
        paid(request("rest", refund(30)));
        assertThat(held()).containsExactly(60L, 40L, 500L);
    }

    @Test
    @Tag("slow")
    void shouldCountALostRefundOnceAlthoughItAndItsSaleWereSignedAgain() {
        open();
        Transfer refund =
                paid(new AssetClient(wallet, cafe).request("lost", chain.timeMillis() + 3_600_000, refund(70)));
        TransactionId former = sale.transaction().id();

        chain.restore(heightBeforeSale, Duration.ofHours(2));
        founder.carryOut(new HandOver(point, cafe.key(), ""));
        wallet.runUntil(() -> !wallet.current(refund).transaction().equals(refund.transaction())
                && wallet.isIn(refund, TransferState.FINAL));
        sale = paid(sale);

        assertThat(sale.transaction().id()).isNotEqualTo(former);
        assertThatThrownBy(() -> request("again", refund(70))).hasMessageContaining("30 POINT of the sale's");
    }

    @Test
    @Tag("slow")
    void shouldGiveUpALostRefundWhoseSaleCannotBePaidAgain() {
        open();
        Transfer refund = paid(request("part", refund(40)));

        chain.restore(heightBeforeSale, Duration.ofDays(3));
        founder.carryOut(new HandOver(point, cafe.key(), ""));
        wallet.runUntil(() -> LostTransfer.REASON.equals(wallet.current(sale).reasonCode())
                && !wallet.current(refund).state().isOpen());

        assertThat(held()).containsExactly(60L, 40L, 500L);
        assertThat(wallet.lost()).extracting(Transfer::id).containsExactlyInAnyOrder(sale.id(), refund.id());
    }

    @Test
    @Tag("slow")
    void shouldPayALostRefundOnlyIfAnotherProgramHasPaidItsSaleAgain() {
        open();
        wallet.close();
        TestClock clock = new TestClock();
        wallet = new WalletBench(database, directory, chain, nodes, store -> store, clock);
        wallet.round();
        paid(request("gift", new Issue(point, THIEF.publicKey(), Day.NEVER, 10, "")));
        long backupHeight = chain.height();
        Redeem outside = new Redeem(point, SHOP, Day.NEVER, 10, "");
        founder.carryOutAs(THIEF, outside);
        TransactionId id = chain.tip().transactions().getFirst().id();
        Transfer refund = paid(request("undo", AssetOrders.refund(point, id, SHOP, THIEF.publicKey(), 10, "")));

        chain.restore(backupHeight, Duration.ZERO);
        wallet.lookUntil(() -> !wallet.lost().isEmpty());
        founder.carryOutAs(THIEF, outside);
        paid(refund);

        chain.restore(backupHeight, Duration.ZERO);
        wallet.lookUntil(() -> !wallet.lost().isEmpty());
        clock.pass(Duration.ofHours(1));
        wallet.runUntil(() -> !wallet.current(refund).state().isOpen());

        assertThat(new AssetClient(wallet, cafe).lots(THIEF.publicKey())).containsExactly(10L);
        assertThat(wallet.current(refund).reason()).endsWith("the sale " + id + " that it refunds is lost");
    }

    @Test
    @Tag("slow")
    void shouldForgetTheRefundOfAFormerIssuerWhenTheLedgerHasLostIt() {
        sell(TestDatabase.sqlite(directory));
        long backupHeight = chain.height();
        HandOver handOver = new HandOver(point, cafe.key(), "");
        founder.carryOut(
                new Refund(point, hanako.key(), SHOP, sale.transaction().id(), nextWeek, 40, ""), handOver);
        paid(request("rest", refund(60)));

        chain.restore(backupHeight, Duration.ZERO);
        founder.carryOut(handOver);
        wallet.round();
        paid(request("lost part", refund(40)));

        assertThat(held().stream().reduce(0L, Long::sum)).isEqualTo(600);
    }

    @Test
    @Tag("slow")
    void shouldNotCountTheRefundsOfAFormerChain() {
        open();
        Transfer former = paid(request("all", refund(100)));
        chain.mine(10);
        wallet.round();
        chain.reset();
        chain.mine(2);
        wallet.lookUntil(() -> wallet.current(former).isOfFormerChain());

        OutsideIssuer again = new OutsideIssuer(chain);
        issueAndSell(again);
        again.carryOut(new HandOver(point, cafe.key(), ""));
        wallet.round();
        paid(request("all", refund(100)));

        assertThat(held()).containsExactly(60L, 40L, 500L);
    }

    @Test
    void shouldReadASaleFromAnyNodeThatHasItsBlock() {
        open();
        Refund some = refund(10);
        nodes.forEach(node -> node.setLacksHeaders(true));

        nodes.getFirst().joinFromSnapshot();
        paid(request("from the second node", some));

        nodes.forEach(FakeNode::joinFromSnapshot);
        Refund other = AssetOrders.refund(point, otherSale, SHOP, THIEF.publicKey(), 10, "");
        assertThatThrownBy(() -> request("from none", other))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().code()).isEqualTo("history-missing"));
    }

    @Test
    @Tag("postgres")
    void shouldRefundOnceIfTwoReplicasAcceptARefundOfOneSale() {
        sell(TestDatabase.postgresql());
        founder.carryOut(new HandOver(point, cafe.key(), ""));
        paid(request("claims the account", refund(1)));
        try (WalletBench other = new WalletBench(database, directory, chain, nodes)) {
            AssetClient elsewhere = new AssetClient(other, cafe);
            TransferRequest early = new AssetClient(wallet, cafe).prepare("here", 0, refund(99));

            // The serving replica is busy, so it accepts its own request before it has seen the other one.
            CompletableFuture<Transfer> there = new CompletableFuture<>();
            CompletableFuture<Boolean> busy = wallet.engine()
                    .writer()
                    .submit(chain.network(), _ -> there.complete(elsewhere.request("there", refund(99))));
            CompletableFuture<Acceptance> here = wallet.engine()
                    .writer()
                    .accept(early, wallet.account(cafe.key()))
                    .toCompletableFuture();
            assertThat(busy.join()).isTrue();
            wallet.runUntil(() -> here.isDone()
                    && wallet.store().open(chain.network(), cafe.key()).isEmpty());

            assertThat(held()).containsExactly(60L, 40L, 500L);
        }
    }

    @Test
    void shouldLetTheGuardianRecoverAnAssetWhoseIssuersKeyIsStolen() {
        sell(TestDatabase.sqlite(directory));
        founder.carryOut(new Appoint(point, GUARDIAN.publicKey(), ""));

        assertThat(founder.refusalsOf(new Appoint(point, THIEF.publicKey(), "")))
                .containsExactly("not-guardian");
        founder.carryOut(new HandOver(point, THIEF.publicKey(), ""));
        founder.carryOutAs(THIEF, new Issue(point, THIEF.publicKey(), Day.NEVER, 9_000, ""));
        founder.carryOutAs(GUARDIAN, new HandOver(point, cafe.key(), ""));
        wallet.round();

        paid(request("clean up", new Revoke(point, THIEF.publicKey(), Revoke.NO_SALE, Day.NEVER, 9_000, "")));
        assertThat(new AssetClient(wallet, cafe).lots(THIEF.publicKey())).isEmpty();
        assertThatThrownBy(() -> request("own", new Appoint(point, hanako.key(), "")))
                .hasMessageContaining("only that guardian");
        founder.carryOutAs(GUARDIAN, new Appoint(point, hanako.key(), ""));
        paid(new AssetClient(wallet, hanako).request("next", new HandOver(point, SHOP, "")));
    }

    private void open() {
        sell(TestDatabase.sqlite(directory));
        founder.carryOut(new HandOver(point, cafe.key(), ""));
        wallet.round();
    }

    private void sell(TestDatabase home) {
        database = home;
        wallet = new WalletBench(database, directory, chain, nodes);
        cafe = wallet.newAccount("cafe");
        hanako = wallet.newAccount("hanako");
        wallet.round();
        issueAndSell(founder);
    }

    /** Hanako keeps 500 points that never expire. Another sale leaves the ledger room for too large a refund. */
    private void issueAndSell(OutsideIssuer issuer) {
        issuer.carryOut(
                new Issue(point, hanako.key(), tomorrow, 60, ""),
                new Issue(point, hanako.key(), nextWeek, 40, ""),
                new Issue(point, hanako.key(), Day.NEVER, 500, ""),
                new Issue(point, THIEF.publicKey(), Day.NEVER, 1_000, ""));
        issuer.carryOutAs(THIEF, new Redeem(point, SHOP, Day.NEVER, 1_000, ""));
        otherSale = chain.tip().transactions().getFirst().id();
        wallet.round();
        heightBeforeSale = chain.height();
        sale = paid(new AssetClient(wallet, hanako)
                .request("tea", chain.timeMillis() + 3_600_000, new Redeem(point, SHOP, Placeholders.NO_LOT, 100, "")));
    }

    private Refund refund(long units) {
        return AssetOrders.refund(point, sale.transaction().id(), SHOP, hanako.key(), units, "");
    }

    private Revoke revoke(long units) {
        return new Revoke(point, hanako.key(), Revoke.NO_SALE, nextWeek, units, "");
    }

    private Transfer request(String key, AssetOperation... operations) {
        return new AssetClient(wallet, cafe).request(key, operations);
    }

    private Transfer paid(Transfer transfer) {
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));
        return wallet.current(transfer);
    }

    private List<Long> held() {
        return new AssetClient(wallet, hanako).lots(hanako.key());
    }

    private static List<Map.Entry<Day, Long>> lots(Transfer transfer) {
        return transfer.paidOperations().stream()
                .map(Movement.class::cast)
                .map(each -> Map.entry(each.lastDay(), each.amount()))
                .toList();
    }
}
