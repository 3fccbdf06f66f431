package dev.rensa.node.api.history;

import dev.rensa.node.chain.state.CheckpointState;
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

    /** The state after a block. The node keeps it while a backup goes on asking for it. */
    Optional<CheckpointState> stateForBackup(long height);

    /** Sets that height, or removes it. */
    CompletionStage<?> waitForBackup(OptionalLong height);
}
