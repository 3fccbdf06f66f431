package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.protocol.api.route.NodeApi;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Calls a service, and repeats a call while the service is unavailable, as the manual tells clients to do. */
record StoryHttp(URI url, Map<String, String> headers) {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON = new ObjectMapper();

    StoryHttp(URI url) {
        this(url, Map.of("Content-Type", "application/json", NodeApi.ADMIN_KEY_HEADER, LocalService.ADMIN_KEY));
    }

    StoryHttp with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new StoryHttp(url, more);
    }

    JsonNode get(String path) {
        return succeed("GET", path, "");
    }

    JsonNode succeed(String method, String path, String body) {
        return success(send(method, path, body));
    }

    /** The body has apostrophes in place of quotation marks. */
    HttpResponse<byte[]> send(String method, String path, String body) {
        HttpRequest request = request(path)
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        AtomicReference<HttpResponse<byte[]>> last = new AtomicReference<>();
        Await.until(
                request + " is answered",
                Patience.BOUND,
                () -> content(last.get()).toString(),
                () -> {
                    last.set(CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
                            .join());
                    return last.get().statusCode() != 503;
                });
        return last.get();
    }

    /** Asks until the answer meets the condition, and returns that answer. */
    JsonNode await(String path, String what, Predicate<JsonNode> condition) {
        AtomicReference<JsonNode> last = new AtomicReference<>();
        Await.until(what, Patience.BOUND, Duration.ofMillis(50), last::toString, () -> {
            last.set(get(path));
            return condition.test(last.get());
        });
        return last.get();
    }

    Stream<String> lines(String path) {
        return CLIENT.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofLines())
                .join()
                .body();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path)).timeout(Patience.BOUND);
        headers.forEach(request::header);
        return request;
    }

    static JsonNode success(HttpResponse<byte[]> response) {
        JsonNode content = content(response);
        assertThat(response.statusCode())
                .as(() -> response.request() + " " + content)
                .isBetween(200, 299);
        return content;
    }

    /** A table becomes the list of its lines. */
    static JsonNode content(HttpResponse<byte[]> response) {
        String text = new String(response.body(), StandardCharsets.UTF_8);
        boolean isJson =
                response.headers().firstValue("Content-Type").orElse("").contains("json");
        return isJson ? parse(text) : JSON.valueToTree(text.lines().toList());
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(text, e);
        }
    }
}
