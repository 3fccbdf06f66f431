package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.fixture.Patience;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("postgres")
class PostgresSaleReplicasTest {

    private static final String PASSPHRASE = "correct horse battery staple";

    @Test
    void shouldKeepOrdersLimitsAndRefundsWhenTwoReplicasRace(@TempDir Path directory) throws IOException {
        try (Cafe cafe = new Cafe(TestDatabase.postgresql(), directory);
                ShopBench other = cafe.replica(cafe.database)) {
            other.wallet.round();
            Seller till = cafe.till(Cafe.BAKERY, "till 1", 150, 100);
            Runnable settle = () -> cafe.shop.runUntil(() -> {
                other.wallet.round();
                return cafe.totals().pending() == 0;
            });
            List<ShopBench> both = List.of(cafe.shop, other);

            assertThat(race(both, shop -> shop.sales.charge(cafe.request(till, "1", 120, 5))))
                    .containsOnly("accepted");
            assertThat(race(both, shop -> shop.sales.charge(cafe.request(till, "of-" + both.indexOf(shop), 30, 0))))
                    .containsExactlyInAnyOrder("accepted", "till-limit");
            settle.run();
            String id = cafe.sale("1").terms().id();
            TillRefunds.Part most = new TillRefunds.Part(1L, 5L);
            assertThat(race(both, shop -> shop.refunds.refund(till, id, most, "of-" + both.indexOf(shop))))
                    .containsExactlyInAnyOrder("accepted", "sale-pending");
            settle.run();
            assertThat(race(both, shop -> shop.refunds.refund(till, id, TillRefunds.Part.WHOLE, null)))
                    .containsOnly("accepted");
            settle.run();

            assertThat(cafe.balance()).isEqualTo(470);
            assertThat(cafe.totals()).isEqualTo(new DayTotals(2, 0, 150, 5, 2, 120, 5));
            other.cards.replaceAll(cafe.hanako.wallet(), "local");
            assertRefused("card-revoked", () -> cafe.charge("2", 1, 0));
            assertThat(other.cards.list(cafe.hanako.wallet()).getFirst().revokedAtMillis())
                    .isNull();
            assertRestoredOnSqlite(cafe, directory);

            SaleStore.Tally tally = new SaleStore.Tally(till, cafe.points.id(), cafe.soon, LimitKind.CHARGE);
            List<SaleStore.Use> oneCommit = Stream.of(11, 6, 5, 4)
                    .map(units -> new SaleStore.Use(tally, units, 10))
                    .toList();
            assertThat(cafe.shop.store.useAll(oneCommit)).containsExactly(false, true, false, true);
        }
    }

    private static void assertRestoredOnSqlite(Cafe cafe, Path directory) throws IOException {
        String recovery = cafe.shop
                .recoveries
                .start(cafe.points, cafe.hanako.key(), Cafe.BAKERY, "local")
                .recovery()
                .id();
        try (ShopBench restored = cafe.replica(TestDatabase.sqlite(directory))) {
            restored.wallet.round();

            restored.wallet.restore(cafe.shop.wallet.backup(PASSPHRASE), PASSPHRASE);

            assertThat(restored.sales.find(cafe.till, "1")).isEqualTo(cafe.sale("1"));
            assertRefused("card-revoked", () -> restored.cards.presented(cafe.card, "local"));
            assertThat(restored.store.used(
                            new SaleStore.Tally(cafe.till, cafe.points.id(), cafe.today(), LimitKind.CHARGE)))
                    .isEqualTo(150);
            assertThat(restored.recoveries.find(recovery).orElseThrow().state()).isEqualTo("freezing");
        }
    }

    private static List<String> race(List<ShopBench> replicas, Consumer<ShopBench> request) {
        return replicas.stream()
                .gather(Gatherers.mapConcurrent(2, shop -> answerOf(shop, request)))
                .toList();
    }

    /** Repeats after {@code busy}, as a till does. A slow machine lets a lease expire, and recovery then needs a round. */
    private static String answerOf(ShopBench shop, Consumer<ShopBench> request) {
        Callable<String> attempt = () -> {
            String code = Cafe.codeOf(catchThrowable(() -> request.accept(shop)));
            if (code.equals("busy")) {
                shop.wallet.round();
            }
            return code;
        };
        return Patience.await().until(attempt, code -> !code.equals("busy"));
    }
}
