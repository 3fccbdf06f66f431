package dev.rensa.protocol.genesis;

import org.jspecify.annotations.Nullable;

/** A genesis that breaks a rule; the message says which field and why, and for a document the line. */
public final class InvalidGenesisException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final @Nullable String pointer;

    public InvalidGenesisException(String message) {
        this(null, message);
    }

    /**
     * Reports one invalid value.
     *
     * @param pointer JSON pointer (RFC 6901) to the value in the document, such as {@code /subsidy}
     */
    InvalidGenesisException(@Nullable String pointer, String message) {
        super(message);
        this.pointer = pointer;
    }

    /** JSON pointer to the value that is wrong; null if the message concerns no single value. */
    @Nullable
    String pointer() {
        return pointer;
    }
}
