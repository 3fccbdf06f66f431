package dev.rensa.node.maintenance;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Saves the state of a checkpoint from time to time, so that a restore need not apply the blocks before it. */
final class StateBackup {

    private final BackupSource node;
    private final BackupFolder folder;
    private final Genesis genesis;
    private final ProgressBar progress;

    StateBackup(BackupSource node, BackupFolder folder, Genesis genesis, ProgressBar progress) {
        this.node = node;
        this.folder = folder;
        this.genesis = genesis;
        this.progress = progress;
    }

    /**
     * Saves a state once the blocks since the last one take as much space as that. So states at most double what a backup
     * writes, and a restore applies about as much as the state has.
     *
     * @return false if a state was due, and the node lacks it
     */
    boolean saveIfDue(BlockHeader end) throws IOException {
        long height = checkpointOf(end.height());
        // A higher state belongs to blocks that were moved out of the folder.
        Optional<Path> previous = folder.states().stream()
                .filter(state -> BackupFolder.heightOf(state) <= height)
                .reduce((_, later) -> later);
        boolean isDue = Seal.isAt(genesis.checkpointInterval(), end.version(), height + 1)
                && (previous.isEmpty() || isOutgrown(previous.get(), height));
        if (isDue && save(new TrustedBlock(end.height(), end.hash()))) {
            Optional<Path> origin = folder.origin();
            for (Path state : folder.states()) {
                if (BackupFolder.heightOf(state) != height
                        && !previous.equals(Optional.of(state))
                        && !origin.equals(Optional.of(state))) {
                    Files.delete(state);
                }
            }
        } else if (isDue && isSealed(height)) {
            progress.say("The node cannot give the state after block " + height + ". A later run saves a newer one.");
            return false;
        }
        return true;
    }

    /** No node can prove a checkpoint from before the switch to rules 3. */
    private boolean isSealed(long checkpoint) throws IOException {
        return folder.headerAt(checkpoint + 1)
                .filter(next -> Seal.isAt(genesis.checkpointInterval(), next.version(), next.height()))
                .isPresent();
    }

    private boolean isOutgrown(Path state, long height) throws IOException {
        long bytes = 0;
        for (Path file : folder.filesFrom(BackupFolder.heightOf(state) + 1)) {
            bytes += Files.size(file);
        }
        return BackupFolder.heightOf(state) < height && bytes >= Files.size(state);
    }

    /** A run that began with a state has failed, and only that node's word proves the state. */
    void dropIfWithoutBlocks() throws IOException {
        if (folder.files().isEmpty()) {
            delete(folder.states());
        }
    }

    /** Saves the first state of a backup without blocks, and returns whether the node had it. */
    boolean begin(BackupSource.Position position, Optional<TrustedBlock> trusted) throws IOException {
        if (!save(new TrustedBlock(position.height(), position.tip()))) {
            return false;
        }
        progress.say("The node lacks the first blocks, so the backup begins with that state.");
        StateFile state = StateFile.open(folder.states().getFirst(), genesis);
        trusted.filter(block ->
                        block.height() < state.height() && !state.proof().descendsFrom(block))
                .ifPresent(_ -> progress.say("The backup begins above rensa.trusted-block. To verify or restore it,"
                        + " name a later block, such as the one with which it ends."));
        return true;
    }

    /** Compares the first state with the certified blocks of the same run, and deletes both if they differ. */
    void confirmBeginning() throws IOException {
        try {
            StateFile.open(folder.origin().orElseThrow(), genesis).check(folder);
        } catch (MaintenanceException e) {
            delete(folder.files().reversed());
            delete(folder.states());
            throw new MaintenanceException(
                    "The node's blocks do not prove its state, so nothing was saved. Try again, or use another node.");
        }
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.delete(file);
        }
    }

    /** Saves the newest state that a block commits to, and returns whether the node had it. */
    private boolean save(TrustedBlock end) throws IOException {
        long height = checkpointOf(end.height());
        try {
            boolean isSaved =
                    height > 0 && folder.addState(height, out -> StateFile.write(out, node, genesis, end, height));
            if (isSaved) {
                progress.say("Saved the state after block " + height + ".");
            }
            return isSaved;
        } catch (MalformedException e) {
            throw new MaintenanceException(
                    "The node's state is refused: " + e.rejection().detail() + ". Use another node.");
        }
    }

    private long checkpointOf(long height) {
        return ChainView.newestCommitted(genesis, height);
    }
}
