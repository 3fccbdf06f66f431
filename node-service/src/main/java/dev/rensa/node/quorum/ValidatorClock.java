package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The time with which this validator dates and judges blocks. It is the local time, unless most validators agree that
 * the local clock is wrong. Other peers have no say, because anybody can start many of them. Writer thread only.
 */
final class ValidatorClock {
    private final AdjustedClock clock;
    private boolean isConfirmed;

    ValidatorClock(AdjustedClock clock) {
        this.clock = clock;
    }

    long millis() {
        return clock.millis();
    }

    /**
     * Compares the clocks. The median of a quorum lies between two honest clocks.
     *
     * @param others the links to the other validators
     */
    void compare(List<PeerLink> others, Validators validators) {
        long[] ahead = LongStream.concat(
                        LongStream.of(0), others.stream().flatMapToLong(link -> link.clockAheadMillis().stream()))
                .sorted()
                .toArray();
        // Of two middle values, the one closer to the local clock counts.
        long median = Math.clamp(0, ahead[(ahead.length - 1) / 2], ahead[ahead.length / 2]);
        isConfirmed = ahead.length >= validators.quorum();
        boolean isWrong = isConfirmed && Math.abs(median) > Chain.MAX_FUTURE_MILLIS;
        clock.correctBy(isWrong ? median : 0);
    }

    /** Whether the clocks of a quorum were compared. */
    boolean isConfirmed() {
        return isConfirmed;
    }
}
