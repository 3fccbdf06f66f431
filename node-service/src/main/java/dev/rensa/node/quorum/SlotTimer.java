package dev.rensa.node.quorum;

import dev.rensa.protocol.genesis.Genesis;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Decides when a validator proposes, skips a slot and repeats its votes. Times are monotonic. Writer thread only. */
final class SlotTimer {

    /** The initial leader timeout. */
    private static final long TIMEOUT_MILLIS = 2_000;

    /** The maximum timeout. Timeouts grow while no block becomes final. */
    private static final long MAX_TIMEOUT_MILLIS = 5_000;

    /** How long a leader waits for the votes that make a notarized block final, before it proposes the block again. */
    private static final long FINALITY_WAIT_MILLIS = 500;

    /** How often votes are repeated while there is no progress. */
    private static final long REPEAT_MILLIS = 1_000;

    private final long spacingMillis;
    private final long heartbeatMillis;
    private final LongSupplier now;

    private long slotSinceMillis;
    private OptionalLong busySinceMillis = OptionalLong.empty();
    private long lastBlockMillis;
    private long repeatedMillis;

    SlotTimer(Genesis genesis, LongSupplier now) {
        this.spacingMillis = genesis.spacingMillis();
        this.heartbeatMillis = genesis.quorum().orElseThrow().heartbeatMillis();
        this.now = now;
        this.lastBlockMillis = now.getAsLong();
        this.slotSinceMillis = lastBlockMillis;
        this.repeatedMillis = lastBlockMillis;
    }

    /** The interval between blocks counts from the proposal of the newest final block. */
    void blockProposedAt(long millis) {
        lastBlockMillis = millis;
    }

    void slotChanged() {
        slotSinceMillis = now.getAsLong();
        idle();
    }

    /** The timeout does not run while there is nothing to decide. */
    void idle() {
        busySinceMillis = OptionalLong.empty();
    }

    boolean mayProposeNewBlock() {
        return now.getAsLong() - lastBlockMillis >= spacingMillis;
    }

    boolean mayProposeAgain() {
        return now.getAsLong() - slotSinceMillis >= FINALITY_WAIT_MILLIS;
    }

    boolean isHeartbeatDue() {
        return now.getAsLong() - lastBlockMillis >= heartbeatMillis;
    }

    /** Whether the leader of the current slot has used up its time. The first call in a slot starts the timeout. */
    boolean hasExpired(Slots slots, boolean isLeaderAbsent) {
        long since = busySinceMillis.orElseGet(now);
        busySinceMillis = OptionalLong.of(since);
        long begin = slots.undecided().isPresent() ? since : Math.max(since, lastBlockMillis + spacingMillis);
        long passed = slots.current() - slots.finalSlot() - 1;
        long timeout = Math.min(MAX_TIMEOUT_MILLIS, TIMEOUT_MILLIS + passed * TIMEOUT_MILLIS / 4);
        return now.getAsLong() >= begin + (isLeaderAbsent ? 0 : timeout);
    }

    /** Returns true once per interval while the slot does not change. */
    boolean takeRepetition() {
        boolean isDue = now.getAsLong() - Math.max(repeatedMillis, slotSinceMillis) >= REPEAT_MILLIS;
        if (isDue) {
            repeatedMillis = now.getAsLong();
        }
        return isDue;
    }
}
