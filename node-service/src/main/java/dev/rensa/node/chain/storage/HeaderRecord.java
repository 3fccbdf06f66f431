package dev.rensa.node.chain.storage;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;
import java.math.BigInteger;

/**
 * A node of the header tree as it is stored.
 *
 * @param anchorTimestampMillis time of block 1 on this branch, from which ASERT counts; of block 0, its own time
 * @param complete whether the bodies of this block and of all its ancestors are here, and none is known to be invalid
 */
public record HeaderRecord(BlockEntry entry, long anchorTimestampMillis, boolean complete) {

    /** A valid header on top of its parent. */
    public static HeaderRecord child(BlockHash hash, BlockHeader header, HeaderRecord parent) {
        long anchor = header.height() == 1 ? header.timestampMillis() : parent.anchorTimestampMillis;
        Work work = parent.work().plus(Work.ofTarget(header.target()));
        return new HeaderRecord(new BlockEntry(hash, header, work, BlockState.HEADER_ONLY), anchor, false);
    }

    /** A final header whose parent is unknown. All blocks of such a network have one target, and need no time of block 1. */
    public static HeaderRecord unlinked(BlockHeader header) {
        Work work = new Work(Work.ofTarget(header.target()).value().multiply(BigInteger.valueOf(header.height() + 1)));
        return new HeaderRecord(new BlockEntry(header.hash(), header, work, BlockState.HEADER_ONLY), 0, false);
    }

    public HeaderRecord with(BlockState state, boolean nowComplete) {
        return new HeaderRecord(
                new BlockEntry(entry.hash(), entry.header(), entry.work(), state), anchorTimestampMillis, nowComplete);
    }

    public BlockHash hash() {
        return entry.hash();
    }

    public BlockHeader header() {
        return entry.header();
    }

    public BlockHash parent() {
        return entry.header().parent();
    }

    public long height() {
        return entry.header().height();
    }

    public Work work() {
        return entry.work();
    }

    public BlockState state() {
        return entry.state();
    }

    public boolean isInvalid() {
        return entry.state() == BlockState.INVALID;
    }

    public boolean hasBody() {
        return entry.state() == BlockState.BODY_STORED || entry.state() == BlockState.CONNECTED;
    }

    /** Fork choice: more work wins; at equal work the lower hash, so that all nodes with the same blocks agree. */
    public boolean isBetterThan(BlockHash otherHash, Work otherWork) {
        int order = work().compareTo(otherWork);
        return order > 0 || (order == 0 && hash().compareTo(otherHash) < 0);
    }

    public boolean isBetterThan(HeaderRecord other) {
        return isBetterThan(other.hash(), other.work());
    }
}
