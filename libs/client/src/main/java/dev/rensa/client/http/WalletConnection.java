package dev.rensa.client.http;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends HTTP calls to one wallet service, and retries a failed call where a retry is safe. Thread-safe. */
public final class WalletConnection implements AutoCloseable {

    private final URI base;
    private final Supplier<Map<String, String>> credentials;
    private final Duration timeout;
    private final Duration retryTime;
    private final HttpLease http;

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
        if (Objects.requireNonNull(timeout, "timeout").compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the timeout must be at least 1 ms, not " + timeout);
        }
        this.base = URI.create(base.toString().replaceFirst("/+$", ""));
        this.credentials = credentials;
        this.timeout = RetryPauses.bounded(timeout);
        this.retryTime = Objects.requireNonNull(retryTime, "retryTime");
        this.http = new HttpLease(base, client);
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
        return send(call, mayHaveArrived, (json, replayed) -> reader.apply(json, replayed && !mayHaveArrived.get()));
    }

    /** Sends a call that stands for several. The reader also learns whether a failed attempt may have arrived. */
    public <T> T sendBatch(HttpCall call, BiFunction<JsonObject, Boolean, T> reader) {
        AtomicBoolean mayHaveArrived = new AtomicBoolean();
        return send(call, mayHaveArrived, (json, replayed) -> reader.apply(json, mayHaveArrived.get()));
    }

    /** What a single call would throw for a problem that a batch has got in its place. */
    public static RensaException failureOf(HttpCall single, int status, JsonObject problem, boolean mayHaveArrived) {
        FailedAttempt failure = FailedAttempt.answered(new RefusalException(status, problem), Duration.ZERO);
        return failure.thrown(single, !failure.coversEarlier && (mayHaveArrived || failure.uncertain));
    }

    private <T> T send(HttpCall call, AtomicBoolean mayHaveArrived, BiFunction<JsonObject, Boolean, T> reader) {
        return repeat(call, () -> {
            try {
                return read(call, reader);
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

    /** Opens a streaming response, without retries. Throws the same exceptions as {@link #json}. */
    public StreamedLines lines(HttpCall call) {
        StreamedLines lines = http.newStream();
        try {
            return exchange(call, lines.subscriber(), headers -> {});
        } catch (FailedAttempt failure) {
            lines.close();
            throw failure.thrown(call, false);
        } catch (RuntimeException e) {
            lines.close();
            throw e;
        }
    }

    /** How long after its first failure a call is repeated. */
    public Duration retryTime() {
        return retryTime;
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() {
        return http.isClosed();
    }

    /**
     * Ends its streams, and closes its own HTTP client after running calls have ended. On Java 17 the last thread ends
     * with the next garbage collection.
     */
    @Override
    public void close() {
        http.close();
    }

    private interface Attempt<T> {
        T run() throws FailedAttempt;
    }

    private <T> T repeat(HttpCall call, Attempt<T> attempt) {
        RetryPauses pauses = null;
        // After a lost answer, only a refusal with an outcome says that the earlier attempt was not accepted.
        boolean outcomeUnknown = false;
        while (true) {
            try {
                return attempt.run();
            } catch (FailedAttempt failure) {
                pauses = pauses == null ? new RetryPauses(retryTime) : pauses;
                outcomeUnknown = !failure.coversEarlier && (outcomeUnknown || (failure.uncertain && !call.onlyReads()));
                boolean safe = call.repeatable || !failure.uncertain;
                if (!safe || !failure.temporary || !pauses.pause(failure.retryAfter)) {
                    throw failure.thrown(call, outcomeUnknown);
                }
            } catch (RuntimeException e) {
                // For example, the supplier of tokens failed before a repetition.
                throw outcomeUnknown ? new UnknownOutcomeException(call + " could not be repeated", call.key(), e) : e;
            }
        }
    }

    /** Sends one attempt. The timeout includes the body, whereas the JDK's request timeout ends at the headers. */
    private <T> T exchange(HttpCall call, HttpResponse.BodySubscriber<T> success, Consumer<HttpHeaders> headers)
            throws FailedAttempt {
        // The JDK completes its own future in the common pool, which the application may block. This separate future
        // receives the body without that pool.
        CompletableFuture<Attempt<T>> answer = new CompletableFuture<>();
        CompletableFuture<HttpResponse<Attempt<T>>> sending = http.client().sendAsync(request(call), head -> {
            headers.accept(head.headers());
            HttpResponse.BodySubscriber<Attempt<T>> body = bodyOf(call, head, success);
            var unusedStage = body.getBody().thenAccept(answer::complete);
            return body;
        });
        var unused = sending.whenComplete((response, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else if (response.body() == null) {
                // The JDK skips the body when a proxy asks for a password before it opens a tunnel.
                answer.complete(() -> {
                    throw FailedAttempt.answered(response.statusCode(), response.headers(), new byte[0]);
                });
            }
        });
        try {
            return answer.get(timeout.plus(call.waiting).toMillis(), TimeUnit.MILLISECONDS)
                    .run();
        } catch (ExecutionException e) {
            throw FailedAttempt.unanswered(base, Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            sending.cancel(true);
            throw FailedAttempt.unanswered(base, e);
        } catch (InterruptedException e) {
            sending.cancel(true);
            throw FailedAttempt.interrupted(e);
        }
    }

    private <T> HttpResponse.BodySubscriber<Attempt<T>> bodyOf(
            HttpCall call, HttpResponse.ResponseInfo head, HttpResponse.BodySubscriber<T> success) {
        Optional<FailedAttempt> unusable = unusable(call, head);
        if (head.statusCode() / 100 == 2 && unusable.isEmpty()) {
            return HttpResponse.BodySubscribers.mapping(success, body -> () -> body);
        }
        return HttpResponse.BodySubscribers.mapping(HttpResponse.BodySubscribers.ofByteArray(), body -> () -> {
            throw unusable.orElseGet(() -> FailedAttempt.answered(head.statusCode(), head.headers(), body));
        });
    }

    /** Why an answer with a status of success is not what the call asked for. */
    private Optional<FailedAttempt> unusable(HttpCall call, HttpResponse.ResponseInfo head) {
        if (head.statusCode() / 100 != 2) {
            return Optional.empty();
        }
        String type = head.headers().firstValue("Content-Type").orElse("");
        return call.asksForEvents() && !type.split(";", -1)[0].strip().equalsIgnoreCase(HttpCall.EVENT_STREAM)
                ? Optional.of(FailedAttempt.noEventStream(base, head.statusCode()))
                : Optional.empty();
    }

    private HttpRequest request(HttpCall call) {
        long seconds = call.waiting.toSeconds();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + call.target))
                .method(
                        call.method,
                        call.body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(call.body))
                .header("Accept", "application/json, application/problem+json");
        if (seconds > 0) {
            request.header("Prefer", "wait=" + seconds);
        }
        credentials
                .get()
                .forEach((name, value) ->
                        request.header(name, HttpCall.requirePrintable(value, "the key or the header " + name)));
        call.headers.forEach(request::setHeader);
        return request.build();
    }
}
