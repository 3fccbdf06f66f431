package dev.rensa.explorer.index;

import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.block.Block;
import dev.rensa.service.node.Checkpoint;
import dev.rensa.service.node.NodeUnavailableException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Lets an index go on from a checkpoint when no node has its next block. That deletes its history, which may be the only
 * copy. An index that keeps all blocks therefore waits for an order. For one thread.
 */
final class CheckpointStart {

    /** Time for a node with all blocks to be found and to answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Logger LOG = Logger.getLogger(CheckpointStart.class);

    private final NodeDirectory directory;
    private final IndexStore store;
    private final LongSupplier nanoClock;
    private @Nullable Long dueNanos;

    CheckpointStart(NodeDirectory directory, IndexStore store, LongSupplier nanoClock) {
        this.directory = directory;
        this.store = store;
        this.nanoClock = nanoClock;
    }

    /** Some node may have the next block. */
    void postpone() {
        dueNanos = null;
    }

    /** Call it while all reachable nodes lack the next block. Returns whether the index has begun again. */
    boolean attempt(IndexCursor cursor, boolean ordered) {
        boolean mayDelete = cursor.height() == 0 || !store.keepsAllBlocks();
        boolean allAnswer = directory.reachable().size() == directory.views().size();
        if (!ordered && !(mayDelete && allAnswer)) {
            postpone();
            return false;
        }
        if (dueNanos == null) {
            dueNanos = nanoClock.getAsLong() + PATIENCE.toNanos();
        }
        if (nanoClock.getAsLong() - dueNanos < 0 || !(ordered || store.mayWrite())) {
            return false;
        }
        dueNanos = nanoClock.getAsLong() + PAUSE.toNanos();
        return directory.bestFirst().stream()
                .flatMap(node -> directory.client(node).stream())
                .anyMatch(node -> begin(cursor, node, ordered));
    }

    private boolean begin(IndexCursor cursor, ObservedNode node, boolean ordered) {
        long interval = cursor.genesis().checkpointInterval();
        try {
            long height = Checkpoint.newestHeight(interval, node.status().height());
            if (height <= 0) {
                return false;
            }
            Block block = blockAt(node, height);
            Checkpoint state = new Checkpoint(
                    node, height, blockAt(node, height + interval).header());
            boolean hasBegun = node.headAt(height)
                    .filter(head -> head.hash().equals(block.hash()))
                    .map(head -> new ConnectedBlock(
                            block, head.work(), cursor.genesis().subsidyAt(height)))
                    .map(first -> store.beginAt(cursor, first, state, ordered))
                    .orElse(false);
            if (hasBegun) {
                LOG.warnf("No node has the blocks that the index needs, so its history now begins at block %d", height);
            }
            return hasBegun;
        } catch (NodeUnavailableException e) {
            LOG.debugf("Node %s offers no checkpoint: %s", node.url(), e.getMessage());
            return false;
        }
    }

    private static Block blockAt(ObservedNode node, long height) {
        return node.blocksFrom(height, 1).stream()
                .findFirst()
                .orElseThrow(() -> new NodeUnavailableException("it does not provide block " + height));
    }
}
