package dev.rensa.wallet.key;

import java.io.Serial;

/** There were too many unlock attempts. */
public final class TooManyGuessesException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final long waitSeconds;

    TooManyGuessesException(long waitSeconds) {
        super("too many unlock attempts: try again in " + waitSeconds + " s");
        this.waitSeconds = waitSeconds;
    }

    /** Seconds until the next attempt is allowed. */
    public long waitSeconds() {
        return waitSeconds;
    }
}
