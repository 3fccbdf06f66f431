package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that a release has paid are recognised in its database, and also in its blocks alone. */
@Tag("long")
class ReleasedRequestsIT {

    @ParameterizedTest
    @CsvSource({
        "0.5, 82e8251b-2d17-41dd-892d-218667d45161, 8",
        "0.6, b2e5b218-d6ff-4d18-8cb3-64a472e87622, 7",
        "0.7, e336a3b2-faa2-483b-bd5e-a4aa6c8c46e5, 8",
        "0.8, 37aa4455-c569-4ef1-8419-5f098f21c3ef, 7"
    })
    void shouldPayNoRequestOfTheReleaseAgain(
            ReleasedData released, String depositKey, long depositHeight, @TempDir Path home)
            throws IOException, SQLException {
        try (LocalNetwork network = released.validators(home, ReleasedShop.NODE);
                LocalWallet wallet = new LocalWallet(
                        network, "wallet", Map.of(LocalWallet.ADMIN_KEY_SETTING, ReleasedShop.OPERATOR_KEY));
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of());
                ReleasedShop shop = new ReleasedShop(released, wallet)) {
            network.start(network.nodes().size());
            wallet.start();
            explorer.start();
            wallet.awaitReady();
            explorer.awaitReady();
            shop.assertSalesRepeat();
            new ReleasedAnswers(released, network, wallet, explorer).assertKept();

            wallet.kill();
            forgetPayments(home.resolve("wallet/wallet.db"));
            wallet.start();
            wallet.awaitReady();
            wallet.confirmRestore();

            shop.assertSalesRepeat();
            assertThatThrownBy(deposit(shop, depositKey, "1.6")::send)
                    .isInstanceOfSatisfying(
                            RefusalException.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(RefusalReason.IDEMPOTENCY_KEY_REUSED));
            assertThat(deposit(shop, depositKey, "1.5")
                            .sendAndWait(ReleasedShop.BOUND)
                            .json()
                            .number("height"))
                    .isEqualTo(depositHeight);
        }
    }

    private static PaymentOrder deposit(ReleasedShop shop, String key, String coins) {
        Rensa admin = shop.admin();
        String hanako = admin.wallets().get(shop.walletId("hanako")).address();
        return admin.wallets()
                .get(shop.walletId("cafe"))
                .pay(Coins.of(coins), hanako)
                .memo("入金")
                .idempotencyKey(key);
    }

    /** Wallets, cards and API keys stay. */
    private static void forgetPayments(Path database) throws SQLException {
        String tables = "sale_refund sale card_due till_day till_hour mined_refund refunded_sale payout_transfer payout"
                + " sent_term sent received_term received event_log";
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement()) {
            for (String table : tables.split(" ", -1)) {
                statement.execute("DELETE FROM " + table);
            }
            statement.execute("DELETE FROM followed_block WHERE height > 1");
        }
    }
}
