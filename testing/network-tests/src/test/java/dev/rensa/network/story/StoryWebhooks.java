package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Receives one webhook for all events, and one for the final payments that the shop receives. */
final class StoryWebhooks implements AutoCloseable {

    private final StoryWallet wallet;
    private final Transcript transcript;
    private final HttpServer server;
    private final List<String> due = new ArrayList<>();

    /** The server's thread adds the requests, by path and event. A repeated request replaces the first one. */
    private final Map<String, JsonNode> received = new ConcurrentHashMap<>();

    private int recorded;

    StoryWebhooks(StoryWallet wallet, Transcript transcript) throws IOException {
        this.wallet = wallet;
        this.transcript = transcript;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::receive);
        server.start();
    }

    void register() {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        wallet.http()
                .succeed(
                        "POST",
                        "/webhooks",
                        "{'label':'all','url':'%s/all','types':['%s']}"
                                .formatted(url, String.join("','", StoryEvents.NAMES)));
        wallet.http()
                .succeed(
                        "POST",
                        "/webhooks",
                        "{'label':'shop','url':'%s/shop','walletId':'%s','types':['received.final','asset-received.final']}"
                                .formatted(url, wallet.id(Party.SHOP)));
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode body =
                    StoryHttp.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            ObjectNode request = JsonNodeFactory.instance
                    .objectNode()
                    .put("webhook-id", exchange.getRequestHeaders().getFirst("webhook-id"));
            received.put(key(exchange.getRequestURI().getPath(), body.path("data")), request.set("body", body));
            exchange.sendResponseHeaders(204, -1);
        }
    }

    /** A restored database uses numbers again, so the key also has the event's time. */
    private static String key(String path, JsonNode event) {
        return "%s %s %s %s".formatted(path, event.path("type"), event.path("sequence"), event.path("atMillis"));
    }

    void expect(List<JsonNode> events) {
        for (JsonNode event : events) {
            due.add(key("/all", event));
            if (event.path("type").asText().endsWith("received.final")
                    && event.path("walletId").asText().equals(wallet.id(Party.SHOP))) {
                due.add(key("/shop", event));
            }
        }
    }

    /** Waits for the expected requests, and records the new ones. */
    void recordNew() {
        Await.until(
                "each event has reached its webhooks",
                Patience.BOUND,
                () -> "missing "
                        + due.stream().filter(key -> !received.containsKey(key)).toList(),
                () -> received.keySet().containsAll(due));
        wallet.http()
                .await(
                        "/webhooks",
                        "no delivery waits",
                        list -> list.findValues("waiting").stream().allMatch(count -> count.asInt() == 0));

        assertThat(received.keySet()).as("delivered events").isSubsetOf(due);
        due.subList(recorded, due.size()).forEach(key -> transcript.add("webhook", received.get(key)));
        recorded = due.size();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
