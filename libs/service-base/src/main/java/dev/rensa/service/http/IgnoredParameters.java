package dev.rensa.service.http;

import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * Reports the undeclared query parameters that {@link QueryRules} lets pass. They are refused only on request, because
 * caches and proxies add parameters.
 */
final class IgnoredParameters {

    static final String HEADER = "Rensa-Ignored-Parameters";

    /** These limits keep the header below what proxies accept. */
    private static final int MAX_NAMES = 10;

    private static final int MAX_NAME_LENGTH = 32;

    private IgnoredParameters() {}

    /**
     * Names them in a response header, or confirms to a strict request that there are none.
     *
     * @throws ProblemException if the request prefers strict handling
     */
    static void report(Set<String> declared, RoutingContext context) {
        // The framework reads a name in any case.
        List<String> ignored = context.queryParams().names().stream()
                .filter(given -> declared.stream().noneMatch(given::equalsIgnoreCase))
                .limit(MAX_NAMES)
                .toList();
        boolean isStrict = PreferHeader.isStrict(context.request());
        if (ignored.isEmpty()) {
            if (isStrict) {
                // The library and the pages of release 0.8 refuse a filtered list without this confirmation.
                PreferHeader.confirm(context.request(), PreferHeader.STRICT);
            }
            return;
        }
        if (isStrict) {
            throw QueryRules.undeclared(ignored.getFirst(), declared);
        }
        context.response()
                .headers()
                .add(
                        HEADER,
                        String.join(
                                ", ",
                                ignored.stream().map(IgnoredParameters::encoded).toList()))
                .add("Vary", PreferHeader.NAME);
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)), StandardCharsets.UTF_8);
    }
}
