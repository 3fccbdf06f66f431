package dev.rensa.node.quorum;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a {@link Validator} needs of its node. */
interface ValidatorHost {

    /** Monotonic time. */
    long nowMillis();

    /** Height of the head. */
    long height();

    /** Whether the head is below the trusted block. The validators of its epoch may then be former ones. */
    boolean isBeforeTrustedBlock();

    /** Whether the head is block 0, the block that made this node a validator, or the last one of a recent restore. */
    boolean isNewValidator();

    /** Whether the time of the head shows that it got its votes after this process started. */
    boolean isHeadFresh();

    /**
     * Whether the next slot is an opening slot: the head is block 0, a block that changed the validators, or the last
     * one of a restored backup. No certificate precedes that slot.
     */
    boolean isBeforeOpeningSlot();

    /** The newest final header that the validators of an epoch have decided, if it is stored. */
    Optional<BlockHeader> newestHeaderOf(long epoch);

    /** Whether transactions wait for a block, or this node wants to change the validators, the rules or the time. */
    boolean hasWork();

    /** A new block on top of the head for a slot that this validator leads; empty while it cannot be made. */
    Optional<Block> draft(long slot);

    /**
     * Validates a block on top of the head.
     *
     * @param whenDone why it is invalid; called at most once, and never after another block has become final
     */
    void judge(Block block, Consumer<Optional<Rejection>> whenDone);

    /** Whether the rules and the time of a new block are acceptable now. */
    boolean isInTime(BlockHeader header);

    /** Penalises a validator for an invalid proposal. */
    void blame(PublicKey validator, Rejection rejection);

    void broadcast(QuorumMessage message);

    /** Sends each validator those of the votes that it cannot expect from another node. */
    void repeat(List<Vote> votes);

    /** The linked validators that may have a link to a validator to which this node has none. */
    List<PublicKey> relays();

    /** Sends a block to the other validators. */
    void propose(Block block);

    /** Works on getting these blocks and no others. Each goes to {@link Validator#proposed}, perhaps within this call. */
    void fetch(List<BlockHash> missing);

    /** Makes a final block the head. */
    void finalized(Block block, Certificate certificate);
}
