package dev.rensa.service.http;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps what callers and nodes send from creating metric series without bound. Requests are labelled with their routes.
 * The framework would use the raw path of a request that reaches no resource method, and such paths also show ids.
 */
@Singleton
public class RouteLabels {
    private static final Pattern FILE = Pattern.compile("/(assets|webjars|_static)/.+\\.(js|css|svg|png|txt)");

    /** A caller can send any word as its method. */
    private static final Set<String> METHODS =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "CONNECT");

    /** The framework's own labels, which are no paths. */
    private static final Set<String> NO_PATHS = Set.of("NOT_FOUND", "REDIRECTION", "UNKNOWN", "root");

    /** Calls to nodes are labelled with route and status, and a node can answer with any status. */
    static final int MAX_CLIENT_METERS = 2_000;

    @Produces
    @Singleton
    MeterFilter boundedClients() {
        MeterFilter limit = MeterFilter.maximumAllowableMetrics(MAX_CLIENT_METERS);
        return new MeterFilter() {
            @Override
            public MeterFilterReply accept(Meter.Id id) {
                return id.getName().startsWith("http.client.") ? limit.accept(id) : MeterFilterReply.NEUTRAL;
            }
        };
    }

    @Produces
    @Singleton
    MeterFilter byRoute(Routes routes) {
        return new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                if (!id.getName().startsWith("http.server.")) {
                    return id;
                }
                String method = id.getTag("method");
                Meter.Id known =
                        method == null || METHODS.contains(method) ? id : id.withTag(Tag.of("method", "OTHER"));
                String path = id.getTag("uri");
                return path == null || NO_PATHS.contains(path) || routes.isTemplate(path)
                        ? known
                        : known.withTag(Tag.of("uri", label(routes, path)));
            }
        };
    }

    private static String label(Routes routes, String path) {
        return FILE.matcher(path).matches()
                ? "FILE"
                : routes.at(path).stream().map(Route::template).findFirst().orElse("UNKNOWN");
    }
}
