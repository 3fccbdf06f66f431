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
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wallet of release 0.4 and one of this version share the released shop on PostgreSQL. It needs a build of that
 * release, so only {@code ./rensa test upgrade} runs it.
 */
@Tag("cluster")
class MixedReplicasIT {

    private static final Duration BOUND = ReleasedShop.BOUND;

    private final Path checkout = Path.of(Objects.requireNonNull(
            System.getProperty("released.sales.checkout"), "run this test with ./rensa test upgrade"));

    @TempDir
    Path home;

    @Test
    void shouldRepeatAndUndoEachOthersSales() throws IOException {
        try (PostgresServer postgres = PostgresServer.durable();
                LocalNetwork network = ReleasedShop.DATA.validators(home, ReleasedShop.NODE)) {
            Map<String, String> shared = new HashMap<>(postgres.settings("wallet"));
            shared.put(
                    "rensa.wallet.master-secret-file",
                    home.resolve("wallet/master.secret").toString());
            try (LocalWallet released = new LocalWallet(network, "released", shared);
                    LocalWallet present = new LocalWallet(network, "present", shared);
                    ReleasedShop older = new ReleasedShop(released);
                    ReleasedShop newer = new ReleasedShop(present)) {
                runReleased("backup", new LocalWallet(network, "wallet", Map.of()));
                runReleased("restore", released);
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

    /** The release itself moves its data to PostgreSQL, so that the tables are its own. */
    private void runReleased(String action, LocalWallet wallet) throws IOException {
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
