package dev.rensa.explorer.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import dev.rensa.protocol.api.Problem;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Maps every error to a problem document. */
public final class ProblemMapper {

    private static final Logger LOG = Logger.getLogger(ProblemMapper.class);
    private static final int UNAVAILABLE = 503;
    private static final int INTERNAL = 500;

    private final Routes routes;

    ProblemMapper(Routes routes) {
        this.routes = routes;
    }

    /** Maps requests that the explorer rejects. */
    @ServerExceptionMapper
    public Response refused(ProblemException refused) {
        return answer(refused.problem());
    }

    /** A body whose fields are not of the type that is expected. */
    @ServerExceptionMapper
    public Response refused(MismatchedInputException refused) {
        return answer(JsonProblem.of(refused));
    }

    /** A body that is no JSON. */
    @ServerExceptionMapper
    public Response refused(JsonProcessingException refused) {
        return answer(JsonProblem.of(refused));
    }

    /** Maps requests that the framework rejects before they reach a resource. */
    @ServerExceptionMapper
    public Response refused(WebApplicationException refused, ContainerRequestContext request) {
        if (refused.getCause() instanceof JsonProcessingException json) {
            return answer(JsonProblem.of(json));
        }
        String path = request.getUriInfo().getPath();
        int status = refused.getResponse().getStatus();
        return switch (status) {
            case 404 -> notFound();
            case 405 -> QueryRules.isApi(request.getUriInfo()) && !routes.has(path) ? notFound() : notAllowed(path);
            case 406 -> {
                List<String> given = routes.given(path, request.getMethod());
                yield answer(Problem.of(
                        status,
                        "not-acceptable",
                        "This path cannot respond with a media type in the Accept header"
                                + (given.isEmpty() ? "." : ": it returns " + String.join(" or ", given) + ".")));
            }
            case 415 -> unsupported(path, request);
            default -> {
                String reason = refused.getResponse().getStatusInfo().getReasonPhrase();
                String code = reason.toLowerCase(Locale.ROOT).replace(' ', '-');
                yield answer(Problem.of(
                        status, code.isEmpty() ? "refused" : code, "The request cannot be answered: " + reason + "."));
            }
        };
    }

    private static Response notFound() {
        return answer(Problem.of(404, "not-found", "This path does not exist; /q/openapi lists all paths."));
    }

    private Response notAllowed(String path) {
        String methods = String.join(", ", routes.methods(path));
        Problem problem = Problem.of(405, "method-not-allowed", "This path supports the methods " + methods + ".");
        return Response.fromResponse(answer(problem))
                .header(HttpHeaders.ALLOW, methods)
                .build();
    }

    private Response unsupported(String path, ContainerRequestContext request) {
        String types = String.join(", ", routes.accepted(path, request.getMethod()));
        Problem problem = Problem.of(
                415, "unsupported-media-type", "Send the body as " + types + ", and name that type in Content-Type.");
        return Response.fromResponse(answer(problem))
                .header(HttpHeaders.ACCEPT, types)
                .build();
    }

    /** Maps failures of the explorer's database. */
    @ServerExceptionMapper
    public Response failed(DatabaseException failed) {
        LOG.error("A request could not be answered", failed);
        return answer(Problem.of(
                UNAVAILABLE, "index-unavailable", "The explorer's database does not answer; its log says why."));
    }

    /** Maps internal errors, separately from client errors, and logs the stack trace. */
    @ServerExceptionMapper
    public Response failed(RuntimeException failed) {
        LOG.error("Internal error while handling a request", failed);
        return answer(Problem.of(
                INTERNAL,
                "internal-error",
                "An internal error occurred. The explorer's log has the details. Please report it."));
    }

    private static Response answer(Problem problem) {
        return Response.status(problem.status())
                .type(Problem.MEDIA_TYPE)
                .entity(problem)
                .build();
    }
}
