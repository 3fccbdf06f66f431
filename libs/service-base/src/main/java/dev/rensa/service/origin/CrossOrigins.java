package dev.rensa.service.origin;

import dev.rensa.service.http.MethodGuard;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The CORS origins that {@code quarkus.http.cors.*} allows. Quarkus' CORS filter answers preflight requests and checks
 * methods. Our request guards, such as the check against cross-site requests, run before that filter. They therefore
 * ask this class whether an origin is allowed.
 */
@Singleton
public final class CrossOrigins {
    private static final String SETTING_PREFIX = "quarkus.http.cors.";
    private static final int ROUTE_ORDER_BEFORE_GUARDS = -3_000;

    private final boolean enabled;
    private final List<String> allowedOrigins;
    private final boolean allowsAnyOrigin;
    private final List<Pattern> allowedPatterns;
    private final boolean allowsCredentials;
    private final Optional<String> exposedHeaders;

    CrossOrigins(Config config) {
        enabled = config.getOptionalValue(SETTING_PREFIX + "enabled", Boolean.class)
                .orElse(false);
        allowedOrigins = config.getOptionalValues(SETTING_PREFIX + "origins", String.class)
                .filter(_ -> enabled)
                .orElse(List.of());
        allowsAnyOrigin = allowedOrigins.equals(List.of("*")) || allowedOrigins.equals(List.of("/.*/"));
        allowedPatterns = allowedOrigins.stream()
                .filter(origin -> origin.matches("/.*/"))
                .map(origin -> Pattern.compile(origin.substring(1, origin.length() - 1)))
                .toList();
        allowsCredentials = config.getOptionalValue(SETTING_PREFIX + "access-control-allow-credentials", Boolean.class)
                .orElse(!allowsAnyOrigin);
        exposedHeaders = config.getOptionalValue(SETTING_PREFIX + "exposed-headers", String.class);
    }

    /** Drops an allowed CORS origin, so that the guards treat the request like one from a non-browser client. */
    public RequestOrigin admit(RequestOrigin origin) {
        return origin.page().filter(this::isAllowed).isPresent()
                ? new RequestOrigin(origin.address(), origin.host(), Optional.empty(), origin.forwarded())
                : origin;
    }

    /**
     * Whether a cross-origin request is allowed only by a wildcard or a pattern. The origin {@code null} counts as a
     * wildcard even if it is listed, because any web page can send it.
     */
    public boolean isByWildcard(RequestOrigin origin) {
        return origin.isOfForeignPage()
                && origin.page()
                        .filter(originHeader -> isAllowed(originHeader)
                                && (originHeader.equals("null") || !allowedOrigins.contains(originHeader)))
                        .isPresent();
    }

    void register(@Observes Router router) {
        if (enabled) {
            router.route().order(ROUTE_ORDER_BEFORE_GUARDS).handler(this::handleRequest);
        }
    }

    private boolean isAllowed(String originHeader) {
        return allowsAnyOrigin
                || allowedOrigins.contains(originHeader)
                || allowedPatterns.stream()
                        .anyMatch(pattern -> pattern.matcher(originHeader).matches());
    }

    private void handleRequest(RoutingContext context) {
        HttpServerRequest request = context.request();
        String originHeader = request.getHeader(HttpHeaders.ORIGIN);
        if (originHeader != null
                && request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD)) {
            MethodGuard.markPreflight(context);
        }
        context.addHeadersEndHandler(_ -> addCorsHeaders(context.response().headers(), originHeader));
        context.next();
    }

    /**
     * Adds the CORS headers if a guard has answered before Quarkus' filter, so that the browser can read a refusal such
     * as 429. {@code Vary} keeps HTTP caches from serving one origin's response to another.
     */
    private void addCorsHeaders(MultiMap headers, @Nullable String originHeader) {
        headers.add(HttpHeaders.VARY, HttpHeaders.ORIGIN);
        if (originHeader != null
                && isAllowed(originHeader)
                && !headers.contains(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN)) {
            headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, originHeader);
            headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_CREDENTIALS, Boolean.toString(allowsCredentials));
            exposedHeaders.ifPresent(names -> headers.set(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, names));
        }
    }
}
