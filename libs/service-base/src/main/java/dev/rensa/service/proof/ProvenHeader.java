package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.work.Work;
import java.math.BigInteger;

/** A header that validators have made final, or whose work is checked from block 0 on. */
public sealed interface ProvenHeader {

    BlockHeader header();

    BlockHash hash();

    /** The work up to and including this block. */
    Work work();

    default long height() {
        return header().height();
    }

    /** A final header, with the epoch of the block after it. */
    record Certified(BlockHeader header, BlockHash hash, Epoch next) implements ProvenHeader {

        @Override
        public Work work() {
            return new Work(BigInteger.valueOf(height()).add(BigInteger.ONE));
        }

        long slot() {
            return Proposal.of(header).slot();
        }
    }

    /**
     * A mined header.
     *
     * @param anchorMillis the time of block 1 of its branch, on which all targets depend
     * @param milestone its nearest ancestor that is never forgotten; block 0 names itself
     */
    record Mined(BlockHeader header, BlockHash hash, Work work, long anchorMillis, BlockHash milestone)
            implements ProvenHeader {}
}
