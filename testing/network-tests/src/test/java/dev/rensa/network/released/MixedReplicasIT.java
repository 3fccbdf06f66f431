package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wallet of this version takes over the shop of a released one on PostgreSQL. It needs a build of that release, so only
 * {@code ./rensa test upgrade} runs it.
 */
@Tag("cluster")
class MixedReplicasIT {

    private static final Duration BOUND = ReleasedShop.BOUND;
    private static final long WELCOME = 10;

    @TempDir
    Path home;

    /** Two replicas of the last release sell. Each is replaced, successor first, as in the chart. */
    @Test
    void shouldFailNoSaleDuringARollingUpdate() throws IOException, InterruptedException, SQLException {
        Path checkout = ReleasedCheckout.folder();
        ReleasedData data = ReleasedData.LAST;
        try (PostgresServer postgres = data.postgres("wallet");
                LocalNetwork network = data.validators(home, ReleasedShop.NODE)) {
            Map<String, String> shared = ReleasedShop.walletOn(postgres, home);
            try (LocalWallet first = new LocalWallet(network, "first", shared);
                    LocalWallet second = new LocalWallet(network, "second", shared);
                    LocalWallet third = new LocalWallet(network, "third", shared);
                    ReleasedShop shop = new ReleasedShop(data, first);
                    BalancedTills tills =
                            new BalancedTills(data.expected().path("tillKey").asText())) {
                network.start(network.nodes().size());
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
        RensaWallet customer = shop.admin().wallets().createCustomer("customer " + number, number);
        String card = shop.admin().cards().create(customer.id()).code().orElseThrow();
        shop.till()
                .sale("welcome-" + customer.id(), card)
                .earn(Quantity.of(WELCOME, "YEN"))
                .sendAndWait(BOUND);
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
}
