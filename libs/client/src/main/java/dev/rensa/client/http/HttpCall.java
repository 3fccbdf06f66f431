package dev.rensa.client.http;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An immutable request to the wallet. */
@CheckReturnValue
public final class HttpCall {

    static final String EVENT_STREAM = "text/event-stream";

    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    final String method;
    final String target;
    final Map<String, String> headers;
    final byte[] body;
    final Duration waiting;
    final boolean repeatable;

    private HttpCall(
            String method,
            String target,
            Map<String, String> headers,
            byte[] body,
            Duration waiting,
            boolean repeatable) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.body = body;
        this.waiting = waiting;
        this.repeatable = repeatable;
    }

    /** A reading call. Each argument is one segment of the path, and is encoded. */
    public static HttpCall get(String... path) {
        return of("GET", path);
    }

    /** A call with any method. Only GET and PUT are repeated after a lost answer, unless the call says otherwise. */
    public static HttpCall of(String method, String... path) {
        StringBuilder target = new StringBuilder();
        for (String segment : path) {
            // These would lead to another route.
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                throw new IllegalArgumentException("'" + segment + "' is no valid id or name");
            }
            target.append('/').append(encode(segment));
        }
        boolean repeatable = method.equals("GET") || method.equals("PUT");
        return new HttpCall(method, target.toString(), Map.of(), new byte[0], Duration.ZERO, repeatable);
    }

    /** Adds a query parameter, unless the value is null. */
    public HttpCall query(String name, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        String longer = target + (target.contains("?") ? '&' : '?') + encode(name) + '=' + encode(value.toString());
        return new HttpCall(method, longer, headers, body, waiting, repeatable);
    }

    /** Adds each field as a query parameter. */
    public HttpCall query(JsonObject parameters) {
        HttpCall call = this;
        for (String name : parameters.names()) {
            call = call.query(name, parameters.find(name).orElse(null));
        }
        return call;
    }

    /** Sets a header. */
    public HttpCall header(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, requirePrintable(value, "the header " + name));
        return new HttpCall(method, target, more, body, waiting, repeatable);
    }

    /** Sets a body of JSON. */
    public HttpCall body(JsonObject json) {
        return body(json.toJson().getBytes(StandardCharsets.UTF_8), "application/json");
    }

    /** Sets a body of any type. */
    public HttpCall body(byte[] bytes, String mediaType) {
        return new HttpCall(method, target, headers, bytes.clone(), waiting, repeatable)
                .header("Content-Type", mediaType);
    }

    /** Sends an idempotency key, which makes the call repeatable. Use it only on routes that honour the key. */
    public HttpCall idempotencyKey(String key) {
        return header(IDEMPOTENCY_KEY, key).repeatable();
    }

    /** Declares that sending this call twice has the same effect as sending it once. */
    public HttpCall repeatable() {
        return new HttpCall(method, target, headers, body, waiting, true);
    }

    /** Asks the wallet to hold its answer until the payment has ended, for at most the whole seconds of this time. */
    public HttpCall waitFor(Duration time) {
        return new HttpCall(method, target, headers, body, RetryPauses.bounded(time), repeatable);
    }

    /** The HTTP method. */
    public String method() {
        return method;
    }

    /** The encoded path with its parameters. */
    public String target() {
        return target;
    }

    /** The headers that were set. */
    public Map<String, String> headers() {
        return Map.copyOf(headers);
    }

    /** The bytes of the body; none if it has no body. */
    public byte[] content() {
        return body.clone();
    }

    /** The method and the path. Parameters and headers are left out, because they may be confidential. */
    @Override
    public String toString() {
        int query = target.indexOf('?');
        return method + " " + (query < 0 ? target : target.substring(0, query));
    }

    boolean asksForEvents() {
        return headers.getOrDefault("Accept", "").startsWith(EVENT_STREAM);
    }

    boolean onlyReads() {
        return method.equals("GET");
    }

    @Nullable
    String key() {
        return headers.get(IDEMPOTENCY_KEY);
    }

    /** The JDK's own check would quote the value, which may be a key. */
    static String requirePrintable(String value, String what) {
        boolean printable = !value.isEmpty() && value.equals(value.strip());
        for (int i = 0; i < value.length(); i++) {
            printable &= value.charAt(i) >= ' ' && value.charAt(i) <= '~';
        }
        if (!printable) {
            throw new IllegalArgumentException(
                    what + " must be printable ASCII characters, without spaces at its beginning or end");
        }
        return value;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
