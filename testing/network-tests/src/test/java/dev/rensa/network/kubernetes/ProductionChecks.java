package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.ProductionRelease.NAMESPACE;
import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;
import static dev.rensa.network.kubernetes.ProductionRelease.NODES;
import static dev.rensa.network.kubernetes.ProductionRelease.VALIDATORS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.AccessKey;
import dev.rensa.client.view.Asset;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The checks of {@link ChecklistPoint} that ask the running installation. */
record ProductionChecks(RehearsalFolder folder, ProductionRelease release, PointsBusiness business, PublicProxy proxy) {

    private static final String WALLET = "rensa-wallet.rensa.svc.cluster.local:8090";
    private static final String EXPLORER = "rensa-explorer.rensa.svc.cluster.local:8070";

    void runAll(RehearsalReport report) {
        Instant start = Instant.now();
        int failures = report.failureCount();
        if (Surroundings.MACHINES.hasOnePerValidator()) {
            report.check("machines", this::machines);
        }
        report.check("proposals", ProductionChecks::awaitProposals);
        report.check("genesis", this::genesis);
        report.check("production", this::production);
        report.check("peers", this::peers);
        report.check("node-tls", this::nodeTls);
        report.check("policies", this::policies);
        report.check("wallet-tls", this::walletTls);
        report.check("keys", this::keys);
        report.check("approvals", this::approvals);
        report.check("definition", this::definition);
        report.check("validity", this::validity);
        report.check("issuer", this::issuer);
        report.check("backups", () -> backups(start));
        report.check("standby", this::standby);
        report.check("helm-test", () -> assertThat(NETWORK.helmTest()).contains("Every node has the new final block."));
        assertThat(report.failureCount() - failures).as("failed checks").isZero();
    }

    /** Waits until each validator has proposed one of the last blocks, and none has contradicted itself. */
    static void awaitProposals() {
        NETWORK.await(
                "each validator has proposed a block",
                () -> NETWORK.askNode(0, "/validators")
                                .path("validators")
                                .valueStream()
                                .filter(validator -> validator.path("proposed").asInt() > 0)
                                .count()
                        == VALIDATORS);
        assertThat(NETWORK.askNode(0, "/validators").required("evidence")).isEmpty();
    }

    private void machines() {
        assertThat(IntStream.range(0, VALIDATORS).mapToObj(ProductionRelease::machineOf))
                .doesNotHaveDuplicates();
        for (int node = 0; node < VALIDATORS; node++) {
            assertThat(NETWORK.askNode(node, "/status").path("role").asText()).isEqualTo("validator");
        }
    }

    private void genesis() {
        JsonNode genesis = NETWORK.askNode(0, "/genesis");
        assertThat(genesis.required("minimumFee").asLong()).isZero();
        assertThat(genesis.required("allocations").findValuesAsText("amount"))
                .containsExactly(
                        String.valueOf(Coins.of(ProductionRelease.SUPPLY).mon()));
    }

    private void production() {
        assertThat(NAMESPACE.field("configmap/rensa-node", ".data")).contains("rensa.production=true");
        assertThat(business.admin().status().hasFaucet()).isFalse();
        String lab = "--set=lab.enabled=true,node.validators.ownAdminKeys=false";
        assertThatThrownBy(() -> release.upgrade(lab, "--dry-run=client"))
                .hasMessageContaining("lab.enabled and production exclude each other");
    }

    private void peers() {
        assertThat(NAMESPACE.field("configmap/rensa-node", ".data")).contains("rensa.peer.tls.mutual=true");
        NAMESPACE.kubectl("scale", "statefulset/rensa-node", "--replicas=" + (NODES + 1));
        try {
            NETWORK.await(
                    "a further node is refused",
                    () -> Stream.of(0, NODES)
                            .anyMatch(node ->
                                    NETWORK.askNode(node, "/peers").toString().contains("node-key-not-allowed")));
            assertThat(NETWORK.askNode(NODES, "/status").required("height").asLong())
                    .isZero();
        } finally {
            NAMESPACE.kubectl("scale", "statefulset/rensa-node", "--replicas=" + NODES);
            NAMESPACE.kubectl("delete", "pvc", "data-rensa-node-" + NODES);
        }
    }

    private void nodeTls() {
        Map<String, Supplier<JsonNode>> lists = Map.of(
                "wallet", () -> proxy.get("/wallet/status", release.adminKey()),
                "explorer", () -> proxy.get("/explorer/api/nodes"));
        lists.forEach((service, list) -> assertThat(list.get().findValuesAsText("url"))
                .as("the nodes of the " + service)
                .hasSize(NODES)
                .allMatch(url -> url.startsWith("https://")));
        assertThat(NAMESPACE.field("cronjob/rensa-backup", "..args")).contains("https://");
    }

    private void policies() {
        assertThat(reachedBy("proxy")).containsExactlyInAnyOrder(WALLET, EXPLORER);
        assertThat(reachedBy("identity")).isEmpty();
    }

    /** The ports that accept a connection from a pod of the surroundings. */
    private static List<String> reachedBy(String pod) {
        String node = "rensa-node-0.rensa-peers.rensa:";
        return Stream.of(
                        WALLET,
                        EXPLORER,
                        node + 8080,
                        node + 8443,
                        node + 7400,
                        node + 9000,
                        "rensa-wallet.rensa:9000",
                        "rensa-explorer.rensa:9000")
                .filter(address -> curl(
                                pod, "--connect-timeout", "2", "--write-out", "%{num_connects}", "http://" + address)
                        .startsWith("1"))
                .toList();
    }

    /** The proxy speaks only HTTP/1.1 to the wallet, so this also tries the protocol that curl and Java prefer. */
    private void walletTls() {
        assertThat(curl("proxy", "--write-out", "%{http_code}", "http://" + WALLET + "/status"))
                .startsWith("000");
        assertThat(curl(
                        "proxy",
                        "--write-out",
                        "%{http_code}",
                        "--http2",
                        "--cacert",
                        "/files/ca.crt",
                        "--header",
                        "X-Rensa-Api-Key: " + release.adminKey(),
                        "--json",
                        "{\"label\":\"issuer\",\"reference\":\"issuer\"}",
                        "https://" + WALLET + "/wallets"))
                .as("the status of a call with JSON that prefers HTTP/2")
                .isEqualTo("200");
    }

    private void keys() throws IOException, InterruptedException {
        assertRefused(401, () -> proxy.wallet().build().status());
        String foreign = proxy.token("other-service");
        assertThat(foreign).isNotEmpty();
        assertRefused(
                401, () -> proxy.wallet().bearerToken(() -> foreign).build().status());
        Rensa till = business.client(1);
        assertRefused(
                404, () -> till.wallets().get(business.wallet("customer-2").id()));
        assertRefused(403, () -> till.keys().list());
        Rensa reader = business.cardReader(1);
        assertRefused(
                403, () -> reader.wallets().get(business.wallet("customer-1").id()));
        assertRefused(403, () -> business.client(PointsBusiness.TILLS).keys().list());
    }

    private void approvals() {
        RensaWallet owner = business.wallet("owner");
        String recipient = business.wallet("issuer").address();
        assertRefused(422, () -> owner.pay(Coins.of(1_000), recipient).send());
        PaymentOrder order = owner.pay(Coins.of(5), recipient);
        ApprovalPendingException pending = catchThrowableOfType(ApprovalPendingException.class, order::sendAndWait);
        String key = business.admin()
                .keys()
                .create("approver", AccessKey.Role.APPROVER)
                .secret()
                .orElseThrow();
        Rensa approver = proxy.wallet().apiKey(key).build();
        approver.approvals().approve(pending.approval().id());
        assertThat(order.sendAndWait().isFinal()).isTrue();
    }

    private void definition() {
        Asset asset = business.admin().assets().get(Sale.ASSET);
        assertThat(asset.decimals()).isZero();
        assertThat(asset.offset()).isEqualTo(ZoneOffset.ofHours(9));
        assertThat(asset.isControllable()).isTrue();
        assertThat(asset.issuer()).isEqualTo(business.wallet("issuer").address());
    }

    private void validity() {
        assertThat(business.wallet("customer-1").holdings(Sale.ASSET).getFirst().lots())
                .isNotEmpty()
                .allMatch(lot -> lot.lastDay().isPresent());
    }

    private void issuer() throws IOException, InterruptedException {
        RensaWallet issuer =
                business.client(1).wallets().get(business.wallet("issuer").id());
        String shop = business.wallet("shop-1").address();
        assertRefused(
                422, () -> issuer.issue(Quantity.of(2_000, Sale.ASSET), shop).send());
        assertRefused(
                422, () -> issuer.perform(Operation.handOver(Sale.ASSET, shop)).send());
    }

    private void backups(Instant start) {
        release.awaitScheduledBackups(start);
        assertThat(NETWORK.runJobOfChart("verify")).contains("ends with block");
    }

    private void standby() {
        ReplicatedDatabase database = new ReplicatedDatabase(folder);
        database.awaitSynchronousStandby();
        database.awaitEncryptedClients();
    }

    private static void assertRefused(int status, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusalException.class,
                        refusal -> assertThat(refusal.status())
                                .as(refusal.getMessage())
                                .isEqualTo(status));
    }

    private static String curl(String pod, String... arguments) {
        Stream<String> command =
                Stream.of("exec", pod, "--", "curl", "--silent", "--max-time", "20", "--output", "/dev/null");
        return Surroundings.NAMESPACE
                .tryKubectl(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new))
                .output();
    }
}
