package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validators find all their peers by either source alone, behind the chart's NetworkPolicies. */
@Tag("cluster")
class ClusterDiscoveryIT {

    private static final int NODES = 3;

    @TempDir
    Path directory;

    @Test
    void shouldFindAllPeersByDnsAloneAndByProbingAlone() throws IOException {
        String probing;
        try (Namespace namespace = Namespace.create()) {
            awaitPeersFoundBy("dns", install(namespace, "{}"));
            probing = probingOnTheMachinesOf(namespace);
        }
        try (Namespace namespace = Namespace.create()) {
            Installation network = install(namespace, probing);
            awaitPeersFoundBy("probe", network);

            network.deletePods("statefulset.kubernetes.io/pod-name=rensa-node-1");

            network.awaitReadyPods(NODES);
            awaitPeersFoundBy("probe", network);
        }
    }

    private Installation install(Namespace namespace, String values) throws IOException {
        GeneratedFiles files = GeneratedFiles.by(
                directory.resolve(namespace.name()), "genesis", "--name=points", "--validators=" + NODES);
        files.applySecrets(namespace);
        Installation network = new Installation(namespace);
        network.install(
                files.values(),
                Installation.SHORT_LIVED,
                "--values=" + Files.writeString(directory.resolve("discovery.yaml"), values),
                "--set=wallet.enabled=false,explorer.enabled=false",
                "--set=node.config.rensa\\.discovery\\.exchange-enabled=false",
                "--set=node.config.rensa\\.discovery\\.interval=5s");
        return network;
    }

    /** Not every cluster records its pod ranges, so these values take them from pods that run. */
    private static String probingOnTheMachinesOf(Namespace namespace) {
        List<String> ranges = namespace.ofPods(Installation.NODES, ".status.podIP").stream()
                .map(address -> address.replaceFirst("[0-9]+$", "0/24"))
                .distinct()
                .toList();
        return """
            node:
              discovery: {dns: {enabled: false}, probe: {cidrs: %s}}
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: %s}]
            """.formatted(ranges, namespace.ofPods(Installation.NODES, ".spec.nodeName"));
    }

    private static void awaitPeersFoundBy(String source, Installation network) {
        List<List<String>> expected = Collections.nCopies(NODES - 1, List.of(source));
        network.await(
                "each node has found all others by " + source,
                () -> IntStream.range(0, NODES)
                        .allMatch(node -> sourcesOfPeers(network, node).equals(expected)));
        network.awaitAgreement(NODES);
    }

    private static List<List<String>> sourcesOfPeers(Installation network, int node) {
        return network.askNode(node, "/peers")
                .path("peers")
                .valueStream()
                .map(peer ->
                        peer.path("foundBy").valueStream().map(JsonNode::asText).toList())
                .toList();
    }
}
