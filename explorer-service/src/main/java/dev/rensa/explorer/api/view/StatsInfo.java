package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Figures over the newest blocks of the canonical chain. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StatsInfo(
        long fromHeight,
        long toHeight,
        int blocks,
        @Nullable Long meanIntervalMillis,
        long transactions,
        @Nullable Double transactionsPerSecond,
        BigInteger fees,
        long bytes,
        String targetBits,
        int treeBlocks,
        int abandonedBlocks,
        @Nullable PropagationInfo propagation) {

    /** Times from the first watched node that had a block to each other one, over the recent tree. */
    public record PropagationInfo(int samples, long p50Millis, long p90Millis, long p99Millis) {}

    /** A miner. */
    public record MinerInfo(
            String address, @Nullable String label, long blocks, double share, BigInteger rewards, long lastHeight) {}
}
