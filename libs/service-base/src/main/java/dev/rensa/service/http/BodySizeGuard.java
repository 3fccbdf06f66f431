package dev.rensa.service.http;

import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Refuses a body that is too large for its path, before it is read. The framework would give no explanation. */
@ApplicationScoped
public class BodySizeGuard {

    /** The setting for the largest body of any request. */
    public static final String MAX_BODY_SETTING = "quarkus.http.limits.max-body-size";

    /** The position among the handlers of a request. Lower numbers run first. */
    public static final int ORDER = -1_000;

    /** After the framework has noted its own limit for the body. */
    private static final int AFTER_THE_FRAMEWORK = -1;

    private static final String ROUTE_LIMIT_KEY = "rensa.route-body-limit";

    /**
     * A limit for bodies.
     *
     * @param source the setting or the rule that it comes from
     */
    public record Limit(long bytes, String source) {

        public ProblemException exceeded() {
            return new ProblemException(
                    HttpProblem.BODY_TOO_LARGE, "the body is larger than " + bytes + " bytes (" + source + ")");
        }
    }

    private final HttpRules rules;
    private final Limit general;

    BodySizeGuard(HttpRules rules, @ConfigProperty(name = MAX_BODY_SETTING) MemorySize maxBody) {
        this.rules = rules;
        this.general = new Limit(maxBody.asLongValue(), MAX_BODY_SETTING);
    }

    /** The declared length of a body; 0 if there is none. The HTTP decoder has refused a length that is no number. */
    public static long declaredBytes(RoutingContext context) {
        String length = context.request().getHeader(HttpHeaders.CONTENT_LENGTH);
        return length == null ? 0 : Long.parseLong(length);
    }

    /** The limit for the body of a request. */
    public Limit limit(RoutingContext context) {
        Limit ofRoute = context.get(ROUTE_LIMIT_KEY);
        return ofRoute != null ? ofRoute : limitAt(Routes.plain(context.normalizedPath()));
    }

    /**
     * Applies the limit of the route that a request has reached. The framework accepts unusual spellings of a path,
     * which the earlier check takes for another path.
     *
     * @throws ProblemException if the declared length exceeds it
     */
    void checkRoute(Route route, RoutingContext context) {
        Limit limit = limitAt(route.template());
        context.put(ROUTE_LIMIT_KEY, limit);
        if (declaredBytes(context) > limit.bytes()) {
            throw limit.exceeded().withHeader("Connection", "close");
        }
    }

    private Limit limitAt(String path) {
        return rules.bodyLimit(path)
                .filter(own -> own.bytes() < general.bytes())
                .orElse(general);
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::check);
        router.route().order(AFTER_THE_FRAMEWORK).handler(this::limitUndeclared);
    }

    private void check(RoutingContext context) {
        Limit limit = limit(context);
        long declared = declaredBytes(context);
        if (declared > general.bytes()) {
            ProblemResponses.sendAndClose(context, limit.exceeded());
        } else if (declared > limit.bytes()) {
            // The header tells the client that it need not send the rest.
            ProblemResponses.send(context, limit.exceeded().withHeader("Connection", "close"));
        } else {
            context.next();
        }
    }

    /** The framework counts a body without a declared length while it is read. */
    private void limitUndeclared(RoutingContext context) {
        if (!context.request().headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            context.put(VertxHttpRecorder.MAX_REQUEST_SIZE_KEY, limit(context).bytes());
        }
        context.next();
    }
}
