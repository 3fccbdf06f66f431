package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import java.util.Optional;
import java.util.OptionalInt;

/** The wallet refused a request, and changed nothing. The same request would be refused again. */
public final class RefusalException extends RensaException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final String detail;
    private final int operation;
    private final String document;

    /**
     * Creates one from a problem document.
     *
     * @param operation position of the operation that caused it, or -1
     */
    public RefusalException(int status, String code, String detail, int operation) {
        this(status, code, detail, operation, JsonObject.EMPTY);
    }

    /**
     * Creates one from a whole problem document.
     *
     * @throws IllegalArgumentException if it has no code
     */
    public RefusalException(int status, JsonObject problem) {
        this(
                status,
                problem.text("code"),
                problem.findText("detail").orElse(problem.text("code")),
                problem.has("operation") ? problem.integer("operation") : -1,
                problem);
    }

    private RefusalException(int status, String code, String detail, int operation, JsonObject problem) {
        super(detail + " (" + (code.isEmpty() ? "HTTP " + status : code) + trace(problem) + ")", null);
        this.status = status;
        this.code = code;
        this.detail = detail;
        this.operation = operation;
        this.document = problem.toJson();
    }

    private static String trace(JsonObject problem) {
        return problem.findText("traceId").map(id -> ", trace " + id).orElse("");
    }

    /** The cause as a constant; {@link RefusalReason#OTHER} for codes without one. */
    public RefusalReason reason() {
        return RefusalReason.of(code);
    }

    /** The problem code, such as {@code account-frozen}. It is empty if a proxy answered instead of the wallet. */
    public String code() {
        return code;
    }

    /**
     * Whether the wallet has looked for all attempts with this idempotency key or order number. It has then found none,
     * or an earlier request that {@link #reason()} names. Orders that may be repetitions throw only such refusals.
     */
    public boolean isCertain() {
        String outcome = json().findText("outcome").orElse("");
        return outcome.equals("unpaid") || outcome.equals("key-used");
    }

    /** What was wrong and what to do, for people. */
    public String detail() {
        return detail;
    }

    /** The position of the operation that caused it, from 0; empty if no single operation did. */
    public OptionalInt operation() {
        return operation < 0 ? OptionalInt.empty() : OptionalInt.of(operation);
    }

    /** The id under which the wallet has logged the request. The message has it too. */
    public Optional<String> traceId() {
        return json().findText("traceId");
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** The whole problem document, with optional fields such as {@code figures} and {@code traceId}. */
    public JsonObject json() {
        return JsonObject.parse(document);
    }
}
