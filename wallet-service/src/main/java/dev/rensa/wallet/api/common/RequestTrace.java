package dev.rensa.wallet.api.common;

import dev.rensa.service.trace.TraceIds;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;

/** Gives each request a trace id: that of its {@code traceparent}, or a new one. The answer has it in a header. */
@Singleton
public final class RequestTrace {

    public static final String HEADER = "Trace-Id";

    /** The refusals of the guards need the id too. */
    private static final int BEFORE_ALL_GUARDS = -10_000;

    private final CurrentVertxRequest request;

    RequestTrace(CurrentVertxRequest request) {
        this.request = request;
    }

    /** The current request's trace id: 32 hex digits in lower case. */
    public String id() {
        return request.getCurrent().get(HEADER);
    }

    static void install(@Observes Router router) {
        router.route().order(BEFORE_ALL_GUARDS).handler(RequestTrace::begin);
    }

    private static void begin(RoutingContext context) {
        List<String> parents = context.request().headers().getAll(TraceIds.TRACEPARENT);
        String id = parents.size() == 1
                ? TraceIds.parse(parents.getFirst()).orElseGet(TraceIds::random)
                : TraceIds.random();
        context.put(HEADER, id);
        context.response().putHeader(HEADER, id);
        TraceIds.enter(id);
        context.next();
    }
}
