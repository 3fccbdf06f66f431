package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.amount.Quantity;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wallet and explorer open the PostgreSQL databases of a released shop, give the same answers, and go on. */
class ReleasedPostgresIT {

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.6", "0.8"})
    void shouldKeepTheShopAndSellAgain(ReleasedData released, @TempDir Path home) throws IOException, SQLException {
        try (PostgresServer ofWallet = released.postgres("wallet");
                PostgresServer ofExplorer = released.postgres("explorer");
                LocalNetwork network = released.validators(home, ReleasedShop.NODE);
                LocalWallet wallet = new LocalWallet(network, "new-wallet", ReleasedShop.walletOn(ofWallet, home));
                LocalExplorer explorer = new LocalExplorer(network, "new-explorer", ofExplorer.settings("explorer"));
                ReleasedShop shop = new ReleasedShop(released, wallet)) {
            network.start(network.nodes().size());
            wallet.start();
            explorer.start();
            wallet.awaitReady();
            explorer.awaitReady();

            shop.assertSalesRepeat();
            new ReleasedAnswers(released, network, wallet, explorer).assertKept();

            long yen = shop.balance("太郎", "YEN");
            for (int repetition = 0; repetition < 2; repetition++) {
                shop.till().refund("5").sendAndWait(ReleasedShop.BOUND);
            }
            assertThat(shop.balance("太郎", "YEN")).isEqualTo(yen + 50);

            String card = released.expected().path("card").asText();
            Quantity points = shop.till().balance(card, "POINT").quantity();
            Quantity earned = Quantity.of(5, "POINT");
            shop.till().sale("after-the-upgrade", card).earn(earned).sendAndWait(ReleasedShop.BOUND);
            assertThat(shop.till().balance(card, "POINT").quantity()).isEqualTo(points.plus(earned));
        }
    }
}
