package dev.rensa.network.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Calls a service as a careful program does: it repeats each request until the answer is certain. Thread-safe. */
final class PatientClient {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Set<String> ENDS = Set.of("final", "failed", "replaced", "expired");

    private final URI service;

    PatientClient(URI service) {
        this.service = service;
    }

    JsonNode get(String path) {
        return certain(request(path).build(), _ -> true);
    }

    /** Single quotes in the body stand for double ones. */
    JsonNode post(String path, String body) {
        return certain(withBody(path, body).build(), _ -> true);
    }

    /** An administrative call to a node. */
    void put(String path, String body) {
        certain(
                request(path)
                        .header("X-Rensa-Admin-Key", LocalService.ADMIN_KEY)
                        .header("Content-Type", "application/json")
                        .PUT(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                answer -> !answer.has("code"));
    }

    /** The lines of a table, or of a stream until the first line that ends it. */
    List<String> lines(String path, Predicate<String> isEnd) throws IOException, InterruptedException {
        try (Stream<String> lines = HTTP.send(request(path).build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            return lines.takeWhile(isEnd.negate()).toList();
        }
    }

    /** Returns the transfer when it has ended, or the refusal. */
    JsonNode pay(String path, String key, String body) {
        return certain(
                withBody(path, body)
                        .header("Idempotency-Key", key)
                        .header("Prefer", "wait=5")
                        .build(),
                answer ->
                        answer.has("code") || ENDS.contains(answer.path("state").asText()));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(service.resolve(path))
                .header("X-Rensa-Api-Key", LocalService.ADMIN_KEY)
                .timeout(Duration.ofSeconds(10));
    }

    private HttpRequest.Builder withBody(String path, String body) {
        return request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private static JsonNode certain(HttpRequest request, Predicate<JsonNode> isCertain) {
        AtomicReference<JsonNode> last = new AtomicReference<>(JSON.nullNode());
        Await.until(request + " has a certain answer", Patience.BOUND, Duration.ofMillis(200), last::toString, () -> {
            try {
                HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                last.set(JSON.readTree(response.body()));
                return response.statusCode() < 500 && response.statusCode() != 429 && isCertain.test(last.get());
            } catch (IOException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        return Objects.requireNonNull(last.get());
    }
}
