package dev.rensa.node.maintenance;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Adds the final blocks of a node that a backup lacks. Each block must continue the backup, match its header and be
 * proven by a certificate. So neither a lying node nor one with another history can spoil the backup. The blocks that a
 * restore has given up pass these checks, and only the trusted block keeps them out.
 */
public final class ChainBackup {

    private final BackupFolder folder;
    private final Optional<TrustedBlock> trusted;
    private final LongConsumer atEnd;
    private final ProgressBar progress;
    private final MaintenanceResult result;

    /** The greatest height of a node that may have the backup's history. */
    private long offeredHeight;

    private boolean lacksState;

    /**
     * Prepares one run.
     *
     * @param trusted {@code rensa.trusted-block}
     * @param atEnd told the height at which the backup ends, before and after it is extended
     * @param result told the added blocks, and what the run has left undone
     */
    public ChainBackup(
            Path folder,
            Optional<TrustedBlock> trusted,
            LongConsumer atEnd,
            ProgressBar progress,
            MaintenanceResult result) {
        this.folder = new BackupFolder(folder);
        this.trusted = trusted;
        this.atEnd = atEnd;
        this.progress = progress;
        this.result = result;
    }

    /**
     * Begins or extends the backup in a folder.
     *
     * @param trusted {@code rensa.trusted-block}
     * @throws MaintenanceException if that is not possible. The folder is then still a valid backup
     */
    public static MaintenanceResult run(
            BackupSource node, Path path, Optional<TrustedBlock> trusted, ProgressBar progress) {
        MaintenanceResult result = new MaintenanceResult();
        new ChainBackup(path, trusted, _ -> {}, progress, result).takeFrom(List.of(node));
        return result;
    }

    /** The same with the first of several nodes that can do it, and then with each later one that has more. */
    public void takeFrom(List<? extends BackupSource> nodes) {
        try (FileChannel _ = folder.lock()) {
            // The heights are taken first, because on a busy network each node is further than the one asked before it.
            List<Long> heights =
                    nodes.stream().skip(1).map(ChainBackup::heightOf).toList();
            Optional<ProvenHeaders> reached = Optional.empty();
            for (int i = 0; i < nodes.size(); i++) {
                long offeredBefore = offeredHeight;
                try {
                    if (reached.isEmpty()
                            || lacksState
                            || heights.get(i - 1) > reached.get().last().height()) {
                        reached = Optional.of(extendFrom(nodes.get(i)));
                    }
                } catch (MaintenanceException e) {
                    boolean isLast = i == nodes.size() - 1;
                    if (isLast && reached.isEmpty()) {
                        requireIntactBefore(e);
                        throw e;
                    }
                    if (e.code().addsNothing()) {
                        offeredHeight = offeredBefore;
                    }
                    progress.say(e.getMessage() + (isLast ? "" : " Trying the next node."));
                }
            }
            progress.say(reached.orElseThrow().end());
            reportOmissions(reached.orElseThrow().last().height());
        } catch (IOException e) {
            throw new MaintenanceException("The folder " + folder + " cannot be used: " + e
                    + ". Its finished files stay valid, and the next run continues after them.");
        }
    }

    /** A caller may give up the chain of a node that adds nothing. So the files that the cursor skips are read too. */
    private void requireIntactBefore(MaintenanceException failure) throws IOException {
        if (failure.code().addsNothing() && !folder.files().isEmpty()) {
            BackupFolder.prove(folder.files(), ProvenHeaders.atOriginOf(folder, folder.genesis(), trusted));
        }
    }

    private void reportOmissions(long end) {
        if (end < offeredHeight) {
            result.fail(
                    ResultCode.BLOCKS_MISSING,
                    "A node has blocks up to " + offeredHeight + " that could not be added. The backup is valid."
                            + " Repeat the command when the nodes have caught up.");
        }
        if (lacksState) {
            result.fail(
                    ResultCode.STATE_NOT_SAVED,
                    "The blocks are saved, but the state is not. The backup is valid, and a restore begins earlier."
                            + " Repeat the command.");
        }
    }

    private static long heightOf(BackupSource node) {
        try {
            return node.position().height();
        } catch (MaintenanceException e) {
            // It is asked again if no earlier node succeeds, and the failure is reported then.
            return 0;
        }
    }

    private ProvenHeaders extendFrom(BackupSource node) throws IOException {
        ProvenHeaders reached = copyFrom(node);
        // A busy node drops a state while many blocks are copied. The second round has few blocks, and a newer state.
        return lacksState && heightOf(node) > reached.last().height() ? copyAgain(node) : reached;
    }

    /** A failure leaves the result of the first round, and the files that the second one has finished. */
    private ProvenHeaders copyAgain(BackupSource node) throws IOException {
        long offeredBefore = offeredHeight;
        try {
            return copyFrom(node);
        } catch (MaintenanceException e) {
            progress.say(e.getMessage() + " The blocks so far are saved.");
            offeredHeight = offeredBefore;
            return BackupCursor.follow(folder, folder.genesis(), trusted);
        }
    }

    private ProvenHeaders copyFrom(BackupSource node) throws IOException {
        boolean isNew = folder.isNew();
        Genesis genesis = isNew ? requireQuorum(node.genesis()) : folder.genesis();
        StateBackup states = new StateBackup(node, folder, genesis, progress);
        states.dropIfWithoutBlocks();
        ProvenHeaders headers = BackupCursor.follow(folder, genesis, trusted);
        BackupSource.Position position = node.position();
        requireFit(position, headers);
        offeredHeight = Math.max(offeredHeight, position.height());
        boolean beginsAtState =
                headers.last().height() == 0 && position.baseHeight() > 0 && states.begin(position, trusted);
        if (beginsAtState) {
            headers = BackupCursor.follow(folder, genesis, trusted);
        }
        requireBlocks(position, headers.last().height());
        if (isNew) {
            folder.begin(genesis);
        }
        atEnd.accept(headers.last().height());
        AtomicLong added = new AtomicLong();
        try {
            new BlockCopy(node, progress, headers, position.height()).extend(folder, added::addAndGet);
        } finally {
            if (beginsAtState && !folder.files().isEmpty()) {
                states.confirmBeginning();
            }
            // A refused beginning has deleted the blocks again.
            result.addBlocks(added.get());
        }
        atEnd.accept(headers.last().height());
        lacksState = !states.saveIfDue(headers.last());
        return headers;
    }

    /** Refuses a network whose blocks are mined. */
    public static Genesis requireQuorum(Genesis genesis) {
        if (genesis.quorum().isEmpty()) {
            throw new MaintenanceException("The blocks of this network are mined and never final, so it has no such"
                    + " backup. Use the commands export and import.");
        }
        return genesis;
    }

    private static void requireFit(BackupSource.Position node, ProvenHeaders backup) {
        long end = backup.last().height();
        if (!node.network().equals(backup.network())) {
            throw new MaintenanceException("The backup belongs to the network " + backup.network()
                    + ", the node to the network " + node.network() + ". Choose another folder.");
        }
        if (node.height() < end) {
            throw new MaintenanceException(
                    ResultCode.NODE_BEHIND,
                    "The node has only " + node.height() + " blocks, and the backup has " + end
                            + ". The node is still catching up, or it has lost its ledger. Keep this folder.");
        }
        backup.requireTrustedBlockBy(node.height(), ResultCode.NODE_BEHIND);
        if (node.height() == end && !node.tip().equals(backup.last().hash())) {
            throw BlockCopy.otherHistory(end);
        }
    }

    private static void requireBlocks(BackupSource.Position node, long end) {
        if (node.baseHeight() > end) {
            throw new MaintenanceException("The node's oldest block is " + (node.baseHeight() + 1)
                    + ", and the backup needs the blocks from " + (end + 1) + " on. Take it from a node that has"
                    + " every block (rensa.sync.mode=full). If there is none, keep this folder and begin a new one.");
        }
    }
}
