package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.JdbcCalls;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.TransferId;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Guards the speed of a sale by counting its work, from the charge until it is booked. The sales of one block
 * arrive one after the other, and the wallet's clock stands still, so the counts do not depend on the machine.
 */
@Tag("slow")
class SaleCostTest {

    private static final int SALES = 16;

    /** The columns after the amounts are per sale. After an intended change, copy the row that the test prints. */
    @ParameterizedTest(name = "spends {0} and earns {1}")
    @CsvSource({"3, 1, 19.0, 39.8, 3.4, 50, 7.4", "1, 0, 10.4, 30.2, 3.2, 42, 4.6"})
    void shouldCostWhatItDidBefore(
            long spent,
            long earned,
            double rows,
            double statements,
            double commits,
            double kilobytes,
            double nodeCalls,
            @TempDir Path directory)
            throws IOException, SQLException {
        Cost cost = measure(directory, spent, earned);

        String row = "\"" + spent + ", " + earned + ", " + cost.columns() + "\"";
        System.out.println("SaleCostTest: " + row);
        // One more row, statement or call per sale fails. Random keys split other pages in each run.
        assertThat(cost.rows()).as("written rows in %s", row).isCloseTo(rows, within(0.75));
        assertThat(cost.statements()).as("statements in %s", row).isCloseTo(statements, within(0.75));
        assertThat(cost.commits()).as("commits in %s", row).isCloseTo(commits, within(0.5));
        assertThat(cost.kilobytes()).as("kilobytes in %s", row).isCloseTo(kilobytes, withinPercentage(8));
        assertThat(cost.nodeCalls()).as("calls to nodes in %s", row).isCloseTo(nodeCalls, within(0.75));
    }

    /** The charges come one by one. Concurrent ones would share most of their round trips. */
    @Test
    @Tag("postgres")
    void shouldMakeAsManyRoundTripsToPostgreSqlAsBefore(@TempDir Path directory) {
        FakeChain chain = FakeChain.quorum();
        chain.setRules(RulesVersion.NEWEST);
        TestDatabase database = TestDatabase.postgresql();
        List<Sales.Charge> charges;
        try (Cafe cafe = new Cafe(database, directory, chain)) {
            charges = charges(cafe, 3, 1);
        }
        JdbcCalls calls = new JdbcCalls();
        try (ShopBench shop = withStoppedClock(calls.countedOn(database.source()), directory, chain)) {
            shop.node.setHearsQuorum(true);
            shop.wallet.round();
            Bookkeeper books =
                    new Bookkeeper(shop.wallet.nodes(), new BookStore(shop.wallet.database()), Progress.monotonic());
            // An account's first payment also takes its lease.
            sell(
                    shop,
                    chain,
                    books,
                    charges.stream().map(SaleCostTest::earlierVisit).toList());
            ToLongFunction<Runnable> roundTrips = step -> {
                long before = calls.roundTrips();
                step.run();
                // The writer answers a request before it queues the submission.
                shop.wallet.engine().writer().run(chain.network(), _ -> {});
                Patience.until(
                        "the submissions have ended",
                        shop.wallet.engine().broadcaster().settled());
                shop.wallet.engine().writer().run(chain.network(), _ -> {});
                return calls.roundTrips() - before;
            };
            Runnable block =
                    () -> shop.wallet.engine().tracker().advance(chain.mine().height());

            long ofCharges = charges.stream()
                    .skip(1)
                    .mapToLong(charge -> roundTrips.applyAsLong(() -> shop.sales.charge(charge)))
                    .sum();
            List<Long> ofBlocks = Stream.of(block, shop.earnings::round, block)
                    .map(roundTrips::applyAsLong)
                    .toList();

            assertThat(shop.sales
                            .find(charges.getLast().seller(), "order-" + SALES)
                            .isPending())
                    .isFalse();
            assertSoftly(softly -> {
                softly.assertThat((double) ofCharges / SALES).as("of a charge").isCloseTo(26, within(0.5));
                softly.assertThat(ofBlocks)
                        .as("of the block with all charges, of ordering their points, and of that block")
                        .containsExactly(17L, 34L, 18L);
            });
        }
    }

    private static Sales.Charge earlierVisit(Sales.Charge later) {
        return new Sales.Charge(later.seller(), "before " + later.order(), later.card(), later.asset(), 1, 1);
    }

    private record Cost(double rows, double statements, double commits, double kilobytes, double nodeCalls) {

        static Cost soFar(CountingDatabase database, FakeNode node) throws IOException {
            return new Cost(
                    database.calls.rows.doubleValue(),
                    database.calls.statements.doubleValue(),
                    database.calls.commits.doubleValue(),
                    database.loggedBytes() / 1e3,
                    node.requests());
        }

        Cost perSaleSince(Cost before) {
            return new Cost(
                    (rows - before.rows) / SALES,
                    (statements - before.statements) / SALES,
                    (commits - before.commits) / SALES,
                    (kilobytes - before.kilobytes) / SALES,
                    (nodeCalls - before.nodeCalls) / SALES);
        }

        String columns() {
            return String.format(
                    Locale.ROOT, "%.1f, %.1f, %.1f, %.0f, %.1f", rows, statements, commits, kilobytes, nodeCalls);
        }
    }

    private static Cost measure(Path directory, long spent, long earned) throws IOException, SQLException {
        FakeChain chain = FakeChain.quorum();
        chain.setRules(RulesVersion.NEWEST);
        Cafe cafe = new Cafe(TestDatabase.sqlite(directory), directory, chain);
        List<Sales.Charge> charges;
        try (cafe) {
            charges = charges(cafe, spent, earned);
        }
        try (CountingDatabase database = new CountingDatabase(directory);
                ShopBench shop = withStoppedClock(database.database(), directory, chain)) {
            Bookkeeper books =
                    new Bookkeeper(shop.wallet.nodes(), new BookStore(shop.wallet.database()), Progress.monotonic());
            shop.node.setHearsQuorum(true);
            shop.wallet.round();
            sell(shop, chain, books, charges.subList(0, 1));
            Cost before = Cost.soFar(database, shop.node);
            sell(shop, chain, books, charges.subList(1, charges.size()));
            return Cost.soFar(database, shop.node).perSaleSince(before);
        }
    }

    /** Each card has a lot of one point and a larger one, and the issuer has a daily limit. One more sale warms up. */
    private static List<Sales.Charge> charges(Cafe cafe, long spent, long earned) {
        Seller till = cafe.till(account(cafe, "bakery").key(), "till 1", 1_000, 1_000);
        List<Sales.Charge> charges = new ArrayList<>();
        List<Issue> lots = new ArrayList<>();
        for (int number = 0; number <= SALES; number++) {
            Account customer = account(cafe, "customer " + number);
            CardCode card =
                    cafe.shop.cards.create(customer.wallet(), "local").secret().code();
            charges.add(new Sales.Charge(till, "order-" + number, card, cafe.points, spent, earned));
            lots.add(new Issue(cafe.points.id(), customer.key(), new Day(cafe.soon.number() + 30), 1, ""));
            lots.add(new Issue(cafe.points.id(), customer.key(), Day.NEVER, 100, ""));
        }
        cafe.shop.carryOut(cafe.issuer, lots.toArray(Issue[]::new));
        AssetLimits limits = new AssetLimits(cafe.points, null, 1_000L, null);
        new JdbcPolicyStore(cafe.shop.wallet.database())
                .save(
                        cafe.issuer.wallet().value(),
                        new Policy(null, null, null, Set.of(), Map.of(cafe.points.id(), limits)));
        return charges;
    }

    private static Account account(Cafe cafe, String name) {
        return cafe.shop.wallet.newAccount(name);
    }

    private static ShopBench withStoppedClock(TestDatabase database, Path directory, FakeChain chain) {
        FakeNode node = new FakeNode("a", chain);
        Clock stopped = Clock.fixed(Instant.now(), ZoneOffset.UTC);
        WalletBench wallet = new WalletBench(database, directory, chain, List.of(node), store -> store, stopped);
        return new ShopBench(node, wallet, new TestClock());
    }

    /** Takes the steps of requests that wait, and then those of the periodic jobs. */
    private static void sell(ShopBench shop, FakeChain chain, Bookkeeper books, List<Sales.Charge> charges) {
        Set<TransferId> sent = new HashSet<>();
        UnaryOperator<Sale> onceSent = sale -> {
            sale.awaited().ifPresent(sent::add);
            Patience.await().pollInterval(Duration.ofMillis(2)).until(() -> chain.mempoolSize() == sent.size());
            return sale;
        };
        List<Sale> sales = charges.stream()
                .map(charge -> onceSent.apply(shop.sales.charge(charge).sale()))
                .toList();
        while (!sent.isEmpty()) {
            sent.clear();
            chain.mine();
            shop.wallet.round();
            sales = sales.stream()
                    .map(sale ->
                            onceSent.apply(shop.progress.advance(sale.terms().id())))
                    .toList();
        }
        assertThat(sales)
                .allMatch(sale -> sale.spending().isFinal() && sale.earning().isFinal());
        shop.pass(Duration.ofSeconds(5));
        books.round();
        shop.runJobs();
    }
}
