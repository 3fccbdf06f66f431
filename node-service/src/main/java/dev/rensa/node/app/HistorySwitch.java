package dev.rensa.node.app;

import dev.rensa.node.api.history.HistoryControl;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.History;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.snapshot.SnapshotServer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** Runs the API's calls about old blocks on the writer thread. */
record HistorySwitch(
        Optional<Duration> window, History history, SnapshotServer states, NodeKey self, WriterThread writer)
        implements HistoryControl {

    @Override
    public OptionalLong backupHeight() {
        return history.backupHeight();
    }

    @Override
    public Optional<CheckpointState> stateForBackup(long height) {
        Optional<CheckpointState> state = states.stateAt(height);
        state.ifPresent(found -> writer.execute(() -> states.keepFor(self, found)));
        return state;
    }

    @Override
    public CompletionStage<?> waitForBackup(OptionalLong height) {
        return writer.call(() -> {
            history.waitForBackup(height);
            return height;
        });
    }
}
