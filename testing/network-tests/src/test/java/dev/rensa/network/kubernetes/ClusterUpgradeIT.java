package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The released chart and images, upgraded to this checkout while a client pays. These upgrades skip
 * releases, so the client repeats its request until the new wallet has an upgraded node.
 */
@Tag("cluster")
class ClusterUpgradeIT {

    private static final String WALLET = "app.kubernetes.io/component=wallet";

    /** The rollback restores no backup, as after {@code --atomic}. The rehearsal has the rollback with a backup. */
    @Test
    void shouldPayOnceThroughAnUpgradeAndAMistakenRollback() {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            String released = System.getProperty("cluster.released.tag");
            namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
            network.install(Path.of(System.getProperty("cluster.released.chart")), released, ClusterIT.VALUES);
            network.awaitAgreement(3);
            Shop shop = new Shop(namespace, network);

            assertThatThrownBy(() -> network.install(ClusterIT.VALUES)).hasMessageContaining("wallet.convertPayments");
            shop.payDuring(() -> network.install(ClusterIT.VALUES, Installation.CONVERT));

            assertThat(images(namespace)).hasSize(5).allMatch(image -> image.endsWith(Namespace.TAG));
            shop.assertEachPaidOnce(3);

            namespace.helm("rollback", "rensa");

            namespace.kubectl("rollout", "status", "statefulset/rensa-node", "--timeout=6m");
            network.await(
                    "all pods run the release",
                    () -> images(namespace).stream().allMatch(image -> image.endsWith(released)));
            network.awaitAgreement(3);
            network.awaitIndex();
            network.await(
                    "the released wallet has refused the database",
                    () -> namespace
                            .ofPods(WALLET, ".status.containerStatuses[0].lastState.terminated.reason")
                            .contains("Error"));

            network.install(ClusterIT.VALUES, Installation.CONVERT);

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
                    Path.of(System.getProperty("cluster.quorum.chart")),
                    System.getProperty("cluster.quorum.tag"),
                    ClusterIT.VALUES,
                    "--set=node.replicas=4,node.validators.existingSecret=" + files.validatorsSecret(),
                    "--set-file=genesis.document=" + directory.resolve("genesis.json"));
            network.awaitAgreement(4);
            Shop shop = new Shop(namespace, network);

            shop.payDuring(() -> network.install("--reset-then-reuse-values", Installation.CONVERT));

            assertThat(images(namespace)).hasSize(6).allMatch(image -> image.endsWith(Namespace.TAG));
            assertThat(rules(network, 0)).isEqualTo(1);

            shop.payDuring(() -> {
                network.install(
                        "--reset-then-reuse-values", "--set=node.validators.armRules=2,wallet.convertPayments=false");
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
