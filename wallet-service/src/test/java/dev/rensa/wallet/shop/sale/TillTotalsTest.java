package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.shop.sale.totals.SaleCount;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.shop.sale.totals.TillJournal;
import dev.rensa.wallet.shop.sale.totals.TotalsStore;
import dev.rensa.wallet.shop.store.JdbcTotalsStore;
import dev.rensa.wallet.shop.store.ShopRows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A till's daily totals are the stored hourly sums plus the sales that a background job has not added yet. Both sources
 * must give the same result. A sale's arguments are its order number, the spent points and the earned points.
 */
@Tag("slow")
class TillTotalsTest {

    private Cafe cafe;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        cafe = new Cafe(database(directory), directory);
        cafe.passDays(2);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldCountASaleOnTheDayOfItsBlock() {
        Day accepted = cafe.today();
        moveClockTo(accepted, Duration.ofDays(1).minusSeconds(30));
        cafe.charge("1", 100, 5);
        assertThat(orders(day(cafe.till, accepted, 0))).containsExactly("1");

        cafe.passDays(1);
        Sale sale = cafe.settled("1");

        assertThat(cafe.shop.journal.dayOf(sale)).isEqualTo(cafe.today());
        assertDay(day(cafe.till, accepted, 0), DayTotals.ZERO);
        assertDay(day(cafe.till, cafe.today(), 0), new DayTotals(1, 0, 100, 5, 0, 0, 0), "1");
    }

    @Test
    void shouldShowPointsAsPromisedUntilTheirOwnBlock() {
        Day paid = cafe.today();
        cafe.charge("1", 100, 5);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
        cafe.passDays(1);
        assertThat(cafe.totals().promised()).isEqualTo(5);

        cafe.settled("1");

        assertDay(day(cafe.till, paid, 0), new DayTotals(1, 0, 100, 0, 0, 0, 0), "1");
        assertDay(day(cafe.till, cafe.today(), 0), new DayTotals(0, 0, 0, 5, 0, 0, 0));
    }

    @Test
    void shouldBeginTheDayAtAChosenHourForATillAndForItsShop() {
        Day evening = cafe.today();
        Seller second = cafe.till(Cafe.BAKERY, "till 2", 100, 0);
        moveClockTo(evening, Duration.ofHours(4));
        cafe.sell("early", 1, 0);
        moveClockTo(evening, Duration.ofHours(23));
        cafe.sell("a", 70, 0);
        cafe.sell("b", 10, 0);
        moveClockTo(evening, Duration.ofHours(28));
        cafe.shop.sales.charge(cafe.request(second, "c", 3, 0));
        cafe.sell("d", 5, 0);
        cafe.undo("b", null, null, null);
        moveClockTo(evening, Duration.ofHours(29));
        cafe.sell("late", 2, 0);

        assertDay(day(cafe.till, evening, 5), new DayTotals(3, 0, 85, 0, 1, 10, 0), "d", "b", "a");
        Seller shop = Seller.administrator(Cafe.BAKERY, "local");
        assertDay(day(shop, evening, 5), new DayTotals(4, 0, 88, 0, 1, 10, 0), "d", "c", "b", "a");
    }

    @Test
    void shouldMoveWhatTheLedgerLosesToTheDayThatPaysItAgain() {
        Day lost = cafe.today();
        long height = cafe.chain.height();
        moveClockTo(lost, Duration.ofDays(1).minusSeconds(60));
        cafe.sell("1", 100, 0);
        awaitHourlySums();

        cafe.chain.goBackTo(height);
        cafe.shop.wallet.lookUntil(() -> cafe.sale("1").isPending());
        assertThat(cafe.totals(cafe.till, lost)).isEqualTo(new DayTotals(0, 1, 0, 0, 0, 0, 0));
        moveClockTo(lost, Duration.ofDays(1));
        cafe.settled("1");

        assertDay(day(cafe.till, lost, 0), DayTotals.ZERO);
        assertDay(day(cafe.till, cafe.today(), 0), new DayTotals(1, 0, 100, 0, 0, 0, 0), "1");
    }

    @Test
    void shouldCountSalesOfAnEarlierReleaseOnceForTwoReplicas() {
        moveClockTo(cafe.today(), Duration.ofHours(9));
        cafe.sell("1", 100, 0);
        awaitHourlySums();
        cafe.database.execute("DELETE FROM till_hour");
        cafe.database.execute("UPDATE sale SET changes = 1, counted_changes = 0, counted = NULL, counted_hour = NULL");
        cafe.putBack(cafe.database);
        TotalsStore slower = new JdbcTotalsStore(cafe.shop.wallet.database());
        TotalsStore.Uncounted read =
                slower.uncounted(cafe.chain.network(), null, 1).getFirst();
        TillDay day = day(cafe.till, cafe.today(), 9);
        DayTotals sold = new DayTotals(1, 0, 100, 0, 0, 0, 0);

        awaitHourlySums();
        slower.count(Map.of(read, new SaleCount("till 1", day.firstHour(), Map.of(day.firstHour(), sold))));

        assertDay(day, sold, "1");
        assertDay(day(cafe.till, cafe.today(), 10), DayTotals.ZERO);
    }

    @Test
    void shouldCountAgainAfterABackupThatLacksTheSums() {
        cafe.sell("1", 100, 0);
        awaitHourlySums();
        cafe.database.execute("DELETE FROM till_hour");

        cafe.shop.wallet.database().write(new ShopRows()::backupRestored);

        assertDay(day(cafe.till, cafe.today(), 0), new DayTotals(1, 0, 100, 0, 0, 0, 0), "1");
    }

    /** Checks a day twice: from the hourly sums alone, and after its sales are marked as changed. */
    private void assertDay(TillDay day, DayTotals totals, String... orders) {
        awaitHourlySums();
        for (int pass = 0; pass < 2; pass++) {
            assertThat(cafe.shop.journal.read(day, null, 1).totals()).isEqualTo(totals);
            assertThat(orders(day)).containsExactly(orders);
            cafe.database.execute("UPDATE sale SET changes = changes + 1 WHERE order_number <> 'a'");
        }
    }

    /** Runs the background job until the hourly sums contain all sales. */
    private void awaitHourlySums() {
        TotalsStore store = new JdbcTotalsStore(cafe.shop.wallet.database());
        cafe.shop.runUntil(() -> store.read(day(cafe.till, cafe.today(), 0), TotalsStore.ListPlace.TOP, 1)
                .uncounted()
                .isEmpty());
    }

    /** The order numbers of a day, read in pages of one sale. */
    private List<String> orders(TillDay day) {
        TillJournal journal = cafe.shop.journal;
        return Stream.iterate(
                        journal.read(day, null, 1).sales(),
                        page -> !page.isEmpty(),
                        page -> journal.read(day, page.getLast().sale(), 1).sales())
                .map(page -> page.getLast().sale().terms().order())
                .toList();
    }

    private TillDay day(Seller seller, Day day, int startHour) {
        return new TillDay(cafe.chain.network(), seller, cafe.points, day, startHour);
    }

    private void moveClockTo(Day day, Duration afterMidnight) {
        cafe.chain.moveClockTo(
                Instant.ofEpochMilli(cafe.points.startMillis(day)).plus(afterMidnight));
    }
}
