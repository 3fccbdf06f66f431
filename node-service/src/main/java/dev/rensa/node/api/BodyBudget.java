package dev.rensa.node.api;

import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.origin.RequestOrigin;
import io.quarkus.runtime.configuration.MemorySize;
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

    static final String RETRY_SECONDS = "1";

    /** Runs after the length check ({@link RouteProblems}) and before the body is read. */
    private static final int BEFORE_ALL_OTHERS = -9_999;

    private final BodyLimits limits;
    private final long uncounted;
    private final BodyMemory memory;

    BodyBudget(
            BodyLimits limits,
            ApiSettings settings,
            @ConfigProperty(name = RouteProblems.MAX_BODY_SETTING) MemorySize maxBody) {
        this.limits = limits;
        this.uncounted = settings.maxTransactionBodyBytes();
        this.memory = new BodyMemory(LARGEST_BODIES * maxBody.asLongValue());
    }

    void register(@Observes Router router) {
        router.route().order(BEFORE_ALL_OTHERS).handler(this::admit);
    }

    private void admit(RoutingContext context) {
        if (bytes(context) <= uncounted) {
            context.next();
            return;
        }
        String address = address(context);
        if (memory.hasRoom(address, Math.max(1, RouteProblems.declaredBytes(context)), millis())) {
            ArrivingBody body = new ArrivingBody(memory, address, BodyBudget::millis);
            context.put(ArrivingBody.KEY, body);
            demandPace(context, body);
            context.addEndHandler(ended -> giveBack(context, body, ended.succeeded()));
            context.next();
        } else {
            context.response().putHeader(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
            RouteProblems.refuseUnread(context, HttpProblems.of(noRoom()));
        }
    }

    /** The error for a body that does not fit into the budget. */
    static Rejection noRoom() {
        return new Rejection(
                RejectionReason.NOT_READY,
                "the memory for request bodies is in use (twice " + RouteProblems.MAX_BODY_SETTING
                        + ", at most half of it per address); try again in a second");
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
                ? limits.of(context.request().path()).bytes()
                : RouteProblems.declaredBytes(context);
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
