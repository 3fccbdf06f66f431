package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.view.PaymentState;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The present version opens what released versions wrote, finds everything there, and goes on with it. */
class ReleasedDataIT {

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final Map<String, String> NODE = Map.of("rensa.mining.mode", "manual");
    private static final String PASSPHRASE = "a released backup";
    private static final long PAID = 100_000_000;

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = "0.1")
    void shouldGoOnWithTheDataDirectories(ReleasedData released) throws IOException {
        extractSingleNode(released);
        JsonNode expected = released.expected();
        try (LocalNetwork network = new LocalNetwork(home, 1, DevelopmentGenesis.get(), NODE);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of())) {
            start(network, wallet);
            explorer.start();
            explorer.awaitReady();

            assertClock(network.nodes().getFirst());
            assertNode(network.nodes().getFirst(), expected.path("node"));
            assertWallet(wallet, expected);
            awaitIndex(explorer, expected.at("/explorer/height").asLong());

            pay(network.nodes().getFirst(), wallet, expected.path("wallets"));
            awaitIndex(explorer, expected.at("/explorer/height").asLong() + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "0.6")
    void shouldNeitherConvertTheDatabaseForABackupNorRestoreAnAmbiguousFolder(ReleasedData released)
            throws IOException {
        released.extract(home);
        byte[] database = Files.readAllBytes(home.resolve("wallet/wallet.db"));
        String passphrase =
                Files.writeString(home.resolve("passphrase"), PASSPHRASE).toString();
        Path folder = Files.createDirectory(home.resolve("backups"));
        for (String name : List.of("wallet-20270101T000000.000Z.backup", "download.backup")) {
            Files.write(folder.resolve(name), released.bytes("wallet.backup"));
        }
        Path log = home.resolve("command.log");
        try (LocalNetwork network = new LocalNetwork(home, 1, DevelopmentGenesis.get(), NODE);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of())) {
            assertThat(wallet.command(log, "backup", folder.toString(), "--passphrase-file", passphrase)
                            .awaitEnd(BOUND))
                    .isEqualTo(1);
            assertThat(log).content().contains("converts the database for good", "copy the folder");

            assertThat(wallet.command(log, "restore", folder.toString(), "--passphrase-file", passphrase)
                            .awaitEnd(BOUND))
                    .isEqualTo(2);
            assertThat(log).content().contains("Nothing was restored", "download.backup");
        }
        assertThat(home.resolve("wallet/wallet.db")).hasBinaryContent(database);
    }

    @ParameterizedTest
    @ValueSource(strings = "0.1")
    void shouldRestoreTheWalletBackup(ReleasedData released) throws IOException {
        extractSingleNode(released);
        JsonNode expected = released.expected();
        try (LocalNetwork network = new LocalNetwork(home, 1, DevelopmentGenesis.get(), NODE);
                LocalWallet wallet = new LocalWallet(network, "restored", Map.of())) {
            start(network, wallet);

            new WalletContent(wallet.url()).restore(released.bytes("wallet.backup"), PASSPHRASE);

            assertWallet(wallet, expected);
            wallet.confirmRestore();
            pay(network.nodes().getFirst(), wallet, expected.path("wallets"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "0.1")
    void shouldExportAndImportTheSameChain(ReleasedData released) throws IOException {
        released.extract(home);
        Path chain = Files.write(home.resolve("released.rensa"), released.bytes("chain.rensa"));
        Path exported = home.resolve("exported.rensa");

        assertSucceeds("node", "verify", "node-1", "--signatures");
        assertSucceeds("node", "export", "node-1", exported.toString());
        assertThat(exported).hasSameBinaryContentAs(chain);

        assertSucceeds("node", "import", "node-2", chain.toString());
        assertSucceeds("node", "verify", "node-2");
        assertSucceeds(
                "node", "export", "node-2", home.resolve("imported.rensa").toString());
        assertThat(home.resolve("imported.rensa")).hasSameBinaryContentAs(chain);
    }

    @ParameterizedTest
    @ValueSource(strings = "0.2")
    void shouldGoOnWithAQuorumNetworkAndSwitchItsRules(ReleasedData released) throws IOException {
        JsonNode expected = released.expected();
        try (LocalNetwork network = released.validators(home);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of())) {
            network.start(network.nodes().size());
            LocalNode first = network.nodes().getFirst();
            assertValidator(first, expected.path("node"));
            assertBackup(network, released);

            wallet.start();
            explorer.start();
            wallet.awaitReady();
            explorer.awaitReady();
            assertWallet(wallet, expected);

            try (UpgradeStory story = new UpgradeStory(released, network, wallet)) {
                story.switchTheRules();
            }
            awaitIndex(explorer, first.client().status().height());
            assertThat(first.client().validators().evidence()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"0.2, receipt-epoch-0.json", "0.2, receipt-epoch-1.json"})
    void shouldVerifyAReceipt(ReleasedData released, String file) throws IOException {
        Path receipt = Files.write(home.resolve(file), released.bytes(file));
        Path genesis = Files.write(home.resolve("genesis.json"), released.bytes("genesis.json"));

        assertSucceeds("verify", receipt.toString(), "--genesis", genesis.toString());
    }

    /** The node's address book names absent peers, for which it would wait 20 s. The quorum network keeps its books. */
    private void extractSingleNode(ReleasedData released) throws IOException {
        released.extract(home);
        Files.move(home.resolve("node-1"), home.resolve("node-0"));
        Files.delete(home.resolve("node-0/peers"));
    }

    /** The chain has grown by heartbeats, so the released tip is looked up by its height. */
    private static void assertValidator(LocalNode node, JsonNode expected) {
        StatusView status = node.client().status();
        assertThat(status.nodeKey()).isEqualTo(expected.path("nodeKey").asText());
        assertThat(status.networkHash()).isEqualTo(expected.path("networkHash").asText());
        assertThat(node.client().hashAt(expected.path("height").asLong()))
                .contains(expected.path("tip").asText());
        assertThat(node.client().validators().epoch())
                .isEqualTo(expected.path("epoch").asLong());
        assertThat(node.client().validators().validators())
                .map(ValidatorsView.ValidatorView::nodeKey)
                .containsExactlyInAnyOrderElementsOf(expected.path("validators")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList());
    }

    private static void assertBackup(LocalNetwork network, ReleasedData released) throws IOException {
        try (LocalWallet restored = new LocalWallet(network, "restored", Map.of())) {
            restored.start();
            restored.awaitReady();

            new WalletContent(restored.url()).restore(released.bytes("wallet.backup"), PASSPHRASE);

            assertWallet(restored, released.expected());
        }
    }

    private void assertSucceeds(String... command) {
        RensaScript.Outcome outcome = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home)
                .run(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private static void start(LocalNetwork network, LocalWallet wallet) {
        wallet.start();
        network.start(1);
        wallet.awaitReady();
    }

    /** {@code ./rensa test aged} would prove nothing if the services had the real time. Files keep the real time. */
    private void assertClock(LocalNode node) throws IOException {
        Instant real =
                Files.getLastModifiedTime(Files.createTempFile(home, "now", "")).toInstant();
        assertThat(Instant.ofEpochMilli(node.client().status().timeMillis()))
                .isCloseTo(real.plus(Duration.ofDays(Long.getLong("clock.daysAhead", 0))), within(1, ChronoUnit.DAYS));
    }

    private static void assertNode(LocalNode node, JsonNode expected) {
        StatusView status = node.client().status();
        assertThat(status.nodeKey()).isEqualTo(expected.path("nodeKey").asText());
        assertThat(status.networkHash()).isEqualTo(expected.path("networkHash").asText());
        assertThat(status.height()).isEqualTo(expected.path("height").asLong());
        assertThat(status.tip()).isEqualTo(expected.path("tip").asText());
        assertThat(status.work()).isEqualTo(expected.path("work").asText());
    }

    private static void assertWallet(LocalWallet wallet, JsonNode expected) {
        WalletContent content = new WalletContent(wallet.url());
        assertThat(content.wallets().toPrettyString())
                .isEqualTo(expected.path("wallets").toPrettyString());
        assertThat(content.contacts()).isEqualTo(expected.path("contacts"));
    }

    private static void awaitIndex(LocalExplorer explorer, long height) {
        Await.until(
                "the explorer's index has reached block " + height,
                BOUND,
                () -> explorer.client().get("/api/index").toString(),
                () -> explorer.client().get("/api/index").path("height").asLong() >= height);
    }

    /** The fourth wallet pays the first one. */
    private static void pay(LocalNode node, LocalWallet wallet, JsonNode wallets) {
        RensaWallet payer = account(wallet, wallets.get(3));
        RensaWallet recipient = account(wallet, wallets.get(0));
        long before = node.client().account(recipient.address()).balance();

        String transfer = payer.pay(Coins.ofMon(PAID), recipient.address())
                .fee(Coins.ofMon(10_000))
                .idempotencyKey("after-the-upgrade")
                .send()
                .id();
        Await.until(
                "the payment waits in the mempool",
                BOUND,
                () -> wallet.client().payments().get(transfer).toString(),
                () -> node.client().mempool().pending() == 1);
        node.client().mine(1);

        assertThat(node.client().account(recipient.address()).balance()).isEqualTo(before + PAID);
        Await.until(
                "the wallet sees its payment mined",
                BOUND,
                () -> wallet.client().payments().get(transfer).toString(),
                () -> wallet.client().payments().get(transfer).state() == PaymentState.MINED);
    }

    private static RensaWallet account(LocalWallet service, JsonNode wallet) {
        return service.client().wallets().get(wallet.path("id").asText());
    }
}
