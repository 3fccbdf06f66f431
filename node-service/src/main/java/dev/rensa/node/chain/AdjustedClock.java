package dev.rensa.node.chain;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.execution.BlockContext;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The ledger clock of a node: the machine's clock, which only a lab can move. The writer thread adjusts it, and any
 * thread reads it.
 */
public final class AdjustedClock implements LedgerClock {

    /** R-V5: from rules 2 on, how far the time of a new block may be from a validator's clock. */
    public static final long WINDOW_MILLIS = 60_000;

    private final ChainView chain;
    private final InstantSource machine;
    private volatile long labAheadMillis;

    public AdjustedClock(ChainView chain, InstantSource machine) {
        this.chain = chain;
        this.machine = machine;
    }

    @Override
    public BlockContext nextBlock() {
        BlockHeader head = chain.head().header();
        return new BlockContext(
                head.version(),
                Math.max(millis(), head.timestampMillis() + 1),
                chain.genesis().coinSymbol());
    }

    /** The time with which a validator dates and judges blocks. */
    public long millis() {
        return realMillis() + labAheadMillis;
    }

    /** The time without the lab's share. */
    public long realMillis() {
        return machine.millis();
    }

    /** How far a lab has moved this clock. */
    public long labAheadMillis() {
        return labAheadMillis;
    }

    public void setLabAhead(long millis) {
        labAheadMillis = millis;
    }

    /** What it means that the head is dated ahead of this clock, as readable text; empty if it is not. */
    public Optional<String> problem() {
        BlockHeader head = chain.head().header();
        long aheadMillis = head.timestampMillis() - millis();
        if (head.version() < RulesVersion.ASSETS || aheadMillis <= WINDOW_MILLIS) {
            return Optional.empty();
        }
        String date = Instant.ofEpochMilli(head.timestampMillis()) + ", " + aheadMillis / 1_000
                + " s ahead of this node's clock.";
        return Optional.of(
                head.height() == 0
                        ? "The genesis is dated " + date + " The first block waits for that time."
                        : "The newest block is dated " + date
                                + " Blocks go on, but ledger time stands still until the validators' clocks reach it. Check the clocks.");
    }
}
