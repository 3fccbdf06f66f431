package dev.rensa.cli.rest;

import dev.rensa.client.error.RefusalException;

/** A service answered that it will not do what was asked. */
public final class RefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final String detail;

    RefusedException(String request, RefusalException refusal) {
        super(request + " was refused: " + refusal.getMessage());
        this.status = refusal.status();
        this.code = refusal.code();
        this.detail = refusal.detail();
    }

    public int status() {
        return status;
    }

    /** The reason code of the problem document; empty if the answer was no such document. */
    public String code() {
        return code;
    }

    public String detail() {
        return detail;
    }
}
