package dev.rensa.node.api.budget;

import dev.rensa.node.api.ApiSettings;
import dev.rensa.node.api.Submissions;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.BodySizeGuard;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.service.origin.RequestOrigin;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total memory of all request bodies. Bytes are reserved as they are read and released with the response. If
 * no memory is left, the client is asked to retry. Bodies with a single transaction are not counted, because
 * {@link Submissions} limits those.
 */
@ApplicationScoped
class BodyBudget {

    /**
     * The budget, in bodies of maximum size. A decoded batch needs about four times its size, so the budget is a
     * quarter of 512 MiB.
     */
    private static final int LARGEST_BODIES = 2;

    /** How often arriving bodies are checked. */
    private static final long CHECK_MILLIS = 500;

    /** How long a body still counts after its client disconnected early. The batch may still be in progress. */
    private static final long LEFT_MILLIS = 5_000;

    /** After {@link BodySizeGuard} has told the framework the limit of a chunked body. */
    private static final int BEFORE_THE_BODY = 0;

    private final BodySizeGuard sizes;
    private final long uncounted;
    private final BodyMemory memory;

    BodyBudget(
            BodySizeGuard sizes,
            ApiSettings settings,
            @ConfigProperty(name = BodySizeGuard.MAX_BODY_SETTING) MemorySize maxBody) {
        this.sizes = sizes;
        this.uncounted = settings.maxTransactionBodyBytes();
        this.memory = new BodyMemory(LARGEST_BODIES * maxBody.asLongValue());
    }

    void register(@Observes Router router) {
        router.route().order(BodySizeGuard.ORDER + 1).handler(this::admit);
        router.route().order(BEFORE_THE_BODY).handler(BodyBudget::leaveChunksToTheCounter);
    }

    /** The framework would end a chunked body that is too large without an explanation. */
    private static void leaveChunksToTheCounter(RoutingContext context) {
        if (!context.request().headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            context.put(VertxHttpRecorder.MAX_REQUEST_SIZE_KEY, Long.MAX_VALUE);
        }
        context.next();
    }

    private void admit(RoutingContext context) {
        if (bytes(context) <= uncounted) {
            context.next();
            return;
        }
        String address = address(context);
        if (memory.hasRoom(address, Math.max(1, BodySizeGuard.declaredBytes(context)), millis())) {
            ArrivingBody body = new ArrivingBody(memory, address, BodyBudget::millis);
            context.put(ArrivingBody.KEY, body);
            demandPace(context, body);
            context.addEndHandler(ended -> giveBack(context, body, ended.succeeded()));
            context.next();
        } else {
            ProblemResponses.sendAndClose(context, noRoom());
        }
    }

    /** The problem of a body that does not fit into the budget. */
    static ProblemException noRoom() {
        return noRoom("request bodies is in use (twice " + BodySizeGuard.MAX_BODY_SETTING
                + ", at most half of it per address)");
    }

    static ProblemException noRoom(String what) {
        return new ProblemException(RejectionReason.NOT_READY, "the memory for " + what + "; try again in a second")
                .withHeader("Retry-After", 1);
    }

    /** The client's address; null for loopback, which all local clients share. */
    private static @Nullable String address(RoutingContext context) {
        RequestOrigin origin = RequestOrigin.of(context.request());
        return origin.address().isEmpty() || origin.isOnLoopback() ? null : origin.address();
    }

    private static long millis() {
        return System.nanoTime() / 1_000_000;
    }

    /** The maximum size of a body. For a chunked body, this is the limit of its path. */
    private long bytes(RoutingContext context) {
        return context.request().headers().contains(HttpHeaders.TRANSFER_ENCODING)
                ? sizes.limit(context).bytes()
                : BodySizeGuard.declaredBytes(context);
    }

    private static void giveBack(RoutingContext context, ArrivingBody body, boolean answered) {
        if (answered || !context.request().isEnded()) {
            body.ended();
        } else {
            context.vertx().setTimer(LEFT_MILLIS, timer -> body.ended());
        }
    }

    private static void demandPace(RoutingContext context, ArrivingBody body) {
        long timer = context.vertx().setPeriodic(CHECK_MILLIS, look -> {
            if (!context.request().isEnded() && body.isTooSlow()) {
                context.request().connection().close();
            }
        });
        context.addEndHandler(ended -> context.vertx().cancelTimer(timer));
    }
}
