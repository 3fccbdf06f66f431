package dev.rensa.wallet.api;

import dev.rensa.service.http.BodySizeGuard;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Reads small JSON bodies before a request gets its thread. Otherwise the thread would wait for the body, which takes
 * longer than accepting a transfer. Resources read larger bodies after authentication.
 */
@Singleton
class SmallBodies {

    /** Largest body in bytes that is read before authentication. A transfer with the longest memo needs half of it. */
    static final int MAX_BYTES = 4096;

    /** Runs after the body limit and the rate limit. */
    private static final int AFTER_THE_LIMITS = 0;

    private final BodyHandler reader = BodyHandler.create(false).setBodyLimit(MAX_BYTES);
    private final Duration timeout;

    /** Takes the framework's timeout for other bodies. */
    SmallBodies(@ConfigProperty(name = "quarkus.http.read-timeout") Duration timeout) {
        this.timeout = timeout;
    }

    void install(@Observes Filters filters) {
        filters.register(this::read, AFTER_THE_LIMITS);
    }

    /** The framework would log an error. The reader fails with status 200, unlike a call to another server. */
    void ignoreClientsThatHangUp(@Observes Router router) {
        router.route().failureHandler(request -> {
            if (request.statusCode() != 200 || !(request.failure() instanceof HttpClosedException)) {
                request.next();
            }
        });
    }

    void read(RoutingContext request) {
        HttpServerRequest message = request.request();
        if (!isSmall(BodySizeGuard.declaredBytes(request)) || !isJsonSentAtOnce(message)) {
            request.next();
            return;
        }
        long timer = request.vertx().setTimer(timeout.toMillis(), late -> {
            // The message cannot tell this: it does not count as ended while the framework has paused it.
            if (request.body().isEmpty()) {
                message.connection().close();
            }
        });
        request.addEndHandler(end -> request.vertx().cancelTimer(timer));
        reader.handle(request);
    }

    private static boolean isJsonSentAtOnce(HttpServerRequest message) {
        String type = message.getHeader(HttpHeaders.CONTENT_TYPE);
        return type != null
                && type.regionMatches(true, 0, MediaType.APPLICATION_JSON, 0, MediaType.APPLICATION_JSON.length())
                && !message.headers().contains(HttpHeaders.EXPECT);
    }

    /** An empty body produces no data, so a later reader would wait forever. */
    private static boolean isSmall(long length) {
        return length > 0 && length <= MAX_BYTES;
    }
}
