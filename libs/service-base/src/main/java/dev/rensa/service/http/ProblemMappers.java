package dev.rensa.service.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import dev.rensa.service.limit.RateLimitedLog;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Maps every exception that ends a request to a problem document. {@link HttpRules} knows a service's own ones. */
@Singleton
public class ProblemMappers {

    /** Maximum number of stack traces per minute that requests can cause. */
    static final int FAILURES_PER_MINUTE = 6;

    /** Maximum number of causes to inspect, because a chain of causes may be cyclic. */
    private static final int MAX_CAUSES = 10;

    private final RateLimitedLog failures =
            new RateLimitedLog(Logger.getLogger(ProblemMappers.class), FAILURES_PER_MINUTE);
    private final HttpRules rules;
    private final StatusProblems statuses;

    ProblemMappers(HttpRules rules, StatusProblems statuses) {
        this.rules = rules;
        this.statuses = statuses;
    }

    /** The first exception of a type among an exception and its causes. */
    public static <T> Optional<T> cause(Throwable e, Class<T> type) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    @ServerExceptionMapper
    public Response map(Exception e) {
        return ProblemResponses.of(problem(e));
    }

    /** Needed in addition to the mapper of the superclass, because the framework's own mapper would take precedence. */
    @ServerExceptionMapper(priority = 1)
    public Response mapMismatch(MismatchedInputException e) {
        return map(e);
    }

    /** The framework throws this for a request that it refuses, and wraps errors of parameters and bodies in it. */
    @ServerExceptionMapper
    public Response mapRefusal(WebApplicationException e, RoutingContext context) {
        if (e.getCause() instanceof JsonProcessingException json) {
            return map(json);
        }
        int status = e.getResponse().getStatus();
        // Jakarta REST reports a parameter that it cannot convert as "not found", but it is a bad request.
        return ProblemResponses.of(expected(e)
                .orElseGet(() -> status == 404 && e.getCause() != null
                        ? ProblemException.malformed("a parameter of the query or the path has the wrong type")
                        : statuses.of(status, context)));
    }

    /** The problem for an exception. Logs it if it is a failure of the service. */
    public ProblemException problem(Throwable thrown) {
        Throwable e = thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return expected(e).orElseGet(() -> {
            failures.error(() -> "A request failed", e);
            return Objects.requireNonNullElseGet(rules.failure(e), statuses::internalError);
        });
    }

    private Optional<ProblemException> expected(Throwable e) {
        return cause(e, ProblemException.class)
                .or(() -> Optional.ofNullable(rules.refusal(e)))
                .or(() -> e instanceof JsonProcessingException json
                        ? Optional.of(JsonProblems.of(json))
                        : Optional.empty());
    }
}
