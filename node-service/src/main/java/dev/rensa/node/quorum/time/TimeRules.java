package dev.rensa.node.quorum.time;

import static dev.rensa.node.chain.AdjustedClock.WINDOW_MILLIS;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** Judges the times of blocks by this validator's clock. Writer thread only. */
public final class TimeRules {

    /** Under rules 1, how far a block may be ahead of a validator's clock: clocks of a cluster may differ by minutes. */
    static final long MAX_FUTURE_MILLIS = 600_000;

    private static final byte[] DATE_KEY = "quorum-confirmed-date".getBytes(StandardCharsets.US_ASCII);

    private final ChainView chain;
    private final ChainStorage storage;
    private final DuePoints duePoints;
    private final Clocks clocks;
    private final long startMillis;

    /** The date of the last {@link #confirm}. It counts beside that of the settings. */
    private Optional<LocalDate> confirmed;

    public TimeRules(ChainView chain, ChainStorage storage, Clocks clocks) {
        this.storage = storage;
        this.duePoints = new DuePoints(chain);
        this.confirmed = Optional.ofNullable(storage.get(Column.META, DATE_KEY))
                .map(bytes -> LocalDate.parse(new String(bytes, StandardCharsets.US_ASCII)));
        this.chain = chain;
        this.clocks = clocks;
        this.startMillis = clocks.monotonicMillis().getAsLong();
    }

    /** Whether this validator may vote for a new block with these rules and this time on top of the head. */
    public boolean permits(int version, long timeMillis) {
        return version >= RulesVersion.ASSETS
                ? isInWindow(timeMillis) && isSmallStep(timeMillis)
                : timeMillis <= clocks.clock().millis() + MAX_FUTURE_MILLIS;
    }

    /**
     * R-V5. A parent that is ahead must not stop the network, so the earliest time after it is never too far ahead. The
     * exceptions are parents that no window has checked: block 0, and a block of rules 1.
     */
    private boolean isInWindow(long timeMillis) {
        BlockHeader parent = chain.head().header();
        boolean isEarliest = parent.height() > 0
                && parent.version() >= RulesVersion.ASSETS
                && timeMillis == parent.timestampMillis() + 1;
        long aheadMillis = timeMillis - clocks.clock().millis();
        return aheadMillis >= -WINDOW_MILLIS && (aheadMillis <= WINDOW_MILLIS || isEarliest);
    }

    private boolean isSmallStep(long timeMillis) {
        BlockHeader parent = chain.head().header();
        return clocks.stepLimit().permits(chain.genesis(), parent, timeMillis, duePoints)
                || new StepLimit(true, confirmed).permits(chain.genesis(), parent, timeMillis, duePoints);
    }

    /** Today in UTC, if the operator must confirm it before another block can follow. */
    public Optional<LocalDate> unconfirmedDate() {
        long nowMillis = clocks.clock().millis();
        return !chain.head().equals(chain.bestHeader()) || isSmallStep(nowMillis)
                ? Optional.empty()
                : Optional.of(LocalDate.ofInstant(Instant.ofEpochMilli(nowMillis), ZoneOffset.UTC));
    }

    /** Stores that the operator has checked this date. */
    public void confirm(LocalDate date) {
        storage.commit(
                new StorageBatch().put(Column.META, DATE_KEY, date.toString().getBytes(StandardCharsets.US_ASCII)));
        storage.sync();
        confirmed = Optional.of(date);
    }

    /** Whether the head got its votes after this process started. Nobody has voted for block 0. */
    public boolean isHeadFresh() {
        BlockHeader head = chain.head().header();
        // The clock may have been corrected since the start.
        long uptimeMillis = clocks.monotonicMillis().getAsLong() - startMillis;
        long nowMillis = clocks.clock().millis();
        return head.height() > 0
                && isFresh(head.version(), head.timestampMillis(), nowMillis - uptimeMillis, nowMillis);
    }

    /**
     * Whether a final block got its votes between two readings of this clock. A voter accepts a block that is somewhat
     * ahead of its clock. That clock and this one may each be wrong by a minute. A block that is further ahead shows
     * a wrong clock, and proves nothing.
     */
    public static boolean isFresh(int version, long blockMillis, long fromMillis, long toMillis) {
        long leadMillis = (version >= RulesVersion.ASSETS ? WINDOW_MILLIS : MAX_FUTURE_MILLIS) + 2 * WINDOW_MILLIS;
        return blockMillis > fromMillis + leadMillis && blockMillis <= toMillis + leadMillis;
    }
}
