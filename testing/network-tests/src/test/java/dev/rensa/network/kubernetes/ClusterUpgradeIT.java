package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart and the images of the last release, upgraded to this checkout while a client pays. */
@Tag("cluster")
class ClusterUpgradeIT {

    private static final String RELEASED_CHART = System.getProperty("cluster.released.chart");
    private static final String RELEASED_TAG = System.getProperty("cluster.released.tag");

    /** The rehearsal has the rollback. */
    @Test
    void shouldPayOnceThroughAnUpgradeOfMiners() {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
            network.install(Path.of(RELEASED_CHART), RELEASED_TAG, ClusterIT.VALUES);
            network.awaitAgreement(3);
            Shop shop = new Shop(namespace, network);

            shop.payDuring(() -> network.install(ClusterIT.VALUES));

            assertThat(images(namespace)).hasSize(5).allMatch(image -> image.endsWith(Namespace.TAG));
            shop.assertEachPaidOnce(3);
            network.awaitIndex();
        }
    }

    @Test
    void shouldPayOnceThroughAnUpgradeOfValidatorsAndTheirRules(@TempDir Path directory) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            GeneratedFiles files = GeneratedFiles.by(directory, "genesis", "--name=points", "--for-tests", "--rules=1");
            files.applySecrets(namespace);
            namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
            network.install(
                    Path.of(RELEASED_CHART),
                    RELEASED_TAG,
                    ClusterIT.VALUES,
                    "--set=node.replicas=4,node.validators.existingSecret=" + files.validatorsSecret(),
                    "--set-file=genesis.document=" + directory.resolve("genesis.json"));
            network.awaitAgreement(4);
            Shop shop = new Shop(namespace, network);

            shop.payDuring(() -> network.install("--reset-then-reuse-values"));

            assertThat(images(namespace)).hasSize(6).allMatch(image -> image.endsWith(Namespace.TAG));
            assertThat(rules(network, 0)).isEqualTo(1);

            shop.payDuring(() -> {
                network.install("--reset-then-reuse-values", "--set=node.validators.armRules=2");
                network.await(
                        "all nodes have rules 2",
                        () -> IntStream.range(0, 4).allMatch(node -> rules(network, node) == 2));
            });

            shop.assertEachPaidOnce(4);
            shop.assertPointsWork(4);
            network.awaitIndex();
        }
    }

    private static int rules(Installation network, int node) {
        return network.askNode(node, "/status").at("/ledger/rules").asInt();
    }

    private static List<String> images(Namespace namespace) {
        return namespace.ofPods(Installation.PODS, ".spec.containers[0].image");
    }
}
