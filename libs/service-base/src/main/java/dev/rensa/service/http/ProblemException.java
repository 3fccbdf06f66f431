package dev.rensa.service.http;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.io.Serial;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Ends a request with a problem document (RFC 9457). The message is the document's detail. The exception has no stack
 * trace, because any client can cause it.
 */
public final class ProblemException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;
    private final transient Map<String, String> headers;

    /** A problem with a code of the service. */
    public ProblemException(ProblemCode code, String detail) {
        this(code.problem(detail));
    }

    /** A problem with a code of the protocol. {@link RejectionStatus} gives its status. */
    public ProblemException(RejectionReason reason, String detail) {
        this(Problem.of(RejectionStatus.of(reason), reason.code(), detail));
    }

    public ProblemException(Rejection rejection) {
        this(Problem.of(RejectionStatus.of(rejection.reason()), rejection));
    }

    /** Passes on a finished document, for example a node's. */
    public ProblemException(Problem problem) {
        this(problem, Map.of());
    }

    private ProblemException(Problem problem, Map<String, String> headers) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
        this.headers = Map.copyOf(headers);
    }

    /** The problem {@code malformed-request}. */
    public static ProblemException malformed(String detail) {
        return new ProblemException(RejectionReason.MALFORMED_REQUEST, detail);
    }

    /** The same problem with one more response header, such as Retry-After. */
    public ProblemException withHeader(String name, Object value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value.toString());
        return new ProblemException(problem, more);
    }

    /** The same problem with an {@link Problem#outcome}. */
    public ProblemException withOutcome(String outcome) {
        return new ProblemException(problem.withOutcome(outcome), headers);
    }

    public Problem problem() {
        return problem;
    }

    public Map<String, String> headers() {
        return headers;
    }

    /**
     * The rejection that this problem reports.
     *
     * @throws IllegalArgumentException if its code is not one of the protocol
     */
    public Rejection rejection() {
        return new Rejection(
                RejectionReason.valueOf(problem.code().toUpperCase(Locale.ROOT).replace('-', '_')),
                Objects.requireNonNullElse(problem.detail(), ""),
                problem.operation(),
                problem.cause());
    }
}
