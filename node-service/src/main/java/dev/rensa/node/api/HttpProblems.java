package dev.rensa.node.api;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.RejectionStatus;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Creates problem documents for rejections and HTTP errors. */
final class HttpProblems {

    private HttpProblems() {}

    static Problem of(Rejection rejection) {
        return Problem.of(RejectionStatus.of(rejection.reason()), rejection);
    }

    /** The answer to a request that is refused. */
    static Response response(Rejection rejection) {
        return response(of(rejection)).build();
    }

    static Response.ResponseBuilder response(Problem problem) {
        return Response.status(problem.status()).entity(problem).type(Problem.MEDIA_TYPE);
    }

    /** The answer to a request that HTTP itself refuses, with the headers that list the supported values. */
    static Response response(int status, String method, String path) {
        String allowed = Routes.allowed(path);
        String accepted = Routes.accepted(method, path);
        String answered = Routes.answered(method, path);
        if (status == 405 && !allowed.isEmpty()) {
            return response(Problem.of(405, "method-not-allowed", "this path supports " + allowed))
                    .header(HttpHeaders.ALLOW, allowed)
                    .build();
        }
        if (status == 415 && !accepted.isEmpty()) {
            return response(Problem.of(
                            415, "unsupported-media-type", "the Content-Type must be one of these: " + accepted))
                    .header(HttpHeaders.ACCEPT, accepted)
                    .build();
        }
        if (status == 406 && !answered.isEmpty()) {
            return response(Problem.of(406, "not-acceptable", "Accept must include one of these: " + answered))
                    .build();
        }
        return response(of(status)).build();
    }

    static Problem of(int status) {
        return switch (status) {
            case 404 -> of(new Rejection(RejectionReason.NOT_FOUND, "this path does not exist; see /q/openapi"));
            case 405 -> Problem.of(405, "method-not-allowed", "this path does not support that method; see /q/openapi");
            case 406 ->
                Problem.of(406, "not-acceptable", "this path produces none of the media types in the Accept header");
            case 413 ->
                of(new Rejection(
                        RejectionReason.BODY_TOO_LARGE,
                        "the request body is too large (quarkus.http.limits.max-body-size, "
                                + "rensa.api.max-transaction-body for a single transaction)"));
            case 415 ->
                Problem.of(
                        415, "unsupported-media-type", "this path does not support the Content-Type; see /q/openapi");
            case 503 -> of(new Rejection(RejectionReason.NOT_READY, "the node is temporarily unavailable"));
            default ->
                status >= 500
                        ? of(new Rejection(
                                RejectionReason.INTERNAL_ERROR,
                                "the node failed to answer this request; its log says why"))
                        : Problem.of(status, RejectionReason.MALFORMED_REQUEST.code(), "the request cannot be read");
        };
    }
}
