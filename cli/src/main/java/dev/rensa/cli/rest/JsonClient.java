package dev.rensa.cli.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.Problem;
import dev.rensa.transport.NoAnswerException;
import dev.rensa.transport.NodeAnswer;
import dev.rensa.transport.NodeConnection;
import dev.rensa.transport.RouteVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON over HTTP, to one service. Public for calls that the clients of the services do not have. */
public final class JsonClient {
    /** Longest that an answer may take: mining blocks by hand is the slowest request. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    /** Loaded on first use, so that a command without typed answers does not wait for Jackson to start. */
    private static final class Jackson {
        static final ObjectMapper MAPPER = JsonMapper.builder()
                // A service may know more than this client does.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }

    private static final Map<String, String> HEADERS = Map.of("Accept", "application/json, " + Problem.MEDIA_TYPE);

    private final NodeConnection connection;

    public JsonClient(URI base) {
        this(base.toString(), RouteVariables.of(System.getenv()), ANSWER_LIMIT, Map.of());
    }

    /** Throws {@link IllegalArgumentException} if the text is no URL of a service. */
    public JsonClient(String url, RouteVariables variables, Duration answerLimit, Map<String, String> extraHeaders) {
        Map<String, String> headers = new HashMap<>(HEADERS);
        headers.putAll(extraHeaders);
        this.connection = new NodeConnection(url, variables, answerLimit, headers);
    }

    URI base() {
        return connection.url();
    }

    public <T> T get(String path, Class<T> type) {
        return call("GET", path, type);
    }

    <T> T post(String path, @Nullable Object body, Class<T> type) {
        return postBytes(path, body == null ? new byte[0] : write(body), "application/json", type);
    }

    <T> T put(String path, Object body, Class<T> type) {
        return read(path, send("PUT", path, Map.of("Content-Type", "application/json"), write(body)), type);
    }

    /** A request without a body. */
    public <T> T call(String method, String path, Class<T> type) {
        return read(path, send(method, path, Map.of(), new byte[0]), type);
    }

    public <T> T postBytes(String path, byte[] body, String mediaType, Class<T> type) {
        return read(path, send("POST", path, Map.of("Content-Type", mediaType), body), type);
    }

    /** The bytes that stand at a path in this form. */
    public byte[] getBytes(String path, String mediaType) {
        return send("GET", path, Map.of("Accept", mediaType), new byte[0]).body();
    }

    JsonObject send(HttpCall call) {
        return send(call.method(), call.target(), call.headers(), call.content())
                .json();
    }

    /**
     * @throws UnansweredException if nobody answers in time
     * @throws RefusedException if the answer is an error
     */
    private NodeAnswer send(String method, String path, Map<String, String> headers, byte[] body) {
        String what = method + " " + connection.url() + path;
        try {
            NodeAnswer answer = connection.send(method, path, headers, body);
            if (!answer.isSuccess()) {
                throw new RefusedException(what, answer.refusal());
            }
            return answer;
        } catch (NoAnswerException e) {
            throw new UnansweredException(what + " is not answered", e);
        }
    }

    private <T> T read(String path, NodeAnswer answer, Class<T> type) {
        try {
            return Jackson.MAPPER.readValue(answer.body(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(connection.url() + path + " answered what is no " + type.getSimpleName(), e);
        }
    }

    private static byte[] write(Object body) {
        try {
            return Jackson.MAPPER.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
