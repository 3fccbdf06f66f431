package dev.rensa.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A wallet service on loopback that gives prepared answers and records what it is asked to change. */
final class ScriptedWallet implements AutoCloseable {

    /** A request that is not a GET. */
    record Sent(String target, String idempotencyKey, String apiKey, JsonObject body) {}

    private record Answer(int status, String body, String type, int length) {
        Answer(int status, String json) {
            this(status, json, "application/json", json.getBytes(StandardCharsets.UTF_8).length);
        }
    }

    final List<Sent> sent = new CopyOnWriteArrayList<>();

    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, Consumer<byte[]>> actions = new ConcurrentHashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    ScriptedWallet() throws IOException {
        server.createContext("/", this::serve);
        server.start();
    }

    /** Whether it says that it has accepted each request before. */
    volatile boolean replays;

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Takes a request such as {@code GET /wallets}, with or without its query, and JSON with single quotes. */
    ScriptedWallet on(String request, String json) {
        return on(request, 200, json);
    }

    ScriptedWallet on(String request, int status, String json) {
        answers.put(request, new Answer(status, json.replace('\'', '"')));
        return this;
    }

    /** Answers with a file. The connection breaks if the announced length is greater than the content. */
    void onDownload(String request, String type, String content, int length) {
        answers.put(request, new Answer(200, content, type, length));
    }

    /** Runs an action when a request that is not a GET arrives, with its body. */
    ScriptedWallet after(String request, Consumer<byte[]> action) {
        actions.put(request, action);
        return this;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Idempotency-Replayed", String.valueOf(replays));
            String path =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            byte[] content = exchange.getRequestBody().readAllBytes();
            String body = new String(content, StandardCharsets.UTF_8);
            actions.getOrDefault(path, _ -> {}).accept(content);
            if (!path.startsWith("GET")) {
                sent.add(new Sent(
                        path,
                        exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                        exchange.getRequestHeaders().getFirst("X-Rensa-Api-Key"),
                        body.startsWith("{") ? JsonObject.parse(body) : JsonObject.EMPTY));
            }
            Answer answer = answers.getOrDefault(
                    path + "?" + exchange.getRequestURI().getQuery(),
                    answers.getOrDefault(path, new Answer(404, "{\"code\":\"not-found\"}")));
            byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
            // A pause beyond the command line's patience spares the test its repetitions.
            exchange.getResponseHeaders().add("Retry-After", "60");
            // On a connection that stays open, this server delays each answer by 40 ms.
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.getResponseHeaders().add("Content-Type", answer.type());
            exchange.sendResponseHeaders(answer.status(), answer.length());
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
