package dev.rensa.wallet.shop.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shop checks an issuer whose key, and whose customer's key, are elsewhere. */
class SettlementsTest {

    private static final PrivateKey CUSTOMER = PrivateKey.of(Sha256.hash(new byte[] {1}));
    private static final PublicKey PAYER = CUSTOMER.publicKey();
    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey OTHER = PublicKey.fromHex("22".repeat(32));

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private final OutsideIssuer issuer = new OutsideIssuer(chain);
    private WalletBench bench;
    private ReceivedStore received;
    private Account shop;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        bench = new WalletBench(database(directory), directory, chain, List.of(node));
        received = new ReceivedStore(bench.database());
        issuer.moveClockPast(issuer.day(0));
        issuer.issue(PAYER, 10_000, Day.NEVER);
        readAll();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldMarkDoubtfulRefundsAcrossMonths() {
        watchTheShop();
        TransactionId elsewhere = sell(OTHER, 1_000);
        TransactionId old = sell(SHOP, 300);
        issuer.moveClockPast(issuer.day(31));
        issuer.carryOut(refund(old, PAYER, 200));
        issuer.moveClockPast(issuer.day(31));
        TransactionId recent = sell(SHOP, 50);
        issuer.carryOut(refund(old, PAYER, 100));
        issuer.carryOut(refund(old, PAYER, 1));
        issuer.carryOut(refund(recent, OTHER, 20), refund(recent, PAYER, 31));
        issuer.carryOut(refund(elsewhere, PAYER, 7));
        issuer.carryOut(new AssetOperation.Refund(issuer.asset(), SHOP, OTHER, elsewhere, Day.NEVER, 9, ""));
        readAll();

        Settlement today = today(-109, 159);

        assertThat(rows(today))
                .containsExactly(
                        "-7 [unknown-sale]",
                        "-31 [above-sale]",
                        "-20 [other-account]",
                        "-1 [above-sale]",
                        "-100 []",
                        "50 []");
        assertThat(today.differsFromNode()).isFalse();
        assertThat(today(50, 0).differsFromNode()).isTrue();
        assertThat(today(50, 0).sums()).isEqualTo(new Settlement.Sums(6, 50, 159));
    }

    @Test
    void shouldNotReadTheCoinsThatTheShopHasReceived() {
        watchTheShop();
        Transfer coins = bench.pay(bench.faucet(), SHOP, 5, "tea").join().transfer();
        bench.runUntil(() -> bench.isIn(coins, TransferState.FINAL));
        sell(SHOP, 50);
        readAll();
        PaymentLists real = new JdbcPaymentLists(bench.database());
        List<Object> read = new ArrayList<>();
        PaymentLists noting = (PaymentLists) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PaymentLists.class}, (_, method, arguments) -> {
                    List<?> page = (List<?>) method.invoke(real, arguments);
                    read.addAll(page);
                    return page;
                });

        assertThat(new ShopJournal(noting, chain.network(), shop, issuer.asset(), chain.height())
                        .between(0, chain.timeMillis() + 1))
                .extracting(ShopEntry::amount)
                .containsExactly(50L);
        assertThat(read).hasSize(1);
    }

    @Test
    void shouldSayWhatAWalletLacksThatCameAfterANodeDeletedBlocks() {
        TransactionId deleted = sell(SHOP, 300);
        readAll();
        node.joinFromSnapshot();
        TransactionId kept = sell(SHOP, 40);
        readAll();
        watchTheShop();
        bench.lookUntil(() -> today(340, 0).sums().sold() == 40);
        assertThat(today(340, 0).isComplete()).isFalse();

        issuer.moveClockPast(issuer.day(0));
        issuer.carryOut(refund(deleted, PAYER, 5), refund(kept, PAYER, 6));
        readAll();
        assertThat(today(-11, 11).isComplete()).isTrue();
        assertThat(rows(today(-11, 11))).containsExactly("-6 [unchecked]", "-5 [unknown-sale]");

        node.fetchOldBlocks();
        bench.lookUntil(() -> received.search(chain.network()).isEmpty());
        assertThat(rows(today(-11, 11))).containsExactly("-6 []", "-5 []");
    }

    @Test
    void shouldMarkARefundAfterTheIssuerHasHandedTheAssetToTheShop() {
        watchTheShop();
        issuer.carryOut(refund(sell(SHOP, 300), OTHER, 200));
        issuer.carryOut(new AssetOperation.HandOver(issuer.asset(), SHOP, ""));
        readAll();

        assertThat(rows(today(100, 200))).containsExactly("-200 [other-account]", "300 []");
    }

    private void watchTheShop() {
        shop = TestWallets.watch(bench.wallets(), "shop", List.of(SHOP))
                .accounts()
                .getFirst();
        received.requestSearch(chain.network());
        bench.round();
    }

    /** In two operations, like a sale from two lots. */
    private TransactionId sell(PublicKey at, long amount) {
        issuer.carryOutAs(
                CUSTOMER,
                new AssetOperation.Redeem(issuer.asset(), at, Day.NEVER, 1, "order"),
                new AssetOperation.Redeem(issuer.asset(), at, Day.NEVER, amount - 1, "order"));
        return chain.tip().transactions().getFirst().id();
    }

    private AssetOperation refund(TransactionId sale, PublicKey to, long amount) {
        return new AssetOperation.Refund(issuer.asset(), to, SHOP, sale, Day.NEVER, amount, "");
    }

    private void readAll() {
        chain.mine(WalletBench.CONFIRMATIONS);
        bench.lookUntil(() -> new BookStore(bench.database())
                .followedTip(chain.network())
                .filter(tip -> tip.height() == chain.height())
                .isPresent());
    }

    /** Takes the sums that the node claims. */
    private Settlement today(long owed, long refunded) {
        var sums = List.of(new StatementView.ShopView("", owed, refunded));
        var ofNode = new ShopsPage("", null, "", "", false, true, sums, null, chain.height(), true);
        var assets = new Assets(bench.nodes());
        var books = new BookStore(bench.database());
        var lists = new JdbcPaymentLists(bench.database());
        var settlements = new Settlements(lists, received, books, bench.nodes(), assets);
        AssetDefinition asset = assets.definition(issuer.asset());
        return settlements.of(shop, asset, issuer.day(0), issuer.day(0), ofNode);
    }

    private static List<String> rows(Settlement settlement) {
        return settlement
                .entries()
                .get()
                .map(entry -> entry.amount() + " " + settlement.marksOf(entry))
                .toList();
    }
}
