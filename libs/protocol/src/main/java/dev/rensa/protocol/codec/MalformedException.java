package dev.rensa.protocol.codec;

import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;

/**
 * Bytes that do not have the canonical form. Thrown by decoders and turned into a {@link Rejection} at the boundary
 * where the bytes came in. It carries no stack trace, because any sender can cause it and a stack trace would be the
 * most expensive part of the rejection.
 */
public final class MalformedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Rejection rejection;

    public MalformedException(RejectionReason reason, String detail) {
        this(new Rejection(reason, detail));
    }

    public MalformedException(Rejection rejection) {
        super(rejection.detail(), null, false, false);
        this.rejection = rejection;
    }

    /** The reason and its sentence. */
    public Rejection rejection() {
        return rejection;
    }
}
