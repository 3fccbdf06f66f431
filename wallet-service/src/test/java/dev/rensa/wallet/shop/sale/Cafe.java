package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An issuer, a shop with a till, and a customer whose card has 100 points that expire soon and 400 that last. */
final class Cafe implements AutoCloseable {

    static final PublicKey BAKERY = PublicKey.fromHex("11".repeat(32));

    final FakeChain chain;
    final TestDatabase database;
    final Account issuer;
    final Account hanako;
    final AssetDefinition points;
    final CardCode card;
    final Seller till;
    final Day soon;

    /** Replaced when the database goes back. */
    ShopBench shop;

    private final Path directory;

    Cafe(TestDatabase database, Path directory) {
        this(database, directory, FakeChain.development());
    }

    Cafe(TestDatabase database, Path directory, FakeChain chain) {
        this.chain = chain;
        this.database = database;
        this.directory = directory;
        shop = replica(database);
        issuer = shop.wallet.faucet();
        hanako = shop.wallet.newAccount("hanako");
        points = OutsideIssuer.definition(issuer.key(), "POINT");
        card = shop.cards.create(hanako.wallet(), "local").secret().code();
        till = till(BAKERY, "till 1", 1_000, 100);
        soon = new Day(today().number() + 1);
        shop.wallet.round();
        shop.carryOut(
                issuer,
                new Define(points, ""),
                new Issue(points.id(), hanako.key(), soon, 100, ""),
                new Issue(points.id(), hanako.key(), Day.NEVER, 400, ""));
    }

    ShopBench replica(TestDatabase home) {
        return new ShopBench(home, directory, chain);
    }

    Seller till(PublicKey at, String name, long maxCharge, long maxEarn) {
        return new Seller(at, name, List.of(new Till.Allowance(points, maxCharge, maxEarn)), "key:" + name);
    }

    Day today() {
        return points.dayAt(chain.timeMillis());
    }

    void passDays(int days) {
        chain.moveClockTo(Instant.ofEpochMilli(points.startMillis(new Day(today().number() + days))));
    }

    Sales.Charge request(Seller seller, String order, long spent, long earned) {
        return new Sales.Charge(seller, order, card, points, spent, earned);
    }

    Sales.Charged charge(String order, long spent, long earned) {
        return shop.sales.charge(request(till, order, spent, earned));
    }

    Sale sell(String order, long spent, long earned) {
        charge(order, spent, earned);
        return settled(order);
    }

    Sale settled(String order) {
        shop.runUntil(() -> !sale(order).isPending());
        return sale(order);
    }

    Sale sale(String order) {
        return shop.sales.find(till, order);
    }

    TillRefunds.Refunded refund(String order, @Nullable Long spent, @Nullable Long earned, @Nullable String key) {
        return shop.refunds.refund(till, sale(order).terms().id(), new TillRefunds.Part(spent, earned), key);
    }

    /** Waits for the result. */
    SaleRefund undo(String order, @Nullable Long spent, @Nullable Long earned, @Nullable String key) {
        String id = refund(order, spent, earned, key).id();
        return settled(order).refund(id).orElseThrow();
    }

    Map<Day, Long> lots() {
        return shop.lots(hanako.key(), points.id());
    }

    long balance() {
        return lots().values().stream().mapToLong(Long::longValue).sum();
    }

    DayTotals totals() {
        return totals(till, today());
    }

    DayTotals totals(Seller seller, Day day) {
        return shop.journal
                .read(new TillDay(chain.network(), seller, points, day, 0), null, 1)
                .totals();
    }

    TestDatabase snapshot() {
        return database.copyTo(directory.resolve("snapshot"));
    }

    /** From now on requests wait until the wallet knows its past, as in the service. */
    void restartWithPatience() {
        shop.close();
        WalletBench wallet = new WalletBench(
                database,
                directory,
                chain,
                List.of(shop.node),
                store -> store,
                Clock.systemUTC(),
                new NodesPolicy(false, null, OwnNodes.FIRST, false),
                Patience.BOUND);
        shop = new ShopBench(shop.node, wallet, new TestClock());
        shop.recover();
    }

    void putBack(TestDatabase snapshot) {
        shop.close();
        shop = replica(snapshot);
    }

    static void assertRefused(String code, Runnable request) {
        Throwable refusal = catchThrowable(request::run);
        assertThat(refusal).as("a refusal with the code %s", code).isNotNull();
        assertThat(codeOf(refusal)).isEqualTo(code);
    }

    static void assertAccepted(Runnable request) {
        assertThatCode(request::run).doesNotThrowAnyException();
    }

    static String codeOf(@Nullable Throwable refusal) {
        return switch (refusal) {
            case null -> "accepted";
            case ProblemException e -> e.problem().code();
            case TransferRefusedException e -> e.document().code();
            default -> throw new AssertionError(refusal);
        };
    }

    @Override
    public void close() {
        shop.close();
    }
}
