package dev.rensa.service.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/** Checks a call against its route, before its parameters and its body are read. */
@Singleton
public class CallGuard {

    private static final Logger AUDIT = Logger.getLogger("dev.rensa.audit");

    private final Routes routes;
    private final HttpRules rules;
    private final BodySizeGuard sizes;

    CallGuard(Routes routes, HttpRules rules, BodySizeGuard sizes) {
        this.routes = routes;
        this.rules = rules;
        this.sizes = sizes;
    }

    @ServerRequestFilter
    public void check(SimpleResourceInfo resource, RoutingContext context) {
        Route route = routes.of(resource);
        sizes.checkRoute(route, context);
        HttpServerRequest request = context.request();
        if (route.administrative()) {
            rules.requireAdmin(request);
            logWhenAnswered(context);
        }
        if (!MethodGuard.reads(request)) {
            checkKey(route, request);
        }
        if (request.query() != null && rules.isApi(route.template())) {
            rules.queries().check(route.query().keySet(), context.queryParams(), route.call());
            IgnoredParameters.report(route.query().keySet(), context);
        }
    }

    private static void checkKey(Route route, HttpServerRequest request) {
        if (!request.headers().contains(IgnoredKey.NAME)) {
            request.headers().forEach((name, _) -> refuseMisspeltKey(name));
        } else if (!route.readsKey()) {
            IgnoredKey.report(request, "leave it out, and check the call's effect before you repeat the call");
        }
    }

    /** A client that sends {@code X-Idempotency-Key} would pay again with each repetition. */
    private static void refuseMisspeltKey(String header) {
        // Most headers are shorter, and each sale passes here.
        if (header.length() >= IgnoredKey.NAME.length() - 2 && InputNames.resembles(header, IgnoredKey.NAME)) {
            throw ProblemException.malformed("the header `" + JsonProblems.printable(header)
                    + "` has no effect: write `" + IgnoredKey.NAME + "` if this call takes a key");
        }
    }

    /** Refused callers are left out, because anybody could fill the log with them. Pages repeat their reads. */
    private static void logWhenAnswered(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (!MethodGuard.reads(request)) {
            String call = request.method() + " " + request.path() + " from " + request.remoteAddress();
            context.addEndHandler(end -> AUDIT.infof(
                    "%s: %s", call, end.succeeded() ? context.response().getStatusCode() : "the caller has left"));
        }
    }
}
