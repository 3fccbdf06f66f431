package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No container and no organisation has the key of another validator. */
@Tag("cluster")
class ClusterKeysIT {

    private static final String ONLY_NODES = "--set=wallet.enabled=false,explorer.enabled=false";
    private static final String WITH_FOLLOWER = "--set=node.replicas=3";

    /** Prints the variables of the container, and every file that Kubernetes has put there. */
    private static final String SHOW_SECRETS = """
        shopt -s globstar dotglob nullglob
        export -p
        for file in /etc/rensa/** /run/** /var/run/** /var/lib/rensa/*key*; do
            [ ! -f "$file" ] || cat "$file"
        done
        """;

    @TempDir
    Path directory;

    @Test
    void shouldShowEachContainerOnlyItsOwnKeys() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            GeneratedFiles files = twoValidators(namespace);

            network.install(files.values(), ONLY_NODES, WITH_FOLLOWER);

            awaitNewBlock(network, 3);
            assertThat(secretsOfPods(namespace, files))
                    .containsExactly(
                            List.of("node-0.admin-key", "node-0.key"),
                            List.of("node-1.admin-key", "node-1.key"),
                            List.of());
            String firstKey = "X-Rensa-Admin-Key: " + files.nodeSecrets().get("node-0.admin-key");
            String follower = network.askNode(2, "/status").required("nodeKey").asText();
            assertThat(IntStream.range(0, 3)
                            .mapToObj(node -> new PodHttp(namespace, "rensa-node-" + node)
                                    .put("127.0.0.1:8080", "/validators/" + follower, firstKey)
                                    .status()))
                    .as("the first validator's admin key makes only that validator vote")
                    .containsExactly(200, 403, 403);
        }
    }

    @Test
    void shouldLetOrganisationsInstallOneValidatorEach() throws IOException {
        try (Namespace bank = Namespace.create();
                Namespace shop = Namespace.create()) {
            GeneratedFiles ofBank = GeneratedFiles.by(directory.resolve("bank"), "validator-key");
            GeneratedFiles ofShop = GeneratedFiles.by(directory.resolve("shop"), "validator-key");
            GeneratedFiles.by(
                    directory,
                    "genesis",
                    "--name=points",
                    "--heartbeat=2",
                    "--validator-key=" + ofBank.read("public-key.txt"),
                    "--validator-key=" + ofShop.read("public-key.txt"));

            Installation first = installValidator(bank, ofBank, shop);
            Installation second = installValidator(shop, ofShop, bank);

            awaitNewBlock(first, 1);
            awaitNewBlock(second, 1);
            assertThat(first.askNode(0, "/blocks/1").required("hash"))
                    .isEqualTo(second.askNode(0, "/blocks/1").required("hash"));
        }
    }

    private Installation installValidator(Namespace own, GeneratedFiles files, Namespace other) {
        files.applySecrets(own);
        Installation installation = new Installation(own);
        installation.install(
                files.values(),
                ONLY_NODES,
                "--set-file=genesis.document=" + directory.resolve("genesis.json"),
                "--set=node.config.rensa\\.discovery\\.static=rensa-seed." + other.name() + ":7400",
                "--set=networkPolicy.outsidePeers[0].namespaceSelector.matchLabels.kubernetes\\.io/metadata\\.name="
                        + other.name());
        return installation;
    }

    private GeneratedFiles twoValidators(Namespace namespace) {
        GeneratedFiles files =
                GeneratedFiles.by(directory, "genesis", "--name=points", "--validators=2", "--heartbeat=2");
        files.applySecrets(namespace);
        return files;
    }

    /** A block needs both validators, so each has its key. */
    private static void awaitNewBlock(Installation network, int nodes) {
        long height = network.askNode(0, "/status").required("height").asLong();
        network.await(
                "each node has a new final block",
                () -> IntStream.range(0, nodes)
                        .allMatch(node ->
                                network.askNode(node, "/status").path("height").asLong() > height));
    }

    /** For each pod, the names of the secrets whose values its container can read. */
    private static List<List<String>> secretsOfPods(Namespace namespace, GeneratedFiles files) throws IOException {
        Map<String, String> secrets = files.nodeSecrets();
        return IntStream.range(0, 3)
                .mapToObj(node -> namespace.kubectl("exec", "rensa-node-" + node, "--", "bash", "-c", SHOW_SECRETS))
                .map(visible -> secrets.keySet().stream()
                        .filter(name -> visible.contains(secrets.get(name)))
                        .sorted()
                        .toList())
                .toList();
    }
}
