package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** A client in the cluster. It pays one recipient through the wallet's Service, and repeats unanswered requests. */
final class Shop {

    private static final String API_KEY = "X-Rensa-Api-Key: " + Installation.KEY;
    private static final long AMOUNT = 1_000;

    private final Installation network;
    private final PodHttp http;
    private final String payer;
    private final String recipient;
    private final AtomicInteger payments = new AtomicInteger();

    Shop(Namespace namespace, Installation network) {
        this.network = network;
        this.http = new PodHttp(namespace, "shop");
        namespace.startPod("shop", "rensa/wallet", "sleep infinity");
        JsonNode wallet = post("/wallets", Map.of("label", "shop"), API_KEY);
        this.payer = wallet.required("id").asText();
        this.recipient = post("/wallets", Map.of("label", "customer"), API_KEY)
                .required("address")
                .asText();
        String address = wallet.required("address").asText();
        post("/faucet", Map.of("address", address, "coins", "5"), API_KEY);
        network.await("the shop has coins", () -> balance(0, address) > 0);
    }

    void pay() {
        post(
                "/wallets/" + payer + "/transfers",
                Map.of("recipient", recipient, "amount", AMOUNT),
                API_KEY,
                "Idempotency-Key: order-" + payments.incrementAndGet());
    }

    /** Pays once a second while the change runs. */
    void payDuring(Runnable change) {
        CompletableFuture<Void> running = CompletableFuture.runAsync(change);
        Await.until("the change has ended", Duration.ofMinutes(15), Duration.ofSeconds(1), payments::toString, () -> {
            pay();
            return running.isDone();
        });
        running.join();
    }

    /** Makes one more payment, and checks on each node that every payment arrived exactly once. */
    void assertEachPaidOnce(int nodes) {
        pay();
        long expected = AMOUNT * payments.get();
        IntStream.range(0, nodes)
                .forEach(node -> network.await(
                        "node " + node + " shows a balance of " + expected + " and an empty mempool",
                        () -> network.askNode(node, "/status")
                                                .path("mempoolTransactions")
                                                .asInt(-1)
                                        == 0
                                && received(node) == expected));
    }

    /** Defines an asset, issues it to the recipient, and finds the lot on each node. */
    void assertPointsWork(int nodes) {
        Map<String, ?> define = Map.of("kind", "define", "definition", Map.of("symbol", "POINT", "name", "Points"));
        Map<String, ?> issue = Map.of("kind", "issue", "asset", "POINT", "recipient", recipient, "amount", 500);
        for (Map<String, ?> operation : List.of(define, issue)) {
            post(
                    "/wallets/" + payer + "/operations",
                    Map.of("operations", List.of(operation)),
                    API_KEY,
                    "Idempotency-Key: " + operation.get("kind"));
        }
        IntStream.range(0, nodes)
                .forEach(node -> network.await(
                        "node " + node + " shows 500 POINT",
                        () -> network.askNode(node, "/accounts/" + recipient + "/lots")
                                        .at("/lots/0/amount")
                                        .asLong()
                                == 500));
    }

    /** The sum of the payments in the ledger of a node. */
    long received(int node) {
        return balance(node, recipient);
    }

    private long balance(int node, String address) {
        return network.askNode(node, "/accounts/" + address).path("balance").asLong();
    }

    private JsonNode post(String path, Map<String, ?> body, String... headers) {
        AtomicReference<PodHttp.Response> last = new AtomicReference<>();
        network.await("the wallet accepts POST " + path, () -> {
            last.set(http.post("rensa-wallet:8090", path, body, headers));
            return last.get().status() / 100 == 2;
        });
        return last.get().body();
    }
}
