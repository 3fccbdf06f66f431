package dev.rensa.service.progress;

import java.util.Locale;

/** What a {@link Task} can wait for. */
public enum Dependency {
    DATABASE,
    /** The synchronous standby of the database. */
    STANDBY,
    NODES,
    /** A transaction must get into a block first. */
    LEDGER,
    VAULT,
    /** The server that a webhook calls. */
    RECEIVER,
    RESTORE,
    /** Requests have failed, and none has come since that would show whether the cause is gone. */
    REQUEST,
    /** The task's thread is busy, or fails for an unexpected reason. */
    PROCESS;

    /** The name in API and metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
