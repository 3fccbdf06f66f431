package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.JdbcValidityStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger does not name the lots of expired points that an undo has returned. */
@Tag("slow")
class ForgottenUndoTest {

    @Test
    void shouldCountExpiredPointsForTheLotThatHasPaidForThem(@TempDir Path directory) {
        try (Cafe cafe = new Cafe(TestDatabase.sqlite(directory), directory)) {
            new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
            cafe.sell("scarf", 500, 0);
            cafe.sell("coat", 0, 50);
            cafe.sell("cake", 50, 0);
            cafe.passDays(5);
            cafe.sell("hat", 0, 80);
            cafe.undo("coat", null, null, null);
            undoLateAndForget(cafe, "cake");

            assertThat(cafe.undo("hat", null, null, null).kept()).isEqualTo(80);
            assertThat(cafe.sale("hat").owed()).isZero();
        }
    }

    @Test
    void shouldNotCountPointsThatHavePaidForTheSalesOwnEarning(@TempDir Path directory) {
        try (Cafe cafe = new Cafe(TestDatabase.sqlite(directory), directory)) {
            new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
            cafe.sell("coat", 0, 50);
            cafe.passDays(1);
            cafe.sell("cake", 150, 50);
            cafe.undo("coat", null, null, null);
            cafe.sell("hat", 0, 50);
            cafe.sell("tea", 50, 0);
            undoLateAndForget(cafe, "cake");

            assertThat(cafe.undo("hat", null, null, null).takenBack()).isEqualTo(50);
        }
    }

    @Test
    void shouldCountAForgottenRefundAgainstTheLimitOfItsTill(@TempDir Path directory) {
        try (Cafe cafe = new Cafe(TestDatabase.sqlite(directory), directory)) {
            cafe.sell("coat", 200, 0);
            cafe.sell("hat", 200, 0);
            cafe.passDays(1);
            TestDatabase snapshot = cafe.snapshot();
            cafe.undo("coat", null, null, null);

            cafe.putBack(snapshot);
            cafe.shop.recover();
            cafe.shop.runUntil(() -> cafe.sale("coat").spentLeft() == 0);

            Seller strict = cafe.till(Cafe.BAKERY, "till 1", 399, 100);
            Cafe.assertRefused(
                    "till-limit",
                    () -> cafe.shop.refunds.refund(
                            strict, cafe.sale("hat").terms().id(), TillRefunds.Part.WHOLE, null));
        }
    }

    private static void undoLateAndForget(Cafe cafe, String order) {
        cafe.passDays(40);
        keepBooks(cafe);
        TestDatabase snapshot = cafe.snapshot();
        cafe.undo(order, null, null, null);
        cafe.putBack(snapshot);
        cafe.shop.recover();
        cafe.shop.runUntil(() -> cafe.sale(order).spentLeft() == 0);
        keepBooks(cafe);
    }

    private static void keepBooks(Cafe cafe) {
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();
    }
}
