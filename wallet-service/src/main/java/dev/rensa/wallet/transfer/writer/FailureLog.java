package dev.rensa.wallet.transfer.writer;

import org.jboss.logging.Logger;

/** Logs the first of a series of failures with its cause, and then every hundredth. Not thread-safe. */
public final class FailureLog {

    private static final int EVERY = 100;

    private final Logger logger;
    private long failures;

    public FailureLog(Class<?> owner) {
        this.logger = Logger.getLogger(owner);
    }

    public void log(String what, Exception cause) {
        if (isDue()) {
            logger.warn(what, cause);
        }
    }

    /** Logs a failure whose message is sufficient without the cause. */
    public void log(String what) {
        if (isDue()) {
            logger.warn(what);
        }
    }

    private boolean isDue() {
        return failures++ % EVERY == 0;
    }
}
