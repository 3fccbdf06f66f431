package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.request.NewWallet;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wallet of this version takes over the shop of a released one on PostgreSQL. It needs builds of the releases, so only
 * {@code ./rensa test upgrade} runs it.
 */
@Tag("cluster")
class MixedReplicasIT {

    private static final Duration BOUND = ReleasedShop.BOUND;
    private static final long WELCOME = 10;

    @TempDir
    Path home;

    @Test
    void shouldRepeatAndUndoTheSalesOfAReplicaThatItShutsOut() throws IOException {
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
                // Release 0.4 has no call that enrols a customer.
                String card = welcome(older.admin().wallets().create(NewWallet.labelled("customer")), older);

                present.start();
                present.awaitReady();

                assertShutOut(released, checkout, ReleasedShop.DATA, card);
                newer.assertSalesRepeat();
                newer.assertSalesAreUndoneOnce(newer);
            }
        }
    }

    /** Follows "Return to 0.6" in docs/operate/upgrades.md. */
    @Test
    void shouldPayOnceThroughTheConversionAndARollbackFromTheBackup() throws IOException {
        Path checkout = checkout("released.before-last.checkout");
        ReleasedData data = new ReleasedData("0.6");
        try (PostgresServer converted = PostgresServer.durable();
                PostgresServer empty = PostgresServer.durable();
                LocalNetwork network = data.validators(home, ReleasedShop.NODE);
                LocalWallet released = new LocalWallet(network, "released", settingsFor(converted));
                LocalWallet present = new LocalWallet(network, "present", settingsFor(converted));
                LocalWallet restored = new LocalWallet(network, "restored", settingsFor(empty));
                ReleasedShop older = new ReleasedShop(data, released);
                ReleasedShop newer = new ReleasedShop(data, present);
                ReleasedShop returned = new ReleasedShop(data, restored)) {
            moveData(checkout, network, released);
            network.start(network.nodes().size());
            released.startFrom(checkout);
            released.awaitReady();
            String card = welcome("1001", older);
            runReleased(checkout, "backup", released);
            sell(older.till(), card, "before");

            present.start();
            present.awaitReady();

            assertShutOut(released, checkout, data, card);
            sell(newer.till(), card, "before", "refused", "after");
            assertThat(balance("1001", newer)).isEqualTo(WELCOME + 3);

            present.stop();
            runReleased(checkout, "restore", restored);
            restored.startFrom(checkout);
            restored.awaitReady();

            sell(returned.till(), card, "before", "refused", "after", "returned");
            assertThat(balance("1001", returned)).isEqualTo(WELCOME + 4);
        }
    }

    /** Two replicas of the last release sell. Each is replaced, successor first, as in the chart. */
    @Test
    void shouldFailNoSaleDuringARollingUpdate() throws IOException, InterruptedException {
        Path checkout = checkout("released.last.checkout");
        ReleasedData data = new ReleasedData("0.7");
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
                }
                tills.add(first);
                tills.add(second);
                List<String> customers = List.of("1001", "1002", "1003");
                customers.forEach(number -> tills.open(welcome(number, shop)));
                tills.awaitSales();

                replace(first, third, tills);
                replace(second, first, tills);

                int sales = tills.finish();
                assertThat(customers.stream()
                                .mapToLong(each -> balance(each, shop))
                                .sum())
                        .isEqualTo(WELCOME * customers.size() + sales);
            }
        }
    }

    /** Enrols a customer with some YEN, and returns the card. */
    private static String welcome(String number, ReleasedShop shop) {
        return welcome(shop.admin().wallets().createCustomer("customer " + number, number), shop);
    }

    private static String welcome(RensaWallet customer, ReleasedShop shop) {

        String card = shop.admin().cards().create(customer.id()).code().orElseThrow();
        shop.till().sale("welcome-" + customer.id(), card).earn(yen(WELCOME)).sendAndWait(BOUND);
        return card;
    }

    private static long balance(String number, ReleasedShop shop) {
        return shop.admin()
                .wallets()
                .find(number)
                .orElseThrow()
                .balance("YEN")
                .value()
                .longValueExact();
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

    /** The running wallet takes no sale, and cannot start again. */
    private static void assertShutOut(LocalWallet released, Path checkout, ReleasedData data, String card)
            throws IOException {
        try (Rensa client = Rensa.builder(released.url().toString())
                .apiKey(data.expected().path("tillKey").asText())
                .retryTime(Duration.ZERO)
                .build()) {
            assertThatThrownBy(() -> client.till()
                            .sale("refused", card)
                            .spend(yen(1))
                            .earn(yen(2))
                            .send())
                    .isInstanceOf(RensaException.class);
        }
        released.kill();
        released.startFrom(checkout);
        assertThat(released.awaitEnd(BOUND)).isNotZero();
    }

    /** Each order adds 1 YEN to the balance. */
    private static void sell(TillDesk till, String card, String... orders) {
        for (String order : orders) {
            till.sale(order, card).spend(yen(1)).earn(yen(2)).sendAndWait(BOUND);
        }
    }

    private static Quantity yen(long amount) {
        return Quantity.of(amount, "YEN");
    }
}
