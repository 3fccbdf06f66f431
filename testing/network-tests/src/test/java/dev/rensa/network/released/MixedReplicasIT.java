package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.view.ShopSale;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Wallets of a release and of this version share the released shop on PostgreSQL. It needs builds of the
 * releases, so only {@code ./rensa test upgrade} runs it.
 */
@Tag("cluster")
class MixedReplicasIT {

    private static final Duration BOUND = ReleasedShop.BOUND;

    @TempDir
    Path home;

    @Test
    void shouldRepeatAndUndoEachOthersSales() throws IOException {
        Path checkout = checkout("released.sales.checkout");
        try (PostgresServer postgres = PostgresServer.durable();
                LocalNetwork network = ReleasedShop.DATA.validators(home, ReleasedShop.NODE)) {
            Map<String, String> shared = settingsFor(postgres);
            try (LocalWallet released = new LocalWallet(network, "released", shared);
                    LocalWallet present = new LocalWallet(network, "present", shared);
                    ReleasedShop older = new ReleasedShop(released);
                    ReleasedShop newer = new ReleasedShop(present)) {
                moveData(checkout, network, released);
                network.start(network.nodes().size());
                released.startFrom(checkout);
                released.awaitReady();
                present.start();
                present.awaitReady();

                older.assertSalesRepeat();
                newer.assertSalesRepeat();
                newer.assertSalesAreUndoneOnce(older);
                assertSalesAreShared(older, newer);
            }
        }
    }

    /** Each replica of the last release is replaced, and then the first new one. A successor starts first, as in the chart. */
    @Test
    void shouldFailNoSaleDuringARollingUpdate() throws IOException, InterruptedException {
        Path checkout = checkout("released.last.checkout");
        ReleasedData data = new ReleasedData("41891b9b");
        try (PostgresServer postgres = PostgresServer.durable();
                LocalNetwork network = data.validators(home, ReleasedShop.NODE)) {
            Map<String, String> shared = settingsFor(postgres);
            try (LocalWallet first = new LocalWallet(network, "first", shared);
                    LocalWallet second = new LocalWallet(network, "second", shared);
                    LocalWallet third = new LocalWallet(network, "third", shared);
                    ReleasedShop shop = new ReleasedShop(data, first);
                    BalancedTills tills =
                            new BalancedTills(data.expected().path("tillKey").asText())) {
                network.start(network.nodes().size());
                moveData(checkout, network, first);
                for (LocalWallet replica : List.of(first, second)) {
                    replica.startFrom(checkout);
                    tills.add(replica);
                }
                List<RensaWallet> customers = Stream.of("1001", "1002", "1003")
                        .map(number -> keepSelling(number, shop, tills))
                        .toList();
                tills.awaitSales();

                replace(first, third, tills);
                replace(second, first, tills);
                replace(third, second, tills);

                int sales = tills.finish();
                assertThat(customers.stream()
                                .mapToLong(each -> each.balance("YEN").value().longValueExact())
                                .sum())
                        .isEqualTo(10L * customers.size() + sales);
            }
        }
    }

    private static RensaWallet keepSelling(String number, ReleasedShop shop, BalancedTills tills) {
        RensaWallet customer = shop.admin().wallets().createCustomer("customer " + number, number);
        String card = shop.admin().cards().create(customer.id()).code().orElseThrow();
        shop.till().sale("welcome-" + number, card).earn(yen(10)).sendAndWait(BOUND);
        tills.open(card);
        return customer;
    }

    private static void replace(LocalWallet old, LocalWallet successor, BalancedTills tills) {
        successor.start();
        tills.add(successor);
        tills.drain(old);
        old.close();
        tills.awaitSales();
    }

    private static Path checkout(String property) {
        return ReleasedCheckout.namedBy(property, "./rensa test upgrade");
    }

    private Map<String, String> settingsFor(PostgresServer postgres) {
        Map<String, String> shared = new HashMap<>(postgres.settings("wallet"));
        shared.put(
                "rensa.wallet.master-secret-file",
                home.resolve("wallet/master.secret").toString());
        return shared;
    }

    /** The release itself moves its data to PostgreSQL, so that the tables are its own. */
    private void moveData(Path checkout, LocalNetwork network, LocalWallet target) throws IOException {
        runReleased(checkout, "backup", new LocalWallet(network, "wallet", Map.of()));
        runReleased(checkout, "restore", target);
    }

    private void runReleased(Path checkout, String action, LocalWallet wallet) throws IOException {
        Path passphrase = Files.writeString(home.resolve("passphrase"), "a released backup");
        Path folder = Files.createDirectories(home.resolve("backups"));
        Path log = home.resolve(action + ".log");

        int status = wallet.commandFrom(
                        checkout, log, action, folder.toString(), "--passphrase-file", passphrase.toString())
                .awaitEnd(BOUND);

        assertThat(status).as(Files.readString(log)).isZero();
    }

    private static void assertSalesAreShared(ReleasedShop older, ReleasedShop newer) {
        RensaWallet customer = newer.admin().wallets().createCustomer("Aiko", "1001");
        String card = older.admin().cards().create(customer.id()).code().orElseThrow();
        older.till().sale("welcome", card).earn(yen(500)).sendAndWait(BOUND);

        sellAndUndo("of-the-release", card, older.till(), newer.till());
        sellAndUndo("of-this-version", card, newer.till(), older.till());

        assertThat(customer.balance("YEN")).isEqualTo(yen(500));
        for (ReleasedShop replica : List.of(older, newer)) {
            assertThat(Stream.of("spent", "earned", "refunded", "takenBack").map(sum -> replica.total("YEN", sum)))
                    .containsExactly(200L, 520L, 950L, 27L);
        }
    }

    private static void sellAndUndo(String order, String card, TillDesk seller, TillDesk other) {
        seller.sale(order, card).spend(yen(100)).earn(yen(10)).sendAndWait(BOUND);
        ShopSale again = other.sale(order, card).spend(yen(100)).earn(yen(10)).sendAndWait(BOUND);
        assertThat(again.isRepeated()).isTrue();

        other.refund(order).sendAndWait(BOUND);
        seller.refund(order).sendAndWait(BOUND);

        assertThat(seller.find(order).orElseThrow().refunds()).hasSize(1);
    }

    private static Quantity yen(long amount) {
        return Quantity.of(amount, "YEN");
    }
}
