package dev.rensa.node.mempool;

import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The fees that were needed to get into the newest blocks. The writer thread follows the chain, any thread reads. */
final class RecentBlocks {

    /** The longest wait that is estimated. */
    static final int MAX_BLOCKS = 20;

    /** A block counts as full at this share, because transactions rarely fill it exactly. */
    private static final double FULL_SHARE = 0.95;

    private final int capacityBytes;

    /** The lowest fee rate of each full block, newest last. A block with room for another sender has no rate. */
    private volatile List<OptionalLong> newest = List.of();

    RecentBlocks(int capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    void follow(ChainChange change) {
        List<OptionalLong> blocks = new ArrayList<>(newest);
        int left = Math.min(blocks.size(), change.disconnected().size());
        blocks.subList(blocks.size() - left, blocks.size()).clear();
        for (Block block : change.connected()) {
            blocks.add(lowestRateIfFull(block));
        }
        newest = List.copyOf(blocks.subList(Math.max(0, blocks.size() - MAX_BLOCKS), blocks.size()));
    }

    /**
     * The rate that was not enough for any of the newest blocks.
     *
     * @return empty if one of them had room, or if fewer are known
     */
    OptionalLong rateThatWaited(int blocks) {
        List<OptionalLong> known = newest;
        if (known.size() < blocks) {
            return OptionalLong.empty();
        }
        long lowest = Long.MAX_VALUE;
        for (OptionalLong rate : known.subList(known.size() - blocks, known.size())) {
            if (rate.isEmpty()) {
                return OptionalLong.empty();
            }
            lowest = Math.min(lowest, rate.getAsLong());
        }
        return OptionalLong.of(lowest);
    }

    private OptionalLong lowestRateIfFull(Block block) {
        if (block.transactionBytes() < FULL_SHARE * capacityBytes) {
            return OptionalLong.empty();
        }
        Selection.Demand demand = new Selection.Demand(1, capacityBytes);
        Set<PublicKey> senders = new HashSet<>();
        for (Transaction transaction : block.transactions()) {
            demand.add(transaction.size(), senders.add(transaction.sender()) ? 0 : 1);
        }
        return demand.roomBytes() > (1 - FULL_SHARE) * capacityBytes
                ? OptionalLong.empty()
                : block.transactions().stream().mapToLong(FeeRate::of).min();
    }
}
