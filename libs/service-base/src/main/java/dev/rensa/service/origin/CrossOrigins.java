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
 * The origins that {@code quarkus.http.cors.*} permits. Quarkus' own filter answers preflights and checks methods. It
 * runs after the guards, so they ask this class.
 */
@Singleton
public final class CrossOrigins {
    private static final String SETTING = "quarkus.http.cors.";
    private static final int BEFORE_THE_GUARDS = -3_000;

    private final boolean enabled;
    private final List<String> origins;
    private final boolean permitsAll;
    private final List<Pattern> patterns;
    private final boolean credentials;
    private final Optional<String> exposedHeaders;

    CrossOrigins(Config config) {
        enabled = config.getOptionalValue(SETTING + "enabled", Boolean.class).orElse(false);
        origins = config.getOptionalValues(SETTING + "origins", String.class)
                .filter(_ -> enabled)
                .orElse(List.of());
        permitsAll = origins.equals(List.of("*")) || origins.equals(List.of("/.*/"));
        patterns = origins.stream()
                .filter(origin -> origin.matches("/.*/"))
                .map(origin -> Pattern.compile(origin.substring(1, origin.length() - 1)))
                .toList();
        credentials = config.getOptionalValue(SETTING + "access-control-allow-credentials", Boolean.class)
                .orElse(!permitsAll);
        exposedHeaders = config.getOptionalValue(SETTING + "exposed-headers", String.class);
    }

    /** A request of a permitted page counts as that of a program. */
    public RequestOrigin admit(RequestOrigin origin) {
        return origin.page().filter(this::permits).isPresent()
                ? new RequestOrigin(origin.address(), origin.host(), Optional.empty(), origin.forwarded())
                : origin;
    }

    /** Whether a foreign page is permitted without being named. Any page can give itself the origin {@code null}. */
    public boolean isByWildcard(RequestOrigin origin) {
        return origin.isOfForeignPage()
                && origin.page()
                        .filter(page -> permits(page) && (page.equals("null") || !origins.contains(page)))
                        .isPresent();
    }

    void register(@Observes Router router) {
        if (enabled) {
            router.route().order(BEFORE_THE_GUARDS).handler(this::prepare);
        }
    }

    private boolean permits(String page) {
        return permitsAll
                || origins.contains(page)
                || patterns.stream().anyMatch(pattern -> pattern.matcher(page).matches());
    }

    private void prepare(RoutingContext context) {
        HttpServerRequest request = context.request();
        String page = request.getHeader(HttpHeaders.ORIGIN);
        if (page != null
                && request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD)) {
            MethodGuard.markPreflight(context);
        }
        context.addHeadersEndHandler(_ -> complete(context.response().headers(), page));
        context.next();
    }

    /** A permitted page may also read the refusal of a guard, such as 429. Caches must keep the origins apart. */
    private void complete(MultiMap headers, @Nullable String page) {
        headers.add(HttpHeaders.VARY, HttpHeaders.ORIGIN);
        if (page != null && permits(page) && !headers.contains(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN)) {
            headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, page);
            headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_CREDENTIALS, Boolean.toString(credentials));
            exposedHeaders.ifPresent(names -> headers.set(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, names));
        }
    }
}
