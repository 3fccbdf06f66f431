package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.amount.Quantity;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.genesis.GenesisDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shop of a release has lost all but its backups and the validators' keys, and this version restores it. */
@Tag("long")
class ReleasedBackupsIT {

    private static final int VALIDATORS = 4;
    private static final String PASSPHRASE = "a released backup";
    private static final String TRUSTED_BLOCK = "rensa.trusted-block";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"0.5", "0.6", "0.7", "0.8"})
    void shouldRestoreLedgerAndWalletAndGoOn(ReleasedData released) throws IOException {
        released.extract("chain-backup.tar.xz", home);
        String backup = home.resolve("chain-backup").toString();
        long height = released.expected().path("height").asLong();
        try (LocalNetwork network = emptyValidators(released)) {
            LocalNode first = network.nodes().getFirst();
            assertThat(run(first, "verify", backup)).contains("The backup is valid", "ends with block " + height + " ");

            String trusted = run(first, "restore", backup)
                    .split(TRUSTED_BLOCK + "=", -1)[1]
                    .strip();
            network.nodes().forEach(node -> node.set(TRUSTED_BLOCK, trusted));
            network.start(VALIDATORS);
            restoreTheWalletAndSell(released, network, trusted);

            network.awaitAgreement();
            assertThat(run(first, "backup", backup, "--from", first.url().toString()))
                    .contains("Added ")
                    .doesNotContain("Added 0 ");
            assertThat(run(first, "verify", backup)).contains("The backup is valid");
        }
    }

    private LocalNetwork emptyValidators(ReleasedData released) throws IOException {
        Path lost = home.resolve("lost");
        released.extract(lost);
        for (int i = 0; i < VALIDATORS; i++) {
            Path data = Files.createDirectory(home.resolve("node-" + i));
            Files.copy(lost.resolve("node-" + (i + 1)).resolve("node.key"), data.resolve("node.key"));
        }
        return new LocalNetwork(
                home, VALIDATORS, GenesisDocument.parse(released.text("genesis.json")), ReleasedShop.NODE);
    }

    private static void restoreTheWalletAndSell(ReleasedData released, LocalNetwork network, String trusted)
            throws IOException {
        try (LocalWallet wallet = new LocalWallet(
                        network,
                        "wallet",
                        Map.of(
                                "rensa.wallet.trusted-block",
                                trusted,
                                LocalWallet.ADMIN_KEY_SETTING,
                                ReleasedShop.OPERATOR_KEY));
                LocalExplorer explorer =
                        new LocalExplorer(network, "explorer", Map.of("rensa.explorer.trusted-block", trusted));
                ReleasedShop shop = new ReleasedShop(released, wallet)) {
            wallet.start();
            explorer.start();
            wallet.awaitReady();
            explorer.awaitReady();

            new WalletContent(wallet.url(), ReleasedShop.OPERATOR_KEY)
                    .restore(released.bytes("wallet.backup"), PASSPHRASE);
            wallet.confirmRestore();

            shop.assertSalesRepeat();
            Await.until(
                    "the wallet has recovered, and the explorer has the restored blocks",
                    ReleasedShop.BOUND,
                    () -> shop.admin().status().json().toString(),
                    () -> !shop.admin().status().json().has("recovery")
                            && explorer.client()
                                    .get("/api/index")
                                    .path("state")
                                    .asText()
                                    .equals("current"));
            new ReleasedAnswers(released, network, wallet, explorer).assertKept();

            String card = released.expected().path("card").asText();
            assertThat(shop.till()
                            .sale("after-the-restore", card)
                            .earn(Quantity.of(5, "POINT"))
                            .sendAndWait(ReleasedShop.BOUND)
                            .isFinal())
                    .isTrue();
        }
    }

    private String run(LocalNode node, String... arguments) throws IOException {
        Path output = Files.createTempFile(home, arguments[0], ".log");
        int status = node.command(output, arguments).awaitEnd(ReleasedShop.BOUND);
        String text = Files.readString(output);
        assertThat(status).as(text).isZero();
        return text;
    }
}
