package dev.rensa.client.http;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Sends calls to one wallet service, and repeats them where that is safe. Threads may share it. */
public final class WalletConnection implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final String STRICT = "handling=strict";

    private final URI base;
    private final Supplier<Map<String, String>> credentials;
    private final Duration timeout;
    private final Duration retryTime;
    private final HttpClient http;
    private final boolean ownsClient;
    private volatile boolean closed;

    /**
     * Creates one. {@code Rensa.builder} is the usual way.
     *
     * @param credentials the headers that identify the caller, asked for each attempt
     * @param timeout how long one attempt may take, in addition to its wait for finality
     * @param retryTime how long after the first failure a call is repeated
     * @param client null for a client of its own
     */
    public WalletConnection(
            URI base,
            Supplier<Map<String, String>> credentials,
            Duration timeout,
            Duration retryTime,
            @Nullable HttpClient client) {
        boolean web = "http".equals(base.getScheme()) || "https".equals(base.getScheme());
        if (!web
                || base.getHost() == null
                || base.getUserInfo() != null
                || base.getQuery() != null
                || base.getFragment() != null) {
            throw new IllegalArgumentException(
                    "the wallet's URL must look like http://127.0.0.1:8090, without a password or parameters");
        }
        if (client != null && client.followRedirects() != HttpClient.Redirect.NEVER) {
            throw new IllegalArgumentException(
                    "the HTTP client must not follow redirects, which would pass the key on");
        }
        this.base = URI.create(base.toString().replaceFirst("/+$", ""));
        this.credentials = credentials;
        this.timeout = timeout;
        this.retryTime = retryTime;
        this.ownsClient = client == null;
        this.http = client == null ? newClient(base) : client;
    }

    private static HttpClient newClient(URI base) {
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (base.getScheme().equals("http")) {
            client.sslContext(new NoTls()).sslParameters(new SSLParameters());
        }
        return client.build();
    }

    /** The URL of the wallet service. */
    public URI url() {
        return base;
    }

    /**
     * Sends a call and reads its JSON. An answer without a body is an empty object.
     *
     * @throws RefusalException if the wallet refused it
     * @throws WalletUnavailableException if it failed and changed nothing
     * @throws UnknownOutcomeException if it failed and may have changed something
     */
    public JsonObject json(HttpCall call) {
        return send(call, json -> json);
    }

    /** The same, with a reader that throws {@link IllegalArgumentException} for an answer that it cannot use. */
    public <T> T send(HttpCall call, Function<JsonObject, T> reader) {
        return send(call, (json, repeated) -> reader.apply(json));
    }

    /** The same. The reader also learns whether the wallet had accepted the call before this client first sent it. */
    public <T> T send(HttpCall call, BiFunction<JsonObject, Boolean, T> reader) {
        AtomicBoolean mayHaveArrived = new AtomicBoolean();
        return repeat(call, () -> {
            try {
                return read(call, (json, replayed) -> reader.apply(json, replayed && !mayHaveArrived.get()));
            } catch (FailedAttempt failure) {
                // The wallet may then replay this client's own attempt.
                mayHaveArrived.compareAndSet(false, failure.uncertain);
                throw failure;
            }
        });
    }

    private <T> T read(HttpCall call, BiFunction<JsonObject, Boolean, T> reader) throws FailedAttempt {
        AtomicBoolean replayed = new AtomicBoolean();
        byte[] body = exchange(
                call,
                HttpResponse.BodySubscribers.ofByteArray(),
                headers ->
                        replayed.set(headers.allValues("Idempotency-Replayed").contains("true")));
        try {
            return reader.apply(
                    body.length == 0 ? JsonObject.EMPTY : JsonObject.parse(new String(body, StandardCharsets.UTF_8)),
                    replayed.get());
        } catch (IllegalArgumentException e) {
            throw FailedAttempt.unreadable(base, e);
        }
    }

    /** Sends a call and returns its body unchanged. It fails like {@link #json}. */
    public byte[] bytes(HttpCall call) {
        return repeat(call, () -> exchange(call, HttpResponse.BodySubscribers.ofByteArray(), headers -> {}));
    }

    /** Opens an endless answer, in one attempt. It fails like {@link #json}. */
    public StreamedLines lines(HttpCall call) {
        try {
            return exchange(call, new StreamedLines().subscriber(), headers -> {});
        } catch (FailedAttempt failure) {
            throw failure.unchanged(call);
        }
    }

    /** How long after its first failure a call is repeated. */
    public Duration retryTime() {
        return retryTime;
    }

    /** Closes its own HTTP client after running calls have ended. On Java 17 the garbage collector does that. */
    @Override
    public void close() {
        closed = true;
        if (ownsClient && (Object) http instanceof AutoCloseable) {
            try {
                // Unlike close, this does not wait for open event streams. Java 17 has neither method.
                HttpClient.class.getMethod("shutdown").invoke(http);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the HTTP client could not be closed", e);
            }
        }
    }

    private interface Attempt<T> {
        T run() throws FailedAttempt;
    }

    private <T> T repeat(HttpCall call, Attempt<T> attempt) {
        RetryPauses pauses = null;
        // A later refusal does not end the doubt: a locked vault or a revoked key says nothing about the first attempt.
        boolean inDoubt = false;
        while (true) {
            try {
                return attempt.run();
            } catch (FailedAttempt failure) {
                pauses = pauses == null ? new RetryPauses(retryTime) : pauses;
                inDoubt |= failure.uncertain && !call.onlyReads();
                boolean safe = call.repeatable || !failure.uncertain;
                if (!safe || !failure.temporary || !pauses.pause(failure.retryAfter)) {
                    throw inDoubt
                            ? new UnknownOutcomeException(
                                    call + " failed: " + failure.getMessage(), call.key(), failure.getCause())
                            : failure.unchanged(call);
                }
            } catch (RuntimeException e) {
                // For example, the supplier of tokens failed before a repetition.
                throw inDoubt ? new UnknownOutcomeException(call + " could not be repeated", call.key(), e) : e;
            }
        }
    }

    /** The JDK's own time limit ends with the headers, so this one waits for the body as well. */
    private <T> T exchange(HttpCall call, HttpResponse.BodySubscriber<T> success, Consumer<HttpHeaders> headers)
            throws FailedAttempt {
        if (closed) {
            throw new IllegalStateException("this client of Rensa is closed");
        }
        CompletableFuture<HttpResponse<Attempt<T>>> answer = http.sendAsync(request(call), head -> {
            headers.accept(head.headers());
            boolean succeeded = head.statusCode() / 100 == 2;
            if (succeeded && (!call.needsStrictHandling() || wasStrict(head.headers()))) {
                return HttpResponse.BodySubscribers.mapping(success, body -> () -> body);
            }
            return HttpResponse.BodySubscribers.mapping(HttpResponse.BodySubscribers.ofByteArray(), body -> () -> {
                throw succeeded
                        ? FailedAttempt.unconfirmed(base)
                        : FailedAttempt.answered(head.statusCode(), head.headers(), body);
            });
        });
        try {
            return answer.get(timeout.plus(call.waiting).toMillis(), TimeUnit.MILLISECONDS)
                    .body()
                    .run();
        } catch (ExecutionException e) {
            throw FailedAttempt.unanswered(base, Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw FailedAttempt.unanswered(base, e);
        } catch (InterruptedException e) {
            answer.cancel(true);
            throw FailedAttempt.interrupted(e);
        }
    }

    private static boolean wasStrict(HttpHeaders headers) {
        return headers.allValues("Preference-Applied").stream()
                .flatMap(header -> Stream.of(header.split(",", -1)))
                .anyMatch(preference -> preference.strip().equalsIgnoreCase(STRICT));
    }

    private HttpRequest request(HttpCall call) {
        long seconds = call.waiting.toSeconds();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + call.target))
                .method(
                        call.method,
                        call.body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(call.body))
                .header("Accept", "application/json, application/problem+json")
                .header("Prefer", seconds > 0 ? STRICT + ", wait=" + seconds : STRICT);
        credentials.get().forEach((name, value) -> request.header(name, HttpCall.requirePrintable(value, "the key")));
        call.headers.forEach(request::setHeader);
        return request.build();
    }
}
