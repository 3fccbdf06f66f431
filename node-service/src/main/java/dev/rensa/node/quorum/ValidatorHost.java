package dev.rensa.node.quorum;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import java.util.Optional;
import java.util.function.Consumer;

/** What a {@link Validator} needs of its node. */
interface ValidatorHost {

    /** Monotonic time. */
    long nowMillis();

    /** Height of the head. */
    long height();

    /** Whether the head is the block that made this node a validator. */
    boolean isNewValidator();

    /** Whether transactions wait for a block, or this node wants to change the validators. */
    boolean hasWork();

    /** A new block on top of the head for a slot that this validator leads; empty while it cannot be made. */
    Optional<Block> draft(long slot);

    /**
     * Validates a block on top of the head.
     *
     * @param whenDone whether it is valid; called once, later or within this call, and never if the head moves
     *     meanwhile
     */
    void judge(Block block, Consumer<Boolean> whenDone);

    void broadcast(QuorumMessage message);

    /** Sends a block to the other validators. */
    void propose(Block block);

    /** Asks for a block that another validator voted for. */
    void request(BlockHash block);

    /** Makes a final block the head. */
    void finalized(Block block, Certificate certificate);
}
