package dev.rensa.protocol.verdict;

import org.jspecify.annotations.Nullable;

/**
 * A reason with a readable message: what was wrong, which limit or setting applies, and what to do.
 *
 * @param reason the shared code
 * @param detail one or two sentences, without secrets
 * @param operation position of the operation that caused it, from 0; null if no single operation did
 * @param cause the detail without that position; null if the detail names none
 */
public record Rejection(
        RejectionReason reason,
        String detail,
        @Nullable Integer operation,
        @Nullable String cause) {

    public Rejection(RejectionReason reason, String detail) {
        this(reason, detail, null, null);
    }

    /** Attributes this to an operation whose kind is not known. */
    public Rejection inOperation(int index) {
        return new Rejection(reason, "operation " + index + ": " + detail, index, detail);
    }

    /** Attributes this to an operation. */
    public Rejection inOperation(int index, String kind) {
        return new Rejection(reason, "operation " + index + " (" + kind + "): " + detail, index, detail);
    }

    @Override
    public String toString() {
        return reason.code() + ": " + detail;
    }
}
