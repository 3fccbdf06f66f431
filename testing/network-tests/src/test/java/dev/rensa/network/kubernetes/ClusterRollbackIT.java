package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rollback to the first revision, which calls the network new and has no archive node. */
@Tag("cluster")
class ClusterRollbackIT {

    private static final String CLAIM = "pvc/data-rensa-node-1";

    @Test
    void shouldDeleteNoClaimAndBeginNoSecondLedger(@TempDir Path directory) {
        try (Namespace namespace = Namespace.create()) {
            Installation network = installFirstRevision(namespace, directory);
            network.install(
                    "--reuse-values", "--set=node.replicas=2,node.history.keepAll={1},node.history.allBlocksSize=11Gi");
            // A claim that the StatefulSet has created again lacks the policy too.
            namespace.kubectl("annotate", CLAIM, "helm.sh/resource-policy-");

            namespace.helm("rollback", "rensa", "1", "--wait");
            network.await("the archive node is gone", () -> network.readiness().size() == 1);
            network.deleteVolume(0);

            network.await(
                    "the validator waits or begins",
                    () -> height(network) > 0
                            || network.askNode(0, "/status")
                                    .at("/standstill/code")
                                    .asText()
                                    .equals("ledger-expected"));
            assertThat(height(network)).isZero();
            assertThat(namespace.field(CLAIM, ".spec.resources.requests.storage"))
                    .isEqualTo("11Gi");
            assertThat(namespace.field(CLAIM, ".metadata.deletionTimestamp")).isEmpty();
        }
    }

    @Test
    void shouldKeepThePermittedKeysAndTheTrustedBlock(@TempDir Path directory) {
        try (Namespace namespace = Namespace.create()) {
            Installation network = installFirstRevision(namespace, directory);
            String key = network.askNode(0, "/status").required("nodeKey").asText();
            namespace.helm(
                    "upgrade",
                    "rensa",
                    Installation.CHART.toString(),
                    "--reuse-values",
                    "--set=node.stopped=true,node.allowedKeys={" + key + "}",
                    "--set=node.config.rensa\\.trusted-block=1000000:" + "ab".repeat(32));
            network.await("the node has stopped", () -> network.readiness().isEmpty());

            namespace.helm("rollback", "rensa", "1");

            network.await("the node answers", () -> height(network) > 0);
            assertThat(network.askNode(0, "/members").required("restricted").asBoolean())
                    .isTrue();
            assertThat(new PodHttp(namespace, "rensa-node-0")
                            .get("127.0.0.1:9000", "/q/health/ready")
                            .body()
                            .findPath("trustedBlock")
                            .asText())
                    .contains("1000000");
            String[] reuse = {"upgrade", "rensa", Installation.CHART.toString(), "--reset-then-reuse-values"};
            assertThatThrownBy(() -> namespace.helm(reuse)).hasMessageContaining("node.allowedKeys={" + key + "}");
            namespace.kubectl("delete", "configmap", "rensa-facts");
            namespace.helm(reuse);
        }
    }

    @Test
    void shouldRepairAMistypedTrustedBlock(@TempDir Path directory) {
        try (Namespace namespace = Namespace.create()) {
            Installation network = installFirstRevision(namespace, directory);
            String chart = Installation.CHART.toString();
            String mistyped = "--set=node.config.rensa\\.trusted-block=mistyped";
            assertThatThrownBy(() -> namespace.helm(
                            "upgrade", "rensa", chart, "--reuse-values", mistyped, "--wait", "--timeout=30s"))
                    .hasMessageContaining("UPGRADE FAILED");

            namespace.helm("rollback", "rensa", "1", "--wait");

            network.await("the node answers", () -> height(network) > 0);
            namespace.helm("upgrade", "rensa", chart, "--reset-then-reuse-values");
        }
    }

    private static Installation installFirstRevision(Namespace namespace, Path directory) {
        Installation network = new Installation(namespace);
        GeneratedFiles files =
                GeneratedFiles.by(directory, "genesis", "--name=points", "--validators=1", "--heartbeat=2");
        files.applySecrets(namespace);
        network.install(files.values(), Installation.SHORT_LIVED, "--set=wallet.enabled=false,explorer.enabled=false");
        network.await("there are blocks", () -> height(network) > 0);
        return network;
    }

    private static long height(Installation network) {
        return network.askNode(0, "/status").path("height").asLong(-1);
    }
}
