package dev.rensa.client.error;

import java.util.OptionalInt;

/** The wallet refused a request, and changed nothing. The same request would be refused again. */
public final class RefusalException extends RensaException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final String detail;
    private final int operation;

    /**
     * Creates one from a problem document.
     *
     * @param operation position of the operation that caused it, or -1
     */
    public RefusalException(int status, String code, String detail, int operation) {
        super(detail + " (" + (code.isEmpty() ? "HTTP " + status : code) + ")", null);
        this.status = status;
        this.code = code;
        this.detail = detail;
        this.operation = operation;
    }

    /** The cause as a constant; {@link RefusalReason#OTHER} for codes without one. */
    public RefusalReason reason() {
        return RefusalReason.of(code);
    }

    /** The problem code, such as {@code account-frozen}. It is empty if a proxy answered instead of the wallet. */
    public String code() {
        return code;
    }

    /** What was wrong and what to do, for people. */
    public String detail() {
        return detail;
    }

    /** The position of the operation that caused it, from 0; empty if no single operation did. */
    public OptionalInt operation() {
        return operation < 0 ? OptionalInt.empty() : OptionalInt.of(operation);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }
}
