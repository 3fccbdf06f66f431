package dev.rensa.service.http;

/** The problem codes of the HTTP layer, which all services use. */
public enum HttpProblem implements ProblemCode {
    MALFORMED_REQUEST(400),
    ADMIN_KEY_REQUIRED(403),
    FOREIGN_ORIGIN(403),
    NOT_FOUND(404),
    METHOD_NOT_ALLOWED(405),
    NOT_ACCEPTABLE(406),
    BODY_TOO_LARGE(413),
    UNSUPPORTED_MEDIA_TYPE(415),
    INTERNAL_ERROR(500),
    NOT_READY(503);

    private final int status;

    HttpProblem(int status) {
        this.status = status;
    }

    @Override
    public int status() {
        return status;
    }
}
