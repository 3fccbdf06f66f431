package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.Installation.POWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One installation on a real cluster under the faults that only a cluster shows. Every payment must arrive once. */
@Tag("cluster")
class ClusterIT {

    static final String VALUES =
            "--set=wallet.admin.existingSecret=wallet-admin,networkPolicy.walletClients[0].podSelector.matchLabels.role=shop";

    private static Namespace namespace;
    private static Installation network;
    private static Shop shop;

    @BeforeAll
    static void install() {
        namespace = Namespace.create();
        network = new Installation(namespace);
        namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
        network.install(VALUES);
        network.awaitAgreement(3);
        shop = new Shop(namespace, network);
        shop.assertEachPaidOnce(3);
    }

    @AfterEach
    void checkTheLedger() {
        network.awaitReadyPods(5);
        network.awaitAgreement(3);
        shop.assertEachPaidOnce(3);
        network.awaitIndex();
    }

    @AfterAll
    static void uninstall() {
        if (namespace != null) {
            namespace.close();
        }
    }

    @Test
    void shouldPassHelmTestAndAdmitOnlyNamedClients() {
        assertThat(network.helmTest()).contains("Every node agrees that B was paid.");

        namespace.startPod("stranger", "rensa/wallet", "sleep infinity");
        PodHttp stranger = new PodHttp(namespace, "stranger");
        assertThat(new PodHttp(namespace, "deployment/rensa-wallet")
                        .get("rensa-node:8080", "/status")
                        .status())
                .isEqualTo(200);
        assertThat(List.of("rensa-node:8080", "rensa-wallet:8090", "rensa-explorer:8070"))
                .allSatisfy(service ->
                        assertThat(stranger.get(service, "/").status()).isZero());
    }

    @Test
    void shouldKeepItsIdentityWhenAllPodsAreDeleted() {
        JsonNode key = network.askNode(0, "/status").required("nodeKey");
        shop.pay();

        deleteAllPods();

        assertThat(network.askNode(0, "/status").required("nodeKey")).isEqualTo(key);
    }

    /** A DNS cache has this effect for half a minute after pods get new addresses. */
    @Test
    void shouldStartWhileDnsListsNoPod() {
        selectPeers("none");
        try {
            deleteAllPods();
            shop.assertEachPaidOnce(3);
            network.awaitIndex();
            String seed = namespace.kubectl("get", "service", "rensa-seed", "--output=jsonpath={.spec.clusterIP}");
            assertThat(network.askNode(0, "/peers").findValuesAsText("address"))
                    .as("the first node does not dial itself")
                    .isNotEmpty()
                    .noneMatch(address -> address.startsWith(seed + ":"));
        } finally {
            selectPeers("node");
        }
        PodHttp wallet = new PodHttp(namespace, "deployment/rensa-wallet");
        network.await(
                "the wallet has found all nodes",
                () -> wallet.get("127.0.0.1:9000", "/q/health/ready")
                                .body()
                                .findPath("usable")
                                .asInt()
                        == 3);
    }

    @Test
    void shouldDownloadTheChainAfterAVolumeIsLost() {
        JsonNode key = network.askNode(1, "/status").required("nodeKey");

        network.deleteVolume(1);
        network.awaitAgreement(3);

        assertThat(network.askNode(1, "/status").required("nodeKey")).isNotEqualTo(key);
    }

    @Test
    void shouldScaleWithoutRestartingAPod() {
        List<String> before = namespace.ofPods(Installation.PODS, ".metadata.uid");

        network.install(VALUES, "--set=node.replicas=5");
        shop.assertEachPaidOnce(5);
        network.install(VALUES);
        network.awaitReadyPods(5);

        assertThat(namespace.ofPods(Installation.PODS, ".metadata.uid")).isEqualTo(before);
    }

    @Test
    void shouldStayReadyAndPayWhileDnsIsSilent() {
        // Only the first egress rule stays, which leads to the nodes. The cluster then drops all DNS queries.
        for (String policy : List.of("rensa-node", "rensa-wallet", "rensa-explorer")) {
            String first = namespace.kubectl("get", "networkpolicy", policy, "--output=jsonpath={.spec.egress[0]}");
            namespace.kubectl(
                    "patch",
                    "networkpolicy",
                    policy,
                    "--type=merge",
                    "--patch={\"spec\":{\"egress\":[" + first + "]}}");
        }
        try {
            PodHttp wallet = new PodHttp(namespace, "deployment/rensa-wallet");
            network.await(
                    "names do not resolve",
                    () -> wallet.get("rensa-node:8080", "/status").status() == 0);

            Instant end = Instant.now().plus(network.readinessPatience()).plusSeconds(10);
            while (Instant.now().isBefore(end)) {
                shop.assertEachPaidOnce(3);
                assertThat(network.readiness()).hasSize(5).containsOnly("True");
            }
        } finally {
            namespace.kubectl("delete", "networkpolicy", "--all");
            network.install(VALUES);
        }
    }

    @Test
    void shouldKeepLedgerAndWalletsOverAReinstallation() {
        namespace.helm("uninstall", "rensa", "--wait");
        network.awaitReadyPods(0);
        assertThat(namespace.kubectl("get", "pvc", "--output=name"))
                .contains("data-rensa-node-0", "rensa-wallet")
                .doesNotContain("rensa-explorer");

        network.install(VALUES);
    }

    @Test
    void shouldPayOnceThroughADrain() {
        assumeTrue(!POWER.isEmpty(), "Draining a machine needs a disposable cluster: set RENSA_CLUSTER_POWER.");
        // Volumes may be bound to their machine, so the disruption budget permits only a machine with one node.
        List<String> machines = namespace.ofPods(Installation.NODES, ".spec.nodeName");
        Optional<String> machine = machines.stream()
                .filter(it -> Collections.frequency(machines, it) == 1)
                .findFirst();
        assumeTrue(machine.isPresent(), "Draining needs a second machine.");
        List<String> before = namespace.ofPods(Installation.NODES, ".metadata.uid");

        shop.payDuring(() -> {
            try {
                namespace.kubectl(
                        "drain",
                        machine.get(),
                        "--pod-selector=" + Installation.PODS,
                        "--delete-emptydir-data",
                        "--timeout=3m");
            } finally {
                namespace.kubectl("uncordon", machine.get());
            }
            network.awaitReadyPods(5);
        });

        assertThat(namespace.ofPods(Installation.NODES, ".metadata.uid"))
                .filteredOn(before::contains)
                .hasSize(2);
    }

    @Test
    void shouldGoOnWhenTheMachineWithTheClusterDnsLosesPower() {
        assumeTrue(!POWER.isEmpty(), "Cutting the power of a machine needs RENSA_CLUSTER_POWER.");
        String machine = namespace.kubectl(
                "get",
                "pods",
                "--namespace=kube-system",
                "--selector=k8s-app=kube-dns",
                "--output=jsonpath={.items[0].spec.nodeName}");
        List<String> machines = namespace.ofPods(Installation.NODES, ".spec.nodeName");
        OptionalInt survivor = IntStream.range(0, 3)
                .filter(node -> !machines.get(node).equals(machine))
                .findFirst();
        assumeTrue(survivor.isPresent(), "Cutting the power needs a second machine.");
        shop.pay();

        Namespace.run(POWER, "off", machine);
        try {
            PodHttp node = new PodHttp(namespace, "rensa-node-" + survivor.getAsInt());
            long height = network.askNode(survivor.getAsInt(), "/status")
                    .required("height")
                    .asLong();
            network.await("the surviving node has noticed the loss and has a new block", () -> {
                assertThat(node.get("127.0.0.1:9000", "/q/health/ready").status())
                        .isEqualTo(200);
                JsonNode status = network.askNode(survivor.getAsInt(), "/status");
                return status.required("peers").asInt() < 2
                        && status.required("height").asLong() > height;
            });
        } finally {
            Namespace.run(POWER, "on", machine);
        }
    }

    private static void deleteAllPods() {
        network.deletePods(Installation.PODS);
        network.awaitReadyPods(5);
        network.awaitAgreement(3);
        assertThat(namespace.ofPods(Installation.PODS, ".status.containerStatuses[0].restartCount"))
                .containsOnly("0");
    }

    private static void selectPeers(String component) {
        namespace.kubectl(
                "patch",
                "service",
                "rensa-peers",
                "--patch={\"spec\":{\"selector\":{\"app.kubernetes.io/component\":\"" + component + "\"}}}");
    }
}
