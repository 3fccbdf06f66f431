package dev.rensa.service.http;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.regex.Pattern;

/**
 * Labels the metrics of requests with their routes. The framework uses the raw path of a request that reaches no
 * resource method. Such paths show ids, and use up the limited number of labels.
 */
@Singleton
public class RouteLabels {
    private static final Pattern FILE = Pattern.compile("/(assets|webjars|_static)/.+\\.(js|css|svg|png|txt)");

    @Produces
    @Singleton
    MeterFilter byRoute(Routes routes) {
        return new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                String path = id.getName().startsWith("http.server.") ? id.getTag("uri") : null;
                // The framework's own labels, such as NOT_FOUND, are no paths.
                return path == null || !path.startsWith("/") || routes.isTemplate(path)
                        ? id
                        : id.withTag(Tag.of("uri", label(routes, path)));
            }
        };
    }

    private static String label(Routes routes, String path) {
        return FILE.matcher(path).matches()
                ? "FILE"
                : routes.at(path).stream().map(Route::template).findFirst().orElse("UNKNOWN");
    }
}
