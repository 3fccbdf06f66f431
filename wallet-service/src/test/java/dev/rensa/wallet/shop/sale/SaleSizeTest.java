package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.books.Announcer;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.tracking.Tracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures what docs/shop/operations.md says of sales. It prints the figures for that table. */
@Tag("slow")
class SaleSizeTest {

    private static final int AT_ONCE = 32;
    private static final int POINTS_PER_LOT = 10;

    @TempDir
    Path directory;

    TestDatabase database() {
        return TestDatabase.sqlite(directory);
    }

    /** The column of the manual's table, counted from 1. */
    int column() {
        return 2;
    }

    int sales() {
        return AT_ONCE;
    }

    /** Leaves out the free end of each page, so that few sales give an exact figure. */
    long compactedBytes(Cafe cafe) throws SQLException {
        execute(cafe, "VACUUM");
        return cafe.shop.wallet.database().number("SELECT SUM(pgsize - unused) FROM dbstat");
    }

    @ParameterizedTest
    @CsvSource({
        "earns, 0, 5",
        "spends from one lot, 1, 0",
        "spends from 6 lots and earns, 6, 5",
        "spends from 20 lots, 20, 0"
    })
    void shouldStoreNoMoreBytesThanTheManualSays(String kind, int lots, long earned) throws IOException, SQLException {
        try (Cafe cafe = new Cafe(database(), directory)) {
            Seller till = cafe.till(account(cafe, "bakery").key(), "till 1", 1_000_000_000, 1_000_000_000);
            List<Sales.Charge> charges = new ArrayList<>();
            for (CardCode card : cards(cafe, sales(), lots)) {
                String order = "20270115-till1-" + (1000 + charges.size());
                charges.add(new Sales.Charge(till, order, card, cafe.points, (long) lots * POINTS_PER_LOT, earned));
            }
            long before = settledBytes(cafe);

            charges.stream().gather(Gatherers.windowFixed(AT_ONCE)).forEach(some -> sell(cafe, some));

            long bytes = (settledBytes(cafe) - before) / charges.size();
            System.out.println(getClass().getSimpleName() + ": a sale that " + kind + " takes " + bytes + " bytes");
            assertThat(bytes).isBetween(promised(kind) * 3 / 4, promised(kind) * 11 / 10);
        }
    }

    private static List<CardCode> cards(Cafe cafe, int count, int lots) {
        List<CardCode> cards = new ArrayList<>();
        List<AssetOperation> issues = new ArrayList<>();
        for (int customer = 0; customer < count; customer++) {
            Account holder = account(cafe, "customer " + customer);
            cards.add(cafe.shop.cards.create(holder.wallet(), "local").secret().code());
            IntStream.rangeClosed(1, lots)
                    .mapToObj(lot -> new Day(cafe.soon.number() + lot))
                    .forEach(day -> issues.add(new Issue(cafe.points.id(), holder.key(), day, POINTS_PER_LOT, "")));
        }
        issues.stream()
                .gather(Gatherers.windowFixed(100))
                .forEach(some -> cafe.shop.carryOut(cafe.issuer, some.toArray(AssetOperation[]::new)));
        return cards;
    }

    private static Account account(Cafe cafe, String name) {
        return cafe.shop.wallet.newAccount(name);
    }

    private static void sell(Cafe cafe, List<Sales.Charge> charges) {
        charges.forEach(cafe.shop.sales::charge);
        cafe.shop.runUntil(() -> charges.stream()
                .map(charge -> cafe.shop.sales.find(charge.seller(), charge.order()))
                .allMatch(sale -> sale.spending().isFinal() && sale.earning().isFinal()));
    }

    /** The size after books, events and totals have caught up. */
    private long settledBytes(Cafe cafe) throws SQLException {
        WalletDatabase database = cafe.shop.wallet.database();
        Bookkeeper bookkeeper = new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(database), Progress.monotonic());
        Nodes nodes = cafe.shop.wallet.nodes();
        Tracker.Settings settings = new Tracker.Settings(
                WalletBench.CONFIRMATIONS, Duration.ZERO, WalletBench.LEASE, Duration.ZERO, Runnable::run);
        Announcer announcer = new Announcer(database, nodes, new Assets(nodes), settings, Progress.monotonic());
        cafe.shop.wallet.lookUntil(() -> {
            cafe.shop.runJobs();
            bookkeeper.round();
            return database.number("SELECT MAX(height) FROM book_block") == cafe.chain.height();
        });
        announcer.round();
        return compactedBytes(cafe);
    }

    /** Runs a statement outside a transaction. */
    static void execute(Cafe cafe, String sql) throws SQLException {
        try (Connection connection = cafe.database.source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long promised(String kind) throws IOException {
        String row = Files.readAllLines(Path.of(System.getProperty("rensa.root"), "docs/shop/operations.md")).stream()
                .filter(line -> line.startsWith("| " + kind + " |"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(row.split("\\|", -1)[column()].strip());
    }
}
