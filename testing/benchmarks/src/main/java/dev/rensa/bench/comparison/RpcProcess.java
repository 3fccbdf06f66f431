package dev.rensa.bench.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.load.SharedHttp;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A process that answers JSON-RPC 2.0 on a free port of loopback. */
final class RpcProcess implements AutoCloseable {

    /** For the start and for a call. */
    private static final Duration BOUND = Duration.ofMinutes(2);

    private static final int OK = 200;
    private static final int ERROR_CHARS = 300;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final URI url;
    private final Path log;
    private final Process process;

    /**
     * Starts the process without waiting for it.
     *
     * @param command the command line for a port
     */
    RpcProcess(Path directory, IntFunction<List<String>> command) {
        int port = LocalPorts.free(1).getFirst();
        this.url = URI.create("http://127.0.0.1:" + port + "/");
        this.log = directory.resolve("output.log");
        try {
            Files.createDirectories(directory);
            this.process = new ProcessBuilder(command.apply(port))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a method without parameters succeeds. */
    void awaitReady(String method) {
        Await.until(method + " is answered", BOUND, () -> "see " + log, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("the program ended with " + process.exitValue() + "; see " + log);
            }
            try {
                call(method);
                return true;
            } catch (UncheckedIOException | IllegalStateException starting) {
                return false;
            }
        });
    }

    /** Returns the result of a call, or throws its error as an {@link IllegalStateException}. */
    JsonNode call(String method, Object... parameters) {
        JsonNode answer = parse(post(method, json(method, List.of(parameters))));
        if (answer.hasNonNull("error")) {
            throw new IllegalStateException(method + " failed: " + answer);
        }
        return answer.path("result");
    }

    /** Sends a batch with one call for each parameter, and throws an {@link IllegalStateException} if any fails. */
    void callEach(String method, List<String> parameters) {
        // Building and parsing trees of JSON would take CPU time from the measured program.
        String call = json(method, List.of("?"));
        String before = call.substring(0, call.indexOf('?'));
        String after = call.substring(call.indexOf('?') + 1);
        String answer = post(method, "[" + before + String.join(after + "," + before, parameters) + after + "]");
        int error = answer.indexOf("\"error\"");
        if (error >= 0) {
            throw new IllegalStateException(
                    method + " failed: " + answer.substring(error, Math.min(answer.length(), error + ERROR_CHARS)));
        }
    }

    /** Calls a method over a WebSocket and waits for its answer. Later results go to the listener. */
    void subscribe(String path, String method, String parameter, Consumer<JsonNode> listener) {
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        StringBuilder message = new StringBuilder();
        WebSocket.Listener reader = new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                message.append(part);
                if (last) {
                    JsonNode whole = parse(message.toString());
                    message.setLength(0);
                    if (!answer.complete(whole)) {
                        listener.accept(whole.path("result"));
                    }
                }
                socket.request(1);
                return null;
            }
        };
        JsonNode first = SharedHttp.CLIENT
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + url.getAuthority() + path), reader)
                .thenCompose(socket -> socket.sendText(json(method, List.of(parameter)), true))
                .thenCompose(_ -> answer)
                .orTimeout(BOUND.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (first.hasNonNull("error")) {
            throw new IllegalStateException(method + " failed: " + first);
        }
    }

    private String post(String method, String body) {
        HttpRequest request = HttpRequest.newBuilder(url)
                .timeout(BOUND)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = SharedHttp.CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != OK) {
                throw new IllegalStateException(method + " failed: " + response.statusCode() + " " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(method + " failed; see " + log, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(method + " was interrupted", e);
        }
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One call for each transaction. Its answer must contain the text. */
    PostRequests submissions(String method, List<String> transactions, String accepted) {
        List<String> posts = transactions.stream()
                .map(transaction -> json(method, List.of(transaction)))
                .toList();
        return new PostRequests(url, posts, OK, accepted);
    }

    private static String json(String method, List<Object> parameters) {
        return JSON.createObjectNode()
                .put("jsonrpc", "2.0")
                .put("id", 1)
                .put("method", method)
                .putPOJO("params", parameters)
                .toString();
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Kills the process, whose data nobody needs. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
