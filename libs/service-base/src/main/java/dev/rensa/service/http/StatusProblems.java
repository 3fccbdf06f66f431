package dev.rensa.service.http;

import dev.rensa.protocol.api.Problem;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.function.Function;

/** Explains the statuses with which the framework refuses a request, and names what the path supports. */
@Singleton
public class StatusProblems {

    private static final List<Integer> STATUSES = List.of(400, 404, 405, 406, 413, 415, 500, 503);

    private final Routes routes;
    private final HttpRules rules;
    private final BodySizeGuard sizes;

    StatusProblems(Routes routes, HttpRules rules, BodySizeGuard sizes) {
        this.routes = routes;
        this.rules = rules;
        this.sizes = sizes;
    }

    /** The problem of a request that is not valid HTTP, or whose client has disconnected. */
    public static ProblemException unreadable() {
        return ProblemException.malformed("the request cannot be read");
    }

    /** Covers the requests that end before they reach Jakarta REST. */
    void register(@Observes Router router) {
        STATUSES.forEach(status -> router.errorHandler(status, context -> {
            if (!context.response().headWritten()) {
                ProblemResponses.send(context, of(status, context));
            }
        }));
    }

    ProblemException of(int status, RoutingContext context) {
        return switch (status) {
            case 404, 405 -> noRoute(status, context);
            case 406 ->
                new ProblemException(
                        HttpProblem.NOT_ACCEPTABLE,
                        "the header Accept must include " + String.join(" or ", types(context, Route::produces)));
            case 413 -> sizes.limit(context).exceeded();
            case 415 -> unsupported(types(context, Route::consumes));
            case 503 ->
                new ProblemException(HttpProblem.NOT_READY, "the " + rules.service() + " is temporarily unavailable");
            default ->
                status >= 500
                        ? internalError()
                        : new ProblemException(
                                Problem.of(status, HttpProblem.MALFORMED_REQUEST.code(), "the request cannot be read"));
        };
    }

    ProblemException internalError() {
        return new ProblemException(
                HttpProblem.INTERNAL_ERROR,
                "the " + rules.service() + " failed to answer this request; its log says why");
    }

    /** The framework reports 404 for some paths that exist, and 405 for some that do not. */
    private ProblemException noRoute(int status, RoutingContext context) {
        String path = context.normalizedPath();
        boolean lacksMethod = routes.at(path).isEmpty()
                ? status == 405 && !rules.isApi(path)
                : served(context).isEmpty();
        return lacksMethod
                ? MethodGuard.notAllowed(routes.allowed(path))
                : new ProblemException(HttpProblem.NOT_FOUND, "this path does not exist: see /q/openapi");
    }

    /** Lists the supported media types in the message and in the header Accept (RFC 9110, 15.5.16). */
    private static ProblemException unsupported(List<String> types) {
        return new ProblemException(
                        HttpProblem.UNSUPPORTED_MEDIA_TYPE,
                        "send the body as " + String.join(" or ", types) + ", and name that type in Content-Type")
                .withHeader(HttpHeaders.ACCEPT, String.join(", ", types));
    }

    /** A route that declares no media types uses JSON. */
    private List<String> types(RoutingContext context, Function<Route, List<String>> declared) {
        List<String> types = served(context).stream()
                .flatMap(route -> declared.apply(route).stream())
                .distinct()
                .sorted()
                .toList();
        return types.isEmpty() ? List.of(MediaType.APPLICATION_JSON) : types;
    }

    private List<Route> served(RoutingContext context) {
        return routes.at(context.normalizedPath()).stream()
                .filter(route -> route.serves(context.request().method().name()))
                .toList();
    }
}
