package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertAccepted;
import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.TestPolicies;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.card.CardSecret;
import dev.rensa.wallet.shop.customer.BusinessWallets;
import dev.rensa.wallet.store.JdbcApiKeyStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaleStoryTest {

    private static final PublicKey FLORIST = PublicKey.fromHex("22".repeat(32));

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
    void shouldTellShopsAndIssuersFromCustomers() {
        WalletBench bench = cafe.shop.wallet;
        Account shop = bench.newAccount("kiosk");
        cafe.shop.register(cafe.till(shop.key(), "kiosk", 1, 1));
        var businesses =
                new BusinessWallets(new JdbcApiKeyStore(bench.database()), new Assets(bench.nodes()), bench.nodes());
        JdbcWalletStore wallets = new JdbcWalletStore(bench.database());

        assertThat(List.of(shop, cafe.issuer, cafe.hanako))
                .map(each -> businesses.contains(wallets.find(each.wallet()).orElseThrow()))
                .containsExactly(true, true, false);
    }

    @Test
    void shouldSpendAndEarnOnceForEachShopAndOrder() {
        assertThat(cafe.charge("1", 120, 5).repeated()).isFalse();
        Seller florist = cafe.till(FLORIST, "till 1", 10, 0);
        assertThat(cafe.shop.sales.charge(cafe.request(florist, "1", 10, 0)).repeated())
                .isFalse();
        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();
        cafe.sell("2", 0, 7);
        cafe.settled("1");
        CardCode next = cafe.shop
                .cards
                .replaceAll(cafe.hanako.wallet(), "local")
                .secret()
                .code();
        cafe.shop.wallet.round();

        Sales.Charged again = cafe.charge("1", 120, 5);

        assertThat(again.repeated()).isTrue();
        assertThat(again.sale().outcome().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(500 - 120 + 5 - 10 + 7);
        assertThat(cafe.totals()).isEqualTo(new DayTotals(2, 0, 120, 12, 0, 0, 0));
        assertRefused("card-revoked", () -> cafe.charge("3", 1, 0));
        assertAccepted(() -> cafe.shop.sales.charge(new Sales.Charge(cafe.till, "3", next, cafe.points, 1, 0)));
        assertRefused("order-taken", () -> cafe.charge("1", 120, 6));
        Seller neighbour = cafe.till(Cafe.BAKERY, "till 2", 1_000, 100);
        assertRefused("order-taken", () -> cafe.shop.sales.charge(cafe.request(neighbour, "1", 120, 5)));
        assertRefused("other-till", () -> cafe.shop.sales.find(neighbour, "1"));
        assertRefused("unknown-order", () -> cafe.shop.sales.find(florist, "2"));
    }

    @Test
    void shouldChangeNothingForARefusalAndCountEachDayAlone() {
        Seller small = cafe.till(Cafe.BAKERY, "till 1", 600, 10);
        BiFunction<Long, Long, Runnable> first =
                (spent, earned) -> () -> cafe.shop.sales.charge(cafe.request(small, "1", spent, earned));
        JdbcPolicyStore policies = new JdbcPolicyStore(cafe.shop.wallet.database());
        policies.save(cafe.issuer.wallet().value(), TestPolicies.maxDay(1));
        assertRefused("asset-not-allowed", first.apply(1L, 1L));
        policies.save(cafe.issuer.wallet().value(), Policy.NONE);
        assertRefused("insufficient-funds", first.apply(501L, 10L));
        assertRefused("till-limit", first.apply(601L, 0L));
        assertRefused("till-limit", first.apply(1L, 11L));
        assertRefused("unknown-order", () -> cafe.sale("1"));

        assertAccepted(first.apply(400L, 10L));
        cafe.settled("1");

        assertRefused("till-limit", () -> cafe.shop.sales.charge(cafe.request(small, "2", 0, 1)));
        cafe.passDays(1);
        assertAccepted(() -> cafe.shop.sales.charge(cafe.request(small, "2", 0, 1)));
        assertThat(cafe.totals()).isEqualTo(new DayTotals(0, 1, 0, 0, 0, 0, 0));
    }

    @Test
    void shouldSlowDownATillThatGuessesCards() {
        Seller stolen = cafe.till(FLORIST, "till 1", 10, 0);
        String thief = stolen.guesser();
        CardCode unknown = new CardSecret("none").code();
        for (int guess = 0; guess < 10; guess++) {
            assertRefused("unknown-card", () -> cafe.shop.cards.presented(unknown, thief));
        }

        assertRefused("too-many-guesses", () -> cafe.shop.sales.charge(cafe.request(stolen, "1", 1, 0)));
        assertAccepted(() -> cafe.charge("1", 1, 0));
        cafe.shop.pass(Duration.ofSeconds(6));
        assertRefused("unknown-card", () -> cafe.shop.cards.presented(unknown, thief));
        assertRefused("too-many-guesses", () -> cafe.shop.cards.presented(unknown, thief));
    }

    @Test
    void shouldGiveNoPointsIfTheSpendingFails() {
        cafe.charge("1", 450, 5);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.chain.loseMempool();
        WriterReplies.await(cafe.shop.wallet.engine().replacements().cancel(spending("1"), "local"));
        cafe.shop.wallet.awaitReplacement(spending("1"));

        Sale sale = cafe.settled("1");

        assertThat(List.of(sale.outcome(), sale.earning())).allMatch(SaleStep::isFailed);
        assertThat(cafe.balance()).isEqualTo(500);
        assertThat(cafe.totals()).isEqualTo(DayTotals.ZERO);
        assertThat(cafe.shop.store.claimDue(Long.MAX_VALUE, 0)).isEmpty();
        assertRefused("sale-failed", () -> cafe.refund("1", null, null, null));
    }

    @Test
    void shouldLetASaleAfterAFailedOneWaitUntilTheNewestBlockIsRead() {
        cafe.charge("1", 450, 0);
        cafe.shop.wallet.lookUntil(() -> cafe.chain.mempoolSize() == 1);
        cafe.chain.loseMempool();
        cafe.shop.editor.cancel(spending("1"), "local");
        cafe.shop.wallet.awaitReplacement(spending("1"));
        cafe.settled("1");
        cafe.restartWithPatience();
        cafe.chain.mine();

        FutureTask<Sales.Charged> sale = new FutureTask<>(() -> cafe.charge("2", 450, 0));
        Thread till = Thread.ofPlatform().start(sale);
        // A thread that waits for the writer has a blocker, and one that pauses between attempts has none.
        Patience.await()
                .until(() -> sale.isDone()
                        || (till.getState() == Thread.State.TIMED_WAITING && LockSupport.getBlocker(till) == null));
        cafe.shop.wallet.lookUntil(sale::isDone);

        assertThat(sale).succeedsWithin(Duration.ZERO);
        assertThat(cafe.settled("2").outcome().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(50);
    }

    private Transfer spending(String order) {
        return cafe.shop
                .wallet
                .store()
                .find(cafe.sale(order).spending().transfer())
                .orElseThrow();
    }

    @Test
    void shouldGiveThePointsLaterIfTheVaultIsLocked() {
        cafe.charge("1", 120, 5);
        cafe.shop.wallet.vault().lock();
        cafe.shop.runUntil(() -> cafe.sale("1").spending().isFinal());
        assertThat(cafe.sale("1").earning()).isEqualTo(SaleStep.pending(null));

        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();

        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        assertThat(cafe.balance()).isEqualTo(385);
    }

    @Test
    void shouldUndoASaleInPartsAndAtMostOnce() {
        cafe.charge("1", 120, 5);
        assertRefused("sale-pending", () -> cafe.refund("1", null, null, null));
        cafe.settled("1");
        assertRefused("refund-above-sale", () -> cafe.refund("1", 121L, null, "much"));
        assertRefused("refund-above-sale", () -> cafe.refund("1", null, 6L, "much"));

        cafe.refund("1", 30L, null, "a");
        assertRefused("sale-pending", () -> cafe.refund("1", 30L, null, "b"));
        assertThat(cafe.undo("1", 30L, null, "a").takenBack()).isEqualTo(1);
        assertThat(cafe.lots()).containsEntry(cafe.soon, 10L).containsEntry(Day.NEVER, 400L);
        assertRefused("idempotency-key-reused", () -> cafe.refund("1", 31L, null, "a"));
        assertThat(cafe.refund("1", null, null, null).repeated()).isFalse();
        assertThat(cafe.refund("1", null, null, null).repeated()).isTrue();

        assertThat(cafe.settled("1").isUndone()).isTrue();
        assertThat(cafe.lots()).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 400L));
        assertThat(cafe.refund("1", null, null, "other").repeated()).isTrue();
        assertRefused("refund-above-sale", () -> cafe.refund("1", 1L, null, "more"));
        assertThat(cafe.totals()).isEqualTo(new DayTotals(1, 0, 120, 5, 2, 120, 5));
    }

    @Test
    void shouldUndoASaleWhoseBlockAllNodesHaveDeleted() {
        cafe.sell("1", 20, 5);
        cafe.shop.wallet.round();
        cafe.shop.node.setLacksHeaders(true);
        cafe.shop.node.joinFromSnapshot();

        cafe.undo("1", null, null, null);

        assertThat(cafe.lots()).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 400L));
    }

    @Test
    void shouldLetATillWaitWhileTheNodesLackTheBlockOfItsSale() {
        long before = cafe.chain.height();
        cafe.sell("1", 20, 0);

        cafe.chain.goBackTo(before);

        assertRefused("sale-pending", () -> cafe.refund("1", null, null, null));
    }

    @Test
    void shouldNeitherSellNorUndoAgainAfterTheDatabaseWentBack() {
        cafe.shop.register(cafe.till);
        cafe.sell("gift", 0, 10);
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("1", 120, 5);
        cafe.undo("1", 60L, null, "half");
        cafe.undo("gift", null, 6L, "some");

        cafe.putBack(snapshot);
        assertRefused("busy", () -> cafe.refund("gift", null, null, null));
        cafe.shop.recover();
        assertRefused("order-undone", () -> cafe.charge("1", 120, 5));

        assertThat(cafe.refund("1", 60L, null, "half").repeated()).isTrue();
        assertThat(cafe.balance()).isEqualTo(500 + 4 - 60 + 3);
        assertRefused("refund-above-sale", () -> cafe.refund("gift", null, 5L, "more"));
        cafe.undo("1", null, null, null);
        cafe.undo("gift", null, null, null);
        assertThat(cafe.balance()).isEqualTo(500);
    }
}
