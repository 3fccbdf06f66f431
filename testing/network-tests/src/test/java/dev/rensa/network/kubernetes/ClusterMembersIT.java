package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.ServiceProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that uses the chart, and members outside the cluster that dial its node port. */
@Tag("cluster")
class ClusterMembersIT {

    /** Kubernetes assigns the lowest node ports last. */
    private static final int NODE_PORT = 30_074;

    private static final String WALLET = "127.0.0.1:8090";
    private static final List<String> BESIDE_CLUSTER = Stream.of(
                    System.getenv().getOrDefault("RENSA_CLUSTER_EXEC", "").split(" ", -1))
            .filter(word -> !word.isEmpty())
            .toList();

    private final List<ServiceProcess> outside = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stopOutsideNodes() {
        outside.forEach(ServiceProcess::kill);
    }

    @Test
    void shouldFormOneNetworkAndChangeItsMembersWithoutARestart() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            String machine = Machines.ofCluster().names().getFirst();
            String host = namespace.field("node/" + machine, ".status.addresses[?(@.type==\"InternalIP\")].address");
            GeneratedFiles bank = GeneratedFiles.by(
                    directory.resolve("bank"), "validator-key", "--name=bank", "--address=" + host + ":" + NODE_PORT);
            GeneratedFiles shop = GeneratedFiles.by(directory.resolve("shop"), "validator-key", "--name=shop");
            GeneratedFiles auditor = GeneratedFiles.by(directory.resolve("auditor"), "validator-key", "--name=auditor");
            GeneratedFiles genesis = GeneratedFiles.by(
                    directory,
                    "genesis",
                    "--name=points",
                    "--heartbeat=2",
                    "--member=" + bank.read("member.txt"),
                    "--member=" + shop.read("member.txt"));
            Path list = directory.resolve("members.txt");
            startOutside(shop);
            startOutside(auditor);
            bank.applySecrets(namespace);

            network.install(
                    bank.values(),
                    Installation.SHORT_LIVED,
                    "--set-file=genesis.document=" + directory.resolve("genesis.json") + ",members.list=" + list,
                    "--set=explorer.enabled=false,members.service.type=NodePort",
                    "--set=node.nodeSelector.kubernetes\\.io/hostname=" + machine,
                    // The policy drops the others unless the Service keeps their address.
                    "--set=networkPolicy.outsidePeers[0].ipBlock.cidr=" + ownAddressTowards(host) + "/32");

            payUntilFinal(namespace, bank, genesis.read("owner-words.txt"));
            assertThat(peers(network)).containsExactly("shop");
            List<String> containers = containers(namespace);

            changeMembers(namespace, "add", auditor.read("member.txt"));

            network.await("the auditor is connected", () -> peers(network).contains("auditor"));

            changeMembers(namespace, "remove", "auditor");
            network.await("the auditor is cut off", () -> !peers(network).contains("auditor"));
            assertThat(containers(namespace)).hasSize(2).isEqualTo(containers);

            namespace.helm("rollback", "rensa");
            network.deleteVolume(0);

            network.await("the new node is connected", () -> peers(network).contains("shop"));
            assertThat(network.askNode(0, "/members").findValuesAsText("name"))
                    .containsExactlyInAnyOrder("bank", "shop");
        }
    }

    private void changeMembers(Namespace namespace, String command, String member) {
        Path list = directory.resolve("members.txt");
        Namespace.run(Namespace.ROOT.resolve("rensa").toString(), "members", command, member, "--file=" + list);
        new Installation(namespace).install("--reuse-values", "--set-file=members.list=" + list);
        // A changed annotation makes the kubelet update the pod's files at once.
        namespace.kubectl("annotate", "pod", "rensa-node-0", command + "=done");
    }

    private void startOutside(GeneratedFiles member) throws IOException {
        Path data = Files.createDirectory(member.folder().resolve("data"));
        Path key = Files.writeString(
                data.resolve("node.key"),
                Objects.requireNonNull(member.nodeSecrets().get("node-0.key")));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Path list = Files.copy(directory.resolve("members.txt"), member.folder().resolve("members.txt"));
        String name = member.read("member.txt").replaceAll("=.*", "");
        List<Integer> ports = LocalPorts.free(3);
        outside.add(ServiceProcess.startBy(
                BESIDE_CLUSTER,
                name,
                "node-service",
                Namespace.ROOT.resolve("testing/network-tests/target/cluster-member-" + name + ".log"),
                List.of(),
                Map.of(
                        "quarkus.http.port", ports.get(0).toString(),
                        "quarkus.management.port", ports.get(1).toString(),
                        "rensa.peer.port", ports.get(2).toString(),
                        "rensa.name", name,
                        "rensa.data-dir", data.toString(),
                        "rensa.genesis-file", directory.resolve("genesis.json").toString(),
                        "rensa.members-file", list.toString(),
                        "rensa.discovery.probe.hosts", "")));
    }

    private static String ownAddressTowards(String host) {
        return Namespace.run(Stream.concat(BESIDE_CLUSTER.stream(), Stream.of("ip", "route", "get", host))
                        .toArray(String[]::new))
                .replaceAll("(?s).* src (\\S+).*", "$1");
    }

    /** A block needs the votes of both validators. */
    private static void payUntilFinal(Namespace namespace, GeneratedFiles member, String words) throws IOException {
        String secret = "secret/" + member.validatorsSecret().replace("-validators", "-wallet");
        byte[] adminKey = Base64.getDecoder().decode(namespace.field(secret, ".data.admin-key"));
        String key = "X-Rensa-Api-Key: " + new String(adminKey, StandardCharsets.UTF_8);
        Installation network = new Installation(namespace);
        PodHttp wallet = new PodHttp(namespace, "deployment/rensa-wallet");
        network.await(
                "the wallet knows the network",
                () -> wallet.get(WALLET, "/status", key).body().hasNonNull("network"));
        JsonNode owner = wallet.post(WALLET, "/wallets", Map.of("label", "owner", "mnemonic", words), key)
                .body();
        JsonNode payee =
                wallet.post(WALLET, "/wallets", Map.of("label", "payee"), key).body();
        String path = "/wallets/" + owner.required("id").asText() + "/transfers";
        Map<String, String> payment =
                Map.of("recipient", payee.required("address").asText(), "coins", "1");
        network.await(
                "the payment is final",
                () -> wallet.post(WALLET, path, payment, key, "Idempotency-Key: first-payment", "Prefer: wait=3")
                        .body()
                        .path("state")
                        .asText()
                        .equals("final"));
    }

    private static List<String> peers(Installation network) {
        return network.askNode(0, "/peers").path("peers").findValuesAsText("member");
    }

    private static List<String> containers(Namespace namespace) {
        return namespace.ofPods(Installation.PODS, ".status.containerStatuses[0].containerID");
    }
}
