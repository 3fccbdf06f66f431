package dev.rensa.service.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Locale;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/** Checks a call against its route, before its parameters and its body are read. */
@Singleton
public class CallGuard {

    static final String KEY = "Idempotency-Key";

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
        if (request.method().equals(HttpMethod.POST)) {
            checkKey(route, request);
        }
        if (request.query() != null && rules.isApi(route.template())) {
            rules.queries().check(route.query().keySet(), context.queryParams());
            PreferHeader.confirmStrictHandling(request);
        }
    }

    /** A client would trust an ignored key, and repeat its call. The other methods can be repeated without a key. */
    private static void checkKey(Route route, HttpServerRequest request) {
        if (!request.headers().contains(KEY)) {
            request.headers().forEach((name, _) -> refuseOtherNameOfKey(name));
        } else if (!route.readsKey()) {
            throw ProblemException.malformed("this call takes no `" + KEY
                    + "`: leave the header out. Unless the body has keys of its own, check the call's effect before"
                    + " you repeat the call");
        }
    }

    /** Other APIs call the header {@code X-Idempotency-Key}, for example. */
    private static void refuseOtherNameOfKey(String header) {
        if (header.toLowerCase(Locale.ROOT).contains("idempot")) {
            throw ProblemException.malformed("the header `" + JsonProblems.printable(header)
                    + "` has no effect: write `" + KEY + "` if this call takes a key");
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
