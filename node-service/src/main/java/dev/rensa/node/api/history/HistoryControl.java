package dev.rensa.node.api.history;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The window of history, as the API sees it. */
public interface HistoryControl {

    /** How long blocks are kept; empty for ever. */
    Optional<Duration> window();

    /** The end of a backup, above which no block is deleted. */
    OptionalLong backupHeight();

    /** Sets that height, or removes it. */
    CompletionStage<?> waitForBackup(OptionalLong height);
}
