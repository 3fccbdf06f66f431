package dev.rensa.protocol.member;

import java.util.Objects;

/** A join text cannot be read. The message consists of whole sentences. */
public final class InvalidJoinTextException extends RuntimeException {

    private static final long serialVersionUID = 1;

    InvalidJoinTextException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
