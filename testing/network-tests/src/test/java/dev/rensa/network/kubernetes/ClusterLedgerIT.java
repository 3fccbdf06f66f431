package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.GenesisDocument.AddressAllocation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger comes into a cluster as the manual describes it: from a backup, or from another network. */
@Tag("cluster")
class ClusterLedgerIT {

    /** The shop gets its coins from the faucet. */
    private static final String WITH_FAUCET = "--set=production=false";

    /** The test starts each backup itself. */
    private static final String WITH_BACKUP = "--set=backup.existingClaim=backup,backup.schedule=0 0 29 2 *";

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private Namespace namespace;
    private Installation network;

    @BeforeEach
    void createNamespace() {
        namespace = Namespace.create();
        network = new Installation(namespace);
        namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
    }

    @AfterEach
    void deleteNamespace() {
        if (namespace != null) {
            namespace.close();
        }
    }

    @Test
    void shouldPayAgainAfterAllClaimsAreLost() {
        GeneratedFiles files = GeneratedFiles.by(directory, "genesis", "--name=points", "--for-tests");
        files.applySecrets(namespace);
        createBackupClaim();
        network.install(files.values(), ClusterIT.VALUES, WITH_FAUCET, WITH_BACKUP);
        Shop shop = new Shop(namespace, network);
        shop.payDuring(() -> network.backUp("under-load"));
        shop.assertEachPaidOnce(4);
        network.backUp("only-what-is-new");
        long saved = shop.received(0);
        shop.assertEachPaidOnce(4);
        assertThat(shop.received(0)).isGreaterThan(saved);
        network.runJobOfChart("verify");

        namespace.kubectl("delete", "statefulset,deployment,pvc", "--selector=app.kubernetes.io/instance=rensa");
        assertThat(namespace.kubectl("get", "pvc", "--output=name")).isEqualTo("persistentvolumeclaim/backup");
        network.install("--reset-then-reuse-values", network.restoreFirstNode());

        network.awaitAgreement(4);
        assertThat(IntStream.range(0, 4).mapToObj(shop::received)).containsOnly(saved);
        new Shop(namespace, network).assertEachPaidOnce(4);
        network.awaitIndex();
        assertThat(network.askNode(0, "/validators").required("evidence")).isEmpty();
        network.backUp("after-the-restore");
    }

    @Test
    void shouldRestoreToTheValueOfAnotherRestore() {
        GeneratedFiles files =
                GeneratedFiles.by(directory, "genesis", "--name=points", "--validators=1", "--heartbeat=2");
        files.applySecrets(namespace);
        createBackupClaim();
        network.install(
                files.values(),
                WITH_BACKUP,
                Installation.SHORT_LIVED,
                "--set=wallet.enabled=false,explorer.enabled=false");
        awaitHeightAbove(0);
        network.backUp("last");
        long lost = network.askNode(0, "/status").required("height").asLong();
        network.install("--reuse-values", "--set=node.stopped=true");
        namespace.kubectl("delete", "pvc", "data-rensa-node-0");
        String value = network.restoreFirstNode();
        namespace.kubectl("delete", "pvc", "data-rensa-node-0");

        network.install("--reuse-values", value);
        namespace.apply(namespace.field("configmap/rensa-backup", ".data.restore-agreed"));

        assertThat(Installation.trustedBlockIn(network.awaitJob("rensa-restore")))
                .isEqualTo(value);
        network.install("--reuse-values", "--set=node.stopped=false");
        awaitHeightAbove(lost);
    }

    @Test
    void shouldBringBackTheNodeThatKeepsAllBlocks() {
        String claim = "pvc/data-rensa-node-1";
        GeneratedFiles files =
                GeneratedFiles.by(directory, "genesis", "--name=points", "--validators=1", "--heartbeat=5");
        files.applySecrets(namespace);
        createBackupClaim();
        network.install(
                files.values(),
                WITH_BACKUP,
                "--set=wallet.enabled=false,explorer.enabled=false,backup.hold=true,node.replicas=2",
                "--set=node.history.window=30d,node.history.keepAll={1},node.history.allBlocksSize=11Gi");
        assertThat(sizeOf(claim)).isEqualTo("11Gi");
        String validator = namespace.field("pod/rensa-node-0", ".metadata.uid");
        awaitHeightAbove(1);

        network.deleteVolume(1);
        network.awaitAgreement(2);
        network.install("--reset-then-reuse-values", "--set=node.stoppedFrom=1");
        network.backUp("last");
        assertThat(network.askNode(0, "/history").path("backupHeight").asLong()).isPositive();
        network.runJobOfChart("verify");
        namespace.kubectl("delete", claim);
        network.runJobOfChart("import-1");
        String imported = namespace.field(claim, ".metadata.uid");
        network.install("--reset-then-reuse-values", "--set=node.stoppedFrom=0");

        network.awaitAgreement(2);
        assertThat(sizeOf(claim)).isEqualTo("11Gi");
        assertThat(namespace.field("pod/rensa-node-0", ".metadata.uid")).isEqualTo(validator);

        network.install("--reset-then-reuse-values", "--set=node.history.allBlocksSize=");
        assertThat(namespace.field(claim, ".metadata.uid")).isEqualTo(imported);
        assertThat(namespace.field(claim, ".metadata.deletionTimestamp")).isEmpty();
    }

    @Test
    void shouldRunACopyOfAMillionAccounts() throws IOException {
        HttpServer source = serveNetworkOfAMillion();
        GeneratedFiles files;
        try {
            String url = "http://127.0.0.1:" + source.getAddress().getPort();
            files = GeneratedFiles.by(
                    directory, "genesis", "--name=copy", "--validators=1", "--heartbeat=5", "--accounts-of=" + url);
        } finally {
            source.stop(0);
        }
        files.applySecrets(namespace);
        namespace.kubectl("create", "--filename=" + directory.resolve("genesis-parts.yaml"));

        network.install(files.values(), ClusterIT.VALUES, WITH_FAUCET);

        new Shop(namespace, network).assertEachPaidOnce(1);
        network.awaitIndex();
        AddressAllocation member = member(654_321);
        assertThat(network.askNode(0, "/accounts/" + member.address())
                        .required("balance")
                        .asLong())
                .isEqualTo(member.amount());
        assertThat(new PodHttp(namespace, "deployment/rensa-explorer")
                        .get("127.0.0.1:8070", "/api/address/" + member.address())
                        .body()
                        .required("balance")
                        .asLong())
                .isEqualTo(member.amount());
        assertThat(namespace.ofPods(Installation.PODS, ".status.containerStatuses[0].restartCount"))
                .containsOnly("0");
    }

    private void awaitHeightAbove(long height) {
        network.await(
                "there are blocks above " + height,
                () -> network.askNode(0, "/status").path("height").asLong() > height);
    }

    private void createBackupClaim() {
        namespace.apply("""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backup}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """);
    }

    private String sizeOf(String claim) {
        return namespace.field(claim, ".spec.resources.requests.storage");
    }

    /** What a node at block 0 answers. Its genesis has the faucet and 999,999 other accounts. */
    private static HttpServer serveNetworkOfAMillion() throws IOException {
        GenesisDocument development = GenesisDocument.of(DevelopmentGenesis.get());
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Iterator<AddressAllocation> accounts = Stream.concat(
                            Stream.of(development.allocations().getFirst()),
                            IntStream.range(1, Genesis.MAX_ALLOCATIONS).mapToObj(ClusterLedgerIT::member))
                    .iterator();
            ObjectNode genesis = JSON.<ObjectNode>valueToTree(development).putPOJO("allocations", accounts);
            exchange.sendResponseHeaders(200, 0);
            boolean asksForGenesis = exchange.getRequestURI().getPath().equals("/genesis");
            JSON.writeValue(exchange.getResponseBody(), asksForGenesis ? genesis : Map.of("height", 0));
        });
        server.start();
        return server;
    }

    private static AddressAllocation member(int number) {
        PublicKey key = PublicKey.of(
                Sha256.hash(ByteBuffer.allocate(Integer.BYTES).putInt(number).array()));
        return new AddressAllocation(new Address(DevelopmentGenesis.get().addressPrefix(), key).toString(), number);
    }
}
