package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import java.util.Optional;

/** Chooses and holds the block whose accounts are fetched. Writer thread only. */
final class JoinTarget {

    /** Blocks that must follow the header which commits to the state: two minutes of the usual spacing. */
    static final long BURIED_BLOCKS = 24;

    private final Chain chain;
    private final long interval;
    private final long buried;
    private Optional<BlockEntry> block = Optional.empty();

    JoinTarget(Chain chain) {
        this.chain = chain;
        this.interval = chain.genesis().checkpointInterval();
        this.buried = Math.min(BURIED_BLOCKS, interval);
    }

    /** Resumes an earlier import; false if the chain has begun above its block meanwhile. */
    boolean resume(BlockHash begun) {
        block = chain.find(begun);
        return block.isPresent();
    }

    BlockHash hash() {
        return block.orElseThrow().hash();
    }

    /** 0 while there is none. */
    long height() {
        return block.map(entry -> entry.header().height()).orElse(0L);
    }

    boolean is(BlockHash hash) {
        return block.filter(entry -> entry.hash().equals(hash)).isPresent();
    }

    /** Height of the header that commits to the state. */
    long committingHeight() {
        return height() + interval;
    }

    /** Switches to the newest buried checkpoint; false if there is none, or it is this one. */
    boolean choose() {
        Optional<BlockEntry> newest = newestBuried();
        if (newest.isEmpty() || newest.equals(block)) {
            return false;
        }
        block = newest;
        return true;
    }

    /** The same, but true also if the newest one is this one. */
    boolean chooseOrKeep() {
        return choose() || committedRoot().isPresent();
    }

    /** The state root in the committing header; empty if the block is not on the best branch any more. */
    Optional<Hash> committedRoot() {
        return block.filter(
                        entry -> chain.bestAt(height()).filter(entry::equals).isPresent())
                .flatMap(entry -> chain.bestAt(committingHeight()))
                .map(entry -> entry.header().stateRoot());
    }

    /** Whether a block lies on the best branch, on the committing header or above it. */
    boolean isCommittedToBelow(BlockHash tip) {
        return chain.find(tip)
                .filter(entry -> entry.header().height() >= committingHeight())
                .flatMap(entry -> chain.bestAt(entry.header().height()))
                .filter(entry -> entry.hash().equals(tip))
                .isPresent();
    }

    /**
     * The newest checkpoint on the best branch whose committing header is buried; none while the chain is too short.
     */
    private Optional<BlockEntry> newestBuried() {
        long height = chain.bestHeader().height() - interval - buried;
        height -= Math.floorMod(height, interval);
        // A proven base is final, and peers may have no older state.
        height = Math.min(
                Math.max(height, chain.lowestHeight()),
                chain.newestCommitted(chain.bestHeader().height()));
        // The state may have a format that this program does not know.
        return height > 0 && !chain.needsNewerRules() ? chain.bestAt(height) : Optional.empty();
    }
}
