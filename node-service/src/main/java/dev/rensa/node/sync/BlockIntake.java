package dev.rensa.node.sync;

import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.UncheckedBlock;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Receives fetched bodies. They are decoded and checked off the writer thread. The chain then validates them, and
 * listeners are notified.
 */
@FunctionalInterface
public interface BlockIntake {

    /**
     * Offers blocks that are checked as one piece of work.
     *
     * @param whenDone called once per block, in their order, on the writer thread and never within this call
     */
    void offer(List<UncheckedBlock> blocks, NodeKey from, BiConsumer<BlockHash, BlockOutcome> whenDone);
}
