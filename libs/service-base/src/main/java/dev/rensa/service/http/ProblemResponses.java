package dev.rensa.service.http;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.trace.TraceIds;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.Response;

/** Writes problem documents, both in Jakarta REST and in the handlers before it. */
public final class ProblemResponses {

    /** A refused body up to this size is read and discarded, so that a client that still sends gets the response. */
    private static final long MAX_DISCARDED_BYTES = 16 << 20;

    private ProblemResponses() {}

    public static Response of(ProblemException e) {
        Response.ResponseBuilder response =
                Response.status(e.problem().status()).type(Problem.MEDIA_TYPE).entity(document(e));
        e.headers().forEach(response::header);
        return response.build();
    }

    /** Ends a request outside Jakarta REST. */
    public static void send(RoutingContext context, ProblemException e) {
        if (BodySizeGuard.declaredBytes(context) > MAX_DISCARDED_BYTES) {
            sendAndClose(context, e);
            return;
        }
        if (!context.request().isEnded()) {
            context.request().resume();
        }
        var _ = write(context, e);
    }

    /** Also closes the connection, so that the client need not send the rest of the body. */
    public static void sendAndClose(RoutingContext context, ProblemException e) {
        context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        write(context, e).onComplete(_ -> context.request().connection().close());
    }

    private static Future<Void> write(RoutingContext context, ProblemException e) {
        e.headers().forEach(context.response()::putHeader);
        return context.response()
                .setStatusCode(e.problem().status())
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .end(Json.encode(document(e)));
    }

    private static Problem document(ProblemException e) {
        return e.problem().withTraceId(TraceIds.current());
    }
}
