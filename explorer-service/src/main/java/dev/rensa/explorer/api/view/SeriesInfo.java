package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chart data: the newest canonical blocks in equal groups, oldest first. The oldest group may be shorter. */
public record SeriesInfo(long fromHeight, long toHeight, List<Point> points) {

    /**
     * The statistics of a group of consecutive blocks.
     *
     * @param timeMillis the timestamp of the newest block
     * @param hashesPerBlock the expected number of hashes to mine a block at the newest block's target
     * @param seenBlocks the blocks of all branches at these heights; null below the explorer's tree of recent blocks
     * @param abandonedBlocks the seen blocks that are not on the best chain
     * @param propagationMillis the median delay from a block's arrival at the first node to the other nodes
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Point(
            long fromHeight,
            long toHeight,
            long timeMillis,
            @Nullable Long meanIntervalMillis,
            long transactions,
            @Nullable Double transactionsPerSecond,
            double hashesPerBlock,
            BigInteger fees,
            long bytes,
            @Nullable Integer seenBlocks,
            @Nullable Integer abandonedBlocks,
            @Nullable Long propagationMillis) {}
}
