package dev.rensa.cli.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rensa.client.error.RefusalException;
import dev.rensa.protocol.api.Problem;
import dev.rensa.transport.NoAnswerException;
import dev.rensa.transport.NodeAnswer;
import dev.rensa.transport.NodeConnection;
import dev.rensa.transport.RouteVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON over HTTP, to one service. Public for calls that the clients of the services do not have. */
public final class JsonClient {
    /** Longest that an answer may take: mining blocks by hand is the slowest request. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = JsonMapper.builder()
            // A service may know more than this client does.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final Map<String, String> HEADERS =
            Map.of("Prefer", "handling=strict", "Accept", "application/json, " + Problem.MEDIA_TYPE);

    private final URI base;
    private final NodeConnection connection;

    public JsonClient(URI base) {
        this.base = base;
        this.connection =
                new NodeConnection(base.toString(), RouteVariables.of(System.getenv()), ANSWER_LIMIT, HEADERS);
    }

    URI base() {
        return base;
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
        return send("GET", path, Map.of("Accept", mediaType), new byte[0]);
    }

    /**
     * @throws UnansweredException if nobody answers in time
     * @throws RefusedException if the answer is an error
     */
    private byte[] send(String method, String path, Map<String, String> headers, byte[] body) {
        String what = method + " " + connection.url() + path;
        try {
            NodeAnswer answer = connection.send(method, path, headers, body);
            if (!answer.isSuccess()) {
                RefusalException refusal = answer.refusal();
                throw new RefusedException(
                        what + " was refused: " + refusal.getMessage(), answer.status(), refusal.code());
            }
            return answer.body();
        } catch (NoAnswerException e) {
            throw new UnansweredException(what + " is not answered", e);
        }
    }

    private <T> T read(String path, byte[] body, Class<T> type) {
        try {
            return JSON.readValue(body, type);
        } catch (IOException e) {
            throw new UncheckedIOException(connection.url() + path + " answered what is no " + type.getSimpleName(), e);
        }
    }

    private static byte[] write(Object body) {
        try {
            return JSON.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
