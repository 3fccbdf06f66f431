package dev.rensa.wallet.node;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The blocks that the tracker has read last, so that the books need not fetch them again. Thread-safe. */
public final class TrackedBlocks {

    /** Several seconds of the fastest chain. The books take the blocks once a second. */
    private static final int MAX_BLOCKS = 1_000;

    private static final long MAX_BYTES = 4 * 1024 * 1024;

    private final SequencedMap<BlockHash, Block> blocks = new LinkedHashMap<>();
    private long bytes;
    private volatile long addedCount;

    public synchronized void add(Block block) {
        addedCount++;
        if (blocks.put(block.hash(), block) == null) {
            bytes += block.size();
        }
        while (blocks.size() > MAX_BLOCKS || bytes > MAX_BYTES) {
            bytes -= blocks.pollFirstEntry().getValue().size();
        }
    }

    /** The time of a block, if it is here. */
    public synchronized Optional<Long> timeOf(BlockHash hash) {
        return Optional.ofNullable(blocks.get(hash)).map(block -> block.header().timestampMillis());
    }

    /** The time of the block that was read last. */
    public synchronized Optional<Long> latestMillis() {
        return Optional.ofNullable(blocks.lastEntry()).flatMap(last -> timeOf(last.getKey()));
    }

    /** The height of the block that was read last; 0 before the first. */
    public synchronized long latestHeight() {
        return blocks.isEmpty() ? 0 : blocks.lastEntry().getValue().height();
    }

    /** Changes with every block, before the wallet reports anything about that block. */
    long addedCount() {
        return addedCount;
    }

    /** The blocks above an ancestor up to a tip, oldest first; empty unless all of them are here. */
    public synchronized Optional<List<Block>> between(BlockHash ancestor, BlockHash tip) {
        List<Block> found = new ArrayList<>();
        for (BlockHash next = tip; !next.equals(ancestor); ) {
            Block block = blocks.get(next);
            if (block == null) {
                return Optional.empty();
            }
            found.add(block);
            next = block.header().parent();
        }
        return Optional.of(found.reversed());
    }
}
