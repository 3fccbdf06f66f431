package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.ProductionRelease.FOLLOWER;
import static dev.rensa.network.kubernetes.ProductionRelease.NAMESPACE;
import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;
import static dev.rensa.network.kubernetes.ProductionRelease.VALIDATORS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;

/** The steps that need validators with a window of history. */
final class PruningNodes {

    static final int RULES = 5;

    private PruningNodes() {}

    /** Arms each validator with its own key, which restarts no pod. */
    static void switchRules(GeneratedFiles files) throws IOException {
        assertThat(rules(0)).as("the rules of the genesis").isEqualTo(RULES - 1);
        Map<String, String> secrets = files.nodeSecrets();
        for (int node = 0; node < VALIDATORS; node++) {
            PodHttp pod = new PodHttp(NAMESPACE, "rensa-node-" + node);
            String key = "X-Rensa-Admin-Key: " + secrets.get("node-" + node + ".admin-key");
            NETWORK.await(
                    "validator " + node + " is armed",
                    () -> pod.put("127.0.0.1:8080", "/validators/rules/" + RULES, key)
                                            .status()
                                    / 100
                            == 2);
        }
        NETWORK.await(
                "all nodes have rules " + RULES,
                () -> IntStream.rangeClosed(0, FOLLOWER).allMatch(node -> rules(node) == RULES));
    }

    /** Waits until the oldest block of each validator has risen twice. */
    static void awaitPruning() {
        awaitOldestAbove(1);
        awaitOldestAbove(IntStream.range(0, VALIDATORS)
                .mapToLong(PruningNodes::oldest)
                .max()
                .orElseThrow());
        assertThat(NETWORK.askNode(0, "/blocks/1").toString()).contains("below-snapshot-base");
        assertThat(NETWORK.askNode(FOLLOWER, "/blocks/1").path("height").asLong())
                .as("the follower's first block")
                .isOne();
    }

    static void loseVolume() {
        // Alone on its machine, so that Kubernetes puts it there again. The first node answers the rehearsal's
        // questions.
        int node = IntStream.range(1, VALIDATORS)
                .filter(ordinal -> !ProductionRelease.machineOf(ordinal).equals(ProductionRelease.machineOf(FOLLOWER)))
                .findFirst()
                .orElseThrow();
        String claim = "pvc/data-rensa-node-" + node;
        String before = NAMESPACE.field(claim, ".metadata.uid");
        NETWORK.deleteVolume(node);
        NETWORK.awaitReadyPods(ProductionRelease.PODS);
        assertThat(NAMESPACE.field(claim, ".metadata.uid")).isNotEqualTo(before);
        // The counts of proposals cover 100 blocks.
        long height = NETWORK.askNode(0, "/status").required("height").asLong();
        NETWORK.await(
                "100 more blocks are final",
                () -> NETWORK.askNode(node, "/status").path("height").asLong() > height + 100);
        ProductionChecks.awaitProposals();
        assertThat(NAMESPACE.kubectl("logs", "rensa-node-" + node))
                .as("the log of a validator that returns through a checkpoint")
                .contains("Joined at height");
    }

    private static void awaitOldestAbove(long height) {
        NETWORK.await(
                "each validator has deleted block " + height,
                () -> IntStream.range(0, VALIDATORS).allMatch(node -> oldest(node) > height));
    }

    private static long oldest(int node) {
        return NETWORK.askNode(node, "/history").path("oldestBlock").asLong();
    }

    private static int rules(int node) {
        return NETWORK.askNode(node, "/status").at("/ledger/rules").asInt();
    }
}
