package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends requests as a stranger's program does, without the headers that Rensa's own clients add. */
record PlainHttp(URI url, Map<String, String> headers) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The text of a stream is its first block. */
    record Answer(int status, HttpHeaders headers, String text) {
        JsonNode success() {
            assertThat(status).as(text).isBetween(200, 299);
            try {
                return JSON.readTree(text);
            } catch (JsonProcessingException e) {
                throw new AssertionError(text, e);
            }
        }
    }

    PlainHttp(URI url) {
        this(url, Map.of("Content-Type", "application/json"));
    }

    PlainHttp with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new PlainHttp(url, more);
    }

    Answer get(String path) {
        return send("GET", path, "");
    }

    /** Sends a new request, and waits for its result. The body has apostrophes in place of quotation marks. */
    Answer post(String path, String body) {
        boolean takesKey = path.matches(".*/(transfers|operations|payouts|refunds|faucet|holds|holds/.*)(\\?.*)?");
        return (takesKey ? with("Idempotency-Key", UUID.randomUUID().toString()) : this)
                .with("Prefer", "wait=50")
                .send("POST", path, body.replace('\'', '"'));
    }

    Answer send(String method, String path, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url.resolve(path)).method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        HttpResponse<Stream<String>> response = CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines())
                .join();
        boolean isStream =
                response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
        try (Stream<String> lines = response.body()) {
            return new Answer(
                    response.statusCode(),
                    response.headers(),
                    lines.takeWhile(line -> !isStream || !line.isEmpty()).collect(Collectors.joining("\n")));
        }
    }
}
