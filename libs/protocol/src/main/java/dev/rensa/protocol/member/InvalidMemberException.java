package dev.rensa.protocol.member;

import java.util.Locale;
import java.util.Objects;

/** A key, a member line or a list of members is invalid. The message consists of whole sentences. */
public final class InvalidMemberException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** What is wrong. */
    public enum Reason {
        MALFORMED_MEMBER,
        DUPLICATE_NAME,
        DUPLICATE_KEY,
        TOO_MANY_MEMBERS
    }

    private final Reason reason;

    InvalidMemberException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static InvalidMemberException malformed(String message) {
        return new InvalidMemberException(Reason.MALFORMED_MEMBER, message);
    }

    InvalidMemberException inLine(int number) {
        return new InvalidMemberException(reason, "Line " + number + ": " + getMessage());
    }

    public Reason reason() {
        return reason;
    }

    /** The reason for programs, such as {@code duplicate-name}. */
    public String code() {
        return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
