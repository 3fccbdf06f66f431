package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.work.CompactTarget;
import java.util.List;
import java.util.Optional;

/**
 * The rules of headers that depend on how a network agrees: by proof of work, or by the votes of validators. All other
 * rules are the same for every network. {@link #admit} and {@link #admitted} belong to the writer thread.
 */
public interface Consensus {

    /**
     * R-H7: the target of a block on this parent.
     *
     * @param anchorTimestampMillis time of block 1 on this branch
     */
    CompactTarget requiredTarget(BlockEntry parent, long anchorTimestampMillis);

    /** R-H9: what the header proves by itself. */
    Optional<Rejection> checkProof(BlockHeader header, BlockHash hash);

    /** R-H4: the field for the state root at a height that is not a checkpoint. */
    Optional<Rejection> checkWithoutStateRoot(BlockHeader header);

    /** R-H6: the block's time against the local clock. */
    Optional<Rejection> checkClock(BlockHeader header, long nowMillis);

    /** Headers are stored only if their branch is known to reach this height. {@link #checkProof} judges it there. */
    default long trustedHeight() {
        return 0;
    }

    /** Empty if every chain needs all its headers. */
    default Optional<BaseRules> baseRules() {
        return Optional.empty();
    }

    /**
     * Validates new consecutive headers that already satisfy all other rules.
     *
     * @param batch stored with the headers if they are accepted
     */
    Optional<Rejection> admit(List<BlockHeader> headers, StorageBatch batch);

    /** The headers of the last {@link #admit} were stored. */
    void admitted();

    /** Where {@link #admit} stands after the newest stored header. */
    default Position position() {
        return _ -> new Step(position(), Optional.empty());
    }

    /** The end of a branch that need not be stored. Immutable. */
    interface Position {

        /** Validates the headers that follow as {@link #admit} would, and stores nothing. */
        Step follow(List<BlockHeader> headers);
    }

    /** The result of following headers. The position has not moved if there is a rejection. */
    record Step(Position position, Optional<Rejection> rejection) {}
}
