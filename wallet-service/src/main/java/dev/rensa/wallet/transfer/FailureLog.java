package dev.rensa.wallet.transfer;

/** Logs the first of a series of failures with its cause, and then every hundredth. Not thread-safe. */
final class FailureLog {

    private static final int EVERY = 100;

    private final System.Logger logger;
    private long failures;

    FailureLog(Class<?> owner) {
        this.logger = System.getLogger(owner.getName());
    }

    void log(String what, Exception cause) {
        if (isDue()) {
            logger.log(System.Logger.Level.WARNING, what, cause);
        }
    }

    /** Logs a failure whose message is sufficient without the cause. */
    void log(String what) {
        if (isDue()) {
            logger.log(System.Logger.Level.WARNING, what);
        }
    }

    private boolean isDue() {
        return failures++ % EVERY == 0;
    }
}
