package dev.rensa.service.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;

/**
 * Answers OPTIONS, and refuses a method that a path lacks. The framework would name the methods of all paths together.
 * It would also try other paths: {@code GET /transactions/batch} would ask for the transaction with the id
 * {@code batch}.
 */
@Singleton
public class MethodGuard {

    /** The position among the handlers of a request: after {@link BodySizeGuard}, and before the body is read. */
    public static final int ORDER = -800;

    private static final String PREFLIGHT_KEY = "rensa.preflight";

    private final Routes routes;
    private final HttpRules rules;

    MethodGuard(Routes routes, HttpRules rules) {
        this.routes = routes;
        this.rules = rules;
    }

    /** Whether a request has a method that changes nothing. */
    public static boolean reads(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    }

    /** Leaves an OPTIONS request to the framework's CORS filter. */
    public static void markPreflight(RoutingContext context) {
        context.put(PREFLIGHT_KEY, true);
    }

    public static boolean isPreflight(RoutingContext context) {
        return context.get(PREFLIGHT_KEY) != null;
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::check);
    }

    private void check(RoutingContext context) {
        String path = context.normalizedPath();
        HttpMethod method = context.request().method();
        if (isPreflight(context)) {
            context.next();
        } else if (method.equals(HttpMethod.OPTIONS)) {
            context.response()
                    .setStatusCode(rules.optionsStatus())
                    .putHeader(HttpHeaders.ALLOW, routes.allowed(path))
                    .end();
        } else if (routes.lacks(path, method.name())) {
            ProblemResponses.send(context, notAllowed(routes.allowed(path)));
        } else {
            context.next();
        }
    }

    static ProblemException notAllowed(String allowed) {
        return new ProblemException(HttpProblem.METHOD_NOT_ALLOWED, "this path supports only the methods " + allowed)
                .withHeader(HttpHeaders.ALLOW, allowed);
    }
}
