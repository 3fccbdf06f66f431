package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest blocks of the canonical chain in groups of equal length, oldest first: what charts are drawn from. */
public record SeriesInfo(long fromHeight, long toHeight, List<Point> points) {

    /** A group of blocks that follow each other. */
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
