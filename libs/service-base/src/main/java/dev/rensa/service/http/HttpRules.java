package dev.rensa.service.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.jackson.ObjectMapperCustomizer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a service does differently from the others. Each service has one bean of this type. The framework creates it
 * before the settings are available, so it must look them up when a request needs them.
 */
public interface HttpRules extends ObjectMapperCustomizer {

    /** The service's name in messages, such as {@code node}. */
    String service();

    /** Configures the service's JSON mapper, with {@link StrictJson}. */
    @Override
    void customize(ObjectMapper json);

    /** Which queries the service refuses. */
    QueryRules queries();

    /** Whether a path belongs to the API. Other paths are pages, which check their queries themselves. */
    default boolean isApi(String path) {
        return true;
    }

    /** The status of a response to OPTIONS. */
    default int optionsStatus() {
        return 200;
    }

    /** The limit for bodies at a path, if it is lower than the framework's. */
    default Optional<BodySizeGuard.Limit> bodyLimit(String path) {
        return Optional.empty();
    }

    /**
     * Authorises a call that is marked {@code @Administrative}.
     *
     * @throws ProblemException if the caller may not make it
     */
    default void requireAdmin(HttpServerRequest request) {
        throw new IllegalStateException("the " + service() + " has no rule for administrative calls");
    }

    /** The problem for an exception that is expected, and so is not logged. Null for all others. */
    @Nullable
    ProblemException refusal(Throwable e);

    /** The problem for a failure of the service, which is logged. Null gives {@code internal-error}. */
    @Nullable
    ProblemException failure(Throwable e);
}
