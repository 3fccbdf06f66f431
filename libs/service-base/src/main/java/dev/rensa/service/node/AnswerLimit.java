package dev.rensa.service.node;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Ends a request whose answer is too large or too slow. The REST client would collect a body without end. */
final class AnswerLimit implements Consumer<HttpClientRequest> {

    private static final long MAX_BYTES = 64 << 20;

    /** A genesis can have a million balances. */
    private static final long MAX_GENESIS_BYTES = 256 << 20;

    private final Duration bodyTimeout;

    AnswerLimit(Duration bodyTimeout) {
        this.bodyTimeout = bodyTimeout;
    }

    @Override
    public void accept(HttpClientRequest request) {
        request.response().onSuccess(response -> watch(request, response));
    }

    private void watch(HttpClientRequest request, HttpClientResponse response) {
        // The REST client would pass such a body to its multipart decoder, which knows no limit.
        if (response.headers().getAll(HttpHeaders.CONTENT_TYPE).stream()
                .anyMatch(type -> type.toLowerCase(Locale.ROOT).contains("multipart"))) {
            response.headers().remove(HttpHeaders.CONTENT_TYPE);
        }
        long limit = request.path().endsWith("/genesis") ? MAX_GENESIS_BYTES : MAX_BYTES;
        AtomicLong received = new AtomicLong();
        response.handler(chunk -> {
            if (received.addAndGet(chunk.length()) > limit) {
                request.reset(0, new IOException("it is larger than " + limit + " bytes"));
            }
        });
        Vertx vertx = Vertx.currentContext().owner();
        long timer = vertx.setTimer(
                bodyTimeout.toMillis(), _ -> request.reset(0, new TimeoutException("the answer does not end")));
        response.end().onComplete(_ -> vertx.cancelTimer(timer));
    }
}
