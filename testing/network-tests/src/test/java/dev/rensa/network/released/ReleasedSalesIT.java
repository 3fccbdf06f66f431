package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shop of release 0.4 gives the same answers, and its sales can be repeated and undone. */
class ReleasedSalesIT {

    private static final ReleasedData RELEASED = ReleasedShop.DATA;

    @Test
    void shouldRepeatAndUndoTheSalesOfTheRelease(@TempDir Path home) throws IOException {
        try (LocalNetwork network = RELEASED.validators(home, ReleasedShop.NODE);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of());
                ReleasedShop shop = new ReleasedShop(wallet)) {
            network.start(network.nodes().size());
            wallet.start();
            explorer.start();
            wallet.awaitReady();
            explorer.awaitReady();

            shop.assertSalesRepeat();
            new ReleasedAnswers(RELEASED, network, wallet, explorer).assertKept();
            shop.assertSalesAreUndoneOnce();
        }
    }

    /** Later releases wrote the same shop again. */
    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5", "0.6", "0.7", "0.8"})
    void shouldVerifyItsReceipts(ReleasedData released) throws IOException {
        ReceiptVerifier verifier = ReceiptVerifier.of(released.text("genesis.json"));

        assertThat(verifier.verify(released.text("receipt-asset.json")).operations())
                .isNotEmpty();
        assertThat(verifier.verify(released.text("statement-proof.json")).statements())
                .hasSize(1);
    }
}
