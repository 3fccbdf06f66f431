package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example values and the kustomize base on a real cluster, with as few replicas as show their purpose. */
@Tag("cluster")
class ClusterExamplesIT {

    private static final String PAID = "Every node agrees that B was paid.";

    @TempDir
    Path directory;

    private Namespace namespace;
    private Installation network;

    @BeforeEach
    void createNamespace() {
        namespace = Namespace.create();
        network = new Installation(namespace);
    }

    @AfterEach
    void deleteNamespace() {
        if (namespace != null) {
            namespace.close();
        }
    }

    @Test
    void shouldRunOneNodeAlone() {
        network.install(example("minimal"));

        network.await(
                "the node mines",
                () -> network.askNode(0, "/status").path("height").asLong() > 0);
        assertThat(network.readiness()).containsExactly("True");
    }

    @Test
    void shouldRunTheKustomizeBase() {
        namespace.apply(namespace
                .kubectl("kustomize", Namespace.ROOT.resolve("k8s/base").toString())
                .replaceAll("(image: rensa/\\w+):.*", "$1:" + Namespace.TAG));

        network.awaitReadyPods(5);
        network.awaitAgreement(3);
        network.awaitIndex();
    }

    @Test
    void shouldRunTheManifestsOfQuarkusAndKeepTheirData() throws IOException {
        for (String service : List.of("node", "wallet", "explorer")) {
            namespace.apply(
                    Files.readString(Namespace.ROOT.resolve(service + "-service/target/kubernetes/kubernetes.yml"))
                            .replaceAll("image: \\S*(rensa/\\w+):.*", "image: $1:" + Namespace.TAG));
        }
        network.awaitAgreement(3);
        PodHttp wallet = new PodHttp(namespace, "deployment/rensa-wallet");
        network.await(
                "the wallet is ready",
                () -> wallet.get("127.0.0.1:9000", "/q/health/ready").status() == 200);
        JsonNode account = wallet.post("127.0.0.1:8090", "/wallets", Map.of("label", "kept"))
                .body();
        String key = nodeKey(0);

        network.deletePods("app.kubernetes.io/name");

        network.awaitAgreement(3);
        assertThat(nodeKey(0)).isEqualTo(key);
        Map<String, ?> coins = Map.of("address", account.required("address").asText(), "coins", "5");
        network.await(
                "the faucet pays",
                () -> wallet.post("127.0.0.1:8090", "/faucet", coins).status() == 202);
        String path = "/wallets/" + account.required("id").asText();
        assertThat(wallet.get("127.0.0.1:8090", path).body().path("address")).isEqualTo(account.required("address"));
        network.await(
                "the last node has the payment",
                () -> network.askNode(2, "/accounts/" + coins.get("address"))
                                .path("balance")
                                .asLong()
                        > 0);
        network.awaitIndex();
    }

    @Test
    void shouldSplitAndHealInTheLab() {
        createAdminKeys("rensa-admin", "rensa-explorer-admin");
        network.install(example("lab"), "--set=node.replicas=2,wallet.enabled=false");
        network.awaitAgreement(2);
        PodHttp explorer = new PodHttp(namespace, "deployment/rensa-explorer");
        String key = "X-Rensa-Admin-Key: " + Installation.KEY;
        Map<String, ?> split = Map.of("left", List.of(nodeKey(0)), "right", List.of(nodeKey(1)));

        network.await(
                "the explorer splits the network",
                () -> explorer.post("127.0.0.1:8070", "/api/lab/split", split, key)
                                .status()
                        == 200);
        network.await(
                "the first node is alone",
                () -> network.askNode(0, "/status").path("peers").asInt(-1) == 0);
        assertThat(explorer.post("127.0.0.1:8070", "/api/lab/heal", Map.of(), key)
                        .status())
                .isEqualTo(200);

        network.awaitAgreement(2);
    }

    @Test
    void shouldAdmitOnlyPermittedNodesOverTls() {
        prepareProduction();
        String certificate = directory.resolve("tls.crt").toString();
        String key = directory.resolve("tls.key").toString();
        Namespace.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=rensa",
                "-keyout",
                key,
                "-out",
                certificate);
        namespace.kubectl(
                "create",
                "secret",
                "generic",
                "rensa-peers-tls",
                "--from-file=" + certificate,
                "--from-file=" + key,
                "--from-file=ca.crt=" + certificate);
        // The example permits the public keys of the private keys 1 to 5. The third pod makes a key of its own.
        namespace.kubectl(
                "create",
                "secret",
                "generic",
                "keys",
                "--from-literal=node-0.key=%064x".formatted(1),
                "--from-literal=node-1.key=%064x".formatted(2));

        network.install(
                example("permissioned"),
                example("trial"),
                "--set=node.replicas=3,node.validators.existingSecret=keys,wallet.enabled=false,explorer.enabled=false");

        network.awaitAgreement(2);
        network.await(
                "the third node is refused",
                () -> network.askNode(0, "/peers").toString().contains("node-key-not-allowed"));
        assertThat(network.askNode(2, "/status").required("peers").asInt()).isZero();
    }

    @Test
    void shouldRunReplicasOnPostgresql() {
        prepareProduction();
        namespace.createSecret("rensa-wallet-database", "password", Installation.KEY);
        namespace.createSecret("rensa-explorer-database", "password", Installation.KEY);
        namespace.startPod("postgresql", "rensa/test-postgresql", """
            set -e
            export PGDATA=/tmp/data
            initdb --no-sync --username=postgres
            echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
            for name in rensa_wallet rensa_explorer; do
                echo "CREATE USER $name PASSWORD '%s'"
                echo "CREATE DATABASE $name OWNER $name"
            done | postgres --single postgres
            exec postgres -h '*' -k /tmp
            """.formatted(Installation.KEY));
        namespace.kubectl("expose", "pod", "postgresql", "--port=5432");

        network.install(
                example("production"),
                example("trial"),
                // Two miners start sooner than five validators.
                "--set=allowUnsafe.mining=true,node.admin.existingSecret=rensa-admin",
                "--set=node.validators.existingSecret=,node.validators.ownAdminKeys=false",
                "--set=backup.existingClaim=,wallet.backup.existingClaim=",
                "--set=node.replicas=2,wallet.replicas=2,httpRoute.enabled=false",
                "--set=node.persistence.storageClass=,node.persistence.size=1Gi",
                "--set=wallet.postgresql.url=jdbc:postgresql://postgresql/rensa_wallet",
                "--set=explorer.postgresql.url=jdbc:postgresql://postgresql/rensa_explorer");

        network.awaitAgreement(2);
        assertThat(network.helmTest()).contains(PAID);
        network.awaitIndex();
    }

    @Test
    void shouldRunTheQuorumNetworkOfTheGenesisCommand() throws IOException {
        GeneratedFiles.by(directory, "genesis", "--name=points", "--heartbeat=5")
                .applySecrets(namespace);
        namespace.kubectl("create", "configmap", "points-genesis", "--from-file=" + directory.resolve("genesis.json"));

        // The names of the Secrets contain the network's hash.
        String secrets = Files.readAllLines(directory.resolve("secrets.yaml")).stream()
                .filter(line -> line.startsWith("  name: ") && line.endsWith("-wallet"))
                .map(line -> line.replaceAll("^  name: |-wallet$", ""))
                .findFirst()
                .orElseThrow();
        Path values = Files.writeString(
                directory.resolve("example.yaml"),
                Files.readString(Installation.CHART.resolve("ci/quorum-values.yaml"))
                        .replace("existingSecret: points", "existingSecret: " + secrets));

        network.install("--values=" + values, example("trial"), "--set=backup.existingClaim=");
        network.awaitAgreement(5);

        assertThat(network.helmTest()).contains("Every node has the new final block.");
        assertThat(IntStream.range(0, 5)
                        .mapToObj(node ->
                                network.askNode(node, "/status").path("role").asText()))
                .containsExactly("validator", "validator", "validator", "validator", "follower");
        JsonNode before = network.askNode(0, "/status");

        namespace.kubectl("delete", "pvc", "data-rensa-node-1", "--wait=false");
        network.deletePods(Installation.NODES);
        network.awaitAgreement(5);

        assertThat(network.helmTest()).contains("Every node has the new final block.");
        assertThat(network.askNode(1, "/blocks/" + before.required("height")).toString())
                .contains(before.required("tip").asText());
        assertThat(network.askNode(0, "/validators").required("evidence")).isEmpty();
    }

    private void prepareProduction() {
        createAdminKeys("rensa-admin", "rensa-wallet-admin");
        namespace.createSecret("rensa-wallet", "master-secret", Installation.KEY);
        Genesis genesis =
                TestGenesis.of("company", 200_000, Block.MAX_TRANSACTION_BYTES / 8, List.of(new FundedAccount(0)));
        namespace.kubectl(
                "create",
                "configmap",
                "company-genesis",
                "--from-literal=genesis.json=" + GenesisDocument.of(genesis).toJson());
    }

    private void createAdminKeys(String... secrets) {
        for (String secret : secrets) {
            namespace.createSecret(secret, "admin-key", Installation.KEY);
        }
    }

    private String nodeKey(int ordinal) {
        return network.askNode(ordinal, "/status").required("nodeKey").asText();
    }

    private static String example(String name) {
        return "--values=" + Installation.CHART.resolve("ci/" + name + "-values.yaml");
    }
}
