package dev.rensa.node.quorum.time;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Compares this node's clock with those of the validators. The result never changes a clock: the times are not signed,
 * and a block that is dated ahead expires points for good.
 *
 * @param aheadMillis how far the median of a quorum is ahead of this clock; empty if fewer are connected
 */
public record ClockComparison(OptionalLong aheadMillis) {

    /** Takes the links to the other validators. */
    public static ClockComparison of(List<PeerLink> others, Validators validators) {
        long[] ahead = LongStream.concat(
                        LongStream.of(0), others.stream().flatMapToLong(link -> link.clockAheadMillis().stream()))
                .sorted()
                .toArray();
        // Of two middle values, the one closer to the local clock counts.
        long median = Math.clamp(0, ahead[(ahead.length - 1) / 2], ahead[ahead.length / 2]);
        return new ClockComparison(ahead.length < validators.quorum() ? OptionalLong.empty() : OptionalLong.of(median));
    }

    /** Whether a quorum was compared, and agrees with this clock. */
    public boolean isConfirmed() {
        return aheadMillis.isPresent() && !isWrong();
    }

    /** What a wrong clock means for a validator, as readable text. Rules 1 refuse only blocks far ahead. */
    public Optional<String> problem(BlockHeader head) {
        long ahead = aheadMillis.orElse(0);
        boolean isRefusing = head.version() >= RulesVersion.ASSETS ? isWrong() : ahead > TimeRules.MAX_FUTURE_MILLIS;
        return isRefusing
                ? Optional.of("This validator's clock is " + Math.abs(ahead / 1_000) + " s "
                        + (ahead < 0 ? "ahead of" : "behind")
                        + " those of most connected validators, so it votes for no new block of theirs. Check all"
                        + " clocks against a source that you trust, and correct the wrong ones.")
                : Optional.empty();
    }

    private boolean isWrong() {
        long ahead = aheadMillis.orElse(0);
        return ahead > AdjustedClock.WINDOW_MILLIS || ahead < -AdjustedClock.WINDOW_MILLIS;
    }
}
