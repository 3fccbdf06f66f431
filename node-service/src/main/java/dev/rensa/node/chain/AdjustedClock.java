package dev.rensa.node.chain;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.execution.BlockContext;
import java.time.InstantSource;

/**
 * The ledger clock of a node: the machine's clock, corrected by the validators and moved by a lab. The writer thread
 * adjusts it, and any thread reads it.
 */
public final class AdjustedClock implements LedgerClock {

    private final ChainView chain;
    private final InstantSource machine;
    private volatile long correctionMillis;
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

    /** The corrected time without the lab's share. */
    public long realMillis() {
        return machine.millis() + correctionMillis;
    }

    /** Sets how far the validators' clocks are ahead of the machine's. */
    public void correctBy(long millis) {
        correctionMillis = millis;
    }

    /** How far a lab has moved this clock. */
    public long labAheadMillis() {
        return labAheadMillis;
    }

    public void setLabAhead(long millis) {
        labAheadMillis = millis;
    }
}
