package dev.rensa.wallet.access;

import java.io.Serial;

/** An operation on API keys was refused. The message is for the client. */
public final class AccessRefusedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String code;

    AccessRefusedException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** The problem's code. */
    public String code() {
        return code;
    }
}
