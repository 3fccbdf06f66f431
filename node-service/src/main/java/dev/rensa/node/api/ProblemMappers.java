package dev.rensa.node.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import dev.rensa.node.chain.StorageException;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.limit.RateLimitedLog;
import io.vertx.core.http.HttpClosedException;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Maps every exception that ends a request to a problem document. */
@Singleton
class ProblemMappers {

    private static final Logger LOG = Logger.getLogger(ProblemMappers.class);

    /** Maximum number of stack traces per minute that requests can cause. */
    static final int FAILURES_PER_MINUTE = 6;

    /** Maximum number of causes to inspect, because a chain of causes may be cyclic. */
    private static final int MAX_CAUSES = 10;

    private final RateLimitedLog failures = new RateLimitedLog(LOG, FAILURES_PER_MINUTE);

    @ServerExceptionMapper
    Response map(ProblemException e) {
        return HttpProblems.response(e.rejection());
    }

    @ServerExceptionMapper
    Response map(MalformedException e) {
        return HttpProblems.response(e.rejection());
    }

    /** Needed in addition to the mapper of the superclass, because the framework's own mapper would take precedence. */
    @ServerExceptionMapper(priority = 1)
    Response map(MismatchedInputException e) {
        return HttpProblems.response(JsonProblems.of(e));
    }

    @ServerExceptionMapper(priority = 1)
    Response map(JsonProcessingException e) {
        return HttpProblems.response(JsonProblems.of(e));
    }

    @ServerExceptionMapper
    Response map(StorageException e) {
        failures.error(() -> "The storage could not be read for a request", e);
        return HttpProblems.response(
                new Rejection(RejectionReason.STORAGE_FAILURE, "the node cannot read its storage; its log says why"));
    }

    @ServerExceptionMapper
    Response map(WebApplicationException e, ContainerRequestContext request) {
        if (e.getCause() instanceof JsonProcessingException json) {
            return HttpProblems.response(JsonProblems.of(json));
        }
        int status = e.getResponse().getStatus();
        // Jakarta REST reports a non-numeric parameter as "not found", but it is a bad request.
        if (status == 404 && e.getCause() != null) {
            return HttpProblems.response(new Rejection(
                    RejectionReason.MALFORMED_REQUEST, "a parameter of the query or the path is not a whole number"));
        }
        return HttpProblems.response(
                status,
                request.getMethod(),
                request.getUriInfo().getRequestUri().getRawPath());
    }

    @ServerExceptionMapper
    Response map(Exception e) {
        if (isOfTheConnection(e)) {
            LOG.debug("A client disconnected before its request ended", e);
            return HttpProblems.response(HttpProblems.of(400)).build();
        }
        failures.error(() -> "A request failed with an internal error", e);
        return HttpProblems.response(new Rejection(
                RejectionReason.INTERNAL_ERROR, "the node failed to answer this request; its log says why"));
    }

    /** Disk errors arrive as {@link StorageException}, so any other I/O error comes from the client's connection. */
    private static boolean isOfTheConnection(Exception e) {
        Throwable cause = e;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof IOException || cause instanceof HttpClosedException) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
