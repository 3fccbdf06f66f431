package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.Rensa;
import dev.rensa.client.TillDesk;
import dev.rensa.client.TillOrder;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The bakery in the data of release 0.4. Hanako has the sales 1 to 3 of POINT, of which the first is undone, and has
 * lost her card since. Taro has the sales 4 and 5 of YEN, of which the first is undone in part.
 */
final class ReleasedShop implements AutoCloseable {

    /** The keys of a backup cannot confirm its restore, so such a wallet has this one in its settings. */
    static final String OPERATOR_KEY = "the-key-of-the-operator-who-restores";

    static final ReleasedData DATA = new ReleasedData("0.4");
    static final Duration BOUND = Duration.ofMinutes(2);

    /** The clock of this network was moved ahead. */
    static final Map<String, String> NODE = Map.of("rensa.lab.enabled", "true");

    private final JsonNode expected;
    private final Rensa admin;
    private final Rensa till;

    ReleasedShop(LocalWallet wallet) throws IOException {
        this(DATA, wallet);
    }

    /** The data of later releases begins with the same sales. */
    ReleasedShop(ReleasedData data, LocalWallet wallet) throws IOException {
        expected = data.expected();
        admin = client(wallet, "adminKey");
        till = client(wallet, "tillKey");
    }

    /** The settings of a wallet that has its database in PostgreSQL, and its master secret in the extracted data. */
    static Map<String, String> walletOn(PostgresServer postgres, Path home) {
        Map<String, String> settings = new HashMap<>(postgres.settings("wallet"));
        settings.put(
                "rensa.wallet.master-secret-file",
                home.resolve("wallet/master.secret").toString());
        return settings;
    }

    private Rensa client(LocalWallet wallet, String key) {
        return Rensa.builder(wallet.url().toString())
                .apiKey(expected.path(key).asText())
                .retryTime(BOUND)
                .build();
    }

    Rensa admin() {
        return admin;
    }

    TillDesk till() {
        return till.till();
    }

    String walletId(String label) {
        return expected.path("wallets").path(label).asText();
    }

    long balance(String label, String asset) {
        return admin.wallets().get(walletId(label)).balance(asset).value().longValueExact();
    }

    void assertSalesRepeat() {
        long before = balance("hanako", "POINT");
        String card = expected.path("lostCard").asText();

        for (TillOrder order : List.of(
                till().sale("2", card).spend(Quantity.of(80, "POINT")),
                till().sale("3", card).earn(Quantity.of(7, "POINT")))) {
            try {
                assertThat(order.send()).matches(sale -> sale.isRepeated() && sale.isFinal());
            } catch (RefusalException e) {
                // The wallet has recognised the sale, and the release's data is from an earlier day.
                assertThat(e.reason()).isEqualTo(RefusalReason.ORDER_OF_EARLIER_DAY);
            }
        }
        assertThat(balance("hanako", "POINT")).isEqualTo(before);
    }

    /** Asks twice to undo each sale. */
    void assertSalesAreUndoneOnce() {
        long yen = balance("太郎", "YEN");

        for (String order : List.of("1", "2", "3", "4", "5")) {
            till().refund(order).sendAndWait(BOUND);
            till().refund(order).sendAndWait(BOUND);
            assertThat(till().find(order).orElseThrow().isUndone()).as(order).isTrue();
        }

        assertThat(balance("太郎", "YEN")).isEqualTo(yen + 700 - 7 + 50);
        assertThat(total("POINT", "refunded")).isEqualTo(80);
        assertThat(total("YEN", "refunded")).isEqualTo(750);
    }

    /** A sum of the till for today. */
    long total(String asset, String name) {
        return till().day(asset, null).json().object("totals").object(name).number("amount");
    }

    @Override
    public void close() {
        admin.close();
        till.close();
    }
}
