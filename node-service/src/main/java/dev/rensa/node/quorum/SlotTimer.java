package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Validators;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Decides when a validator proposes, skips a slot and repeats its votes. Times are monotonic. Writer thread only.
 *
 * <p>Example: a payment arrives, and the leader is silent.
 *
 * <ol>
 *   <li>The first call of {@link #hasExpired} starts the timeout of 2 s. It does not run while nothing waits.
 *   <li>After one second {@link #takeRepetition} lets the validator repeat its position and votes.
 *   <li>The timeout expires, and the validator votes to skip. In the next slot the timeout is 2.5 s.
 *   <li>The next leader's block becomes final, and the timeout is 2 s again.
 * </ol>
 */
final class SlotTimer {

    /**
     * The leader timeouts. Each expired timeout moves one step up, and each final block one step down. So
     * the timeout stays long while links are slow. Quick blocks move {@linkplain #measure several steps} down.
     */
    private static final long[] TIMEOUTS_MILLIS = {
        2_000, 2_500, 3_000, 3_500, 4_000, 4_500, 5_000, 7_000, 10_000, 15_000, 22_000, 33_000, 50_000, 75_000, 100_000
    };

    /** A timeout of this many times the duration of a final block's slot is enough. */
    private static final int MARGIN = 4;

    /** How long a leader waits for the votes that make a notarized block final, before it proposes the block again. */
    private static final long FINALITY_WAIT_MILLIS = 500;

    /** How often votes are repeated while there is no progress. */
    private static final long REPEAT_MILLIS = 1_000;

    /** A block with many transactions shows that more are coming, and a larger block costs less for each of them. */
    private static final long GATHERING_MILLIS_PER_TRANSACTION = 1;

    /** Clients that wait for each payment send nothing more during a pause, so a longer one would limit their rate. */
    private static final long MAX_GATHERING_MILLIS = 25;

    private final long spacingMillis;
    private final long heartbeatMillis;
    private final LongSupplier now;

    /** Index of the present timeout. */
    private int timeout;

    private boolean hasTimedOut;
    private long slot;
    private long slotSinceMillis;
    private OptionalLong busySinceMillis = OptionalLong.empty();

    /** When the timeout of the current slot began to run. */
    private OptionalLong runningSinceMillis = OptionalLong.empty();

    /** For how long it has run in each recent slot that has ended since the newest final block. */
    private final NavigableMap<Long, Long> runMillisBySlot = new TreeMap<>();

    /** The same for each leader's newest final block, since the last measurement. */
    private final Map<PublicKey, Long> runMillisByLeader = new HashMap<>();

    private long lastBlockMillis;

    /** When a new block may be proposed. It never moves back. */
    private long nextBlockMillis;

    private long repeatedMillis;

    SlotTimer(Genesis genesis, LongSupplier now) {
        this.spacingMillis = genesis.spacingMillis();
        this.heartbeatMillis = genesis.quorum().orElseThrow().heartbeatMillis();
        this.now = now;
        this.lastBlockMillis = now.getAsLong();
        this.nextBlockMillis = lastBlockMillis + spacingMillis;
        this.slotSinceMillis = lastBlockMillis;
        this.repeatedMillis = lastBlockMillis;
    }

    /**
     * A block became final. With a spacing of 10 ms, the next one may follow 11 ms after a block with one transaction,
     * 20 ms after a block with ten, and 25 ms after a block with fifteen or more.
     *
     * @param proposedMillis when it was proposed. The interval between blocks counts from then
     */
    void finalized(long proposedMillis, int transactions) {
        long gatheringMillis =
                Math.min(MAX_GATHERING_MILLIS, spacingMillis + transactions * GATHERING_MILLIS_PER_TRANSACTION);
        lastBlockMillis = proposedMillis;
        nextBlockMillis = Math.max(nextBlockMillis, proposedMillis + Math.max(spacingMillis, gatheringMillis));
        timeout = Math.max(0, timeout - 1);
        runMillisBySlot.clear();
        slot = 0;
    }

    /**
     * Notes how long a block took that has become final, and lowers the timeout to what recent blocks have needed. A
     * liar can make timeouts expire more often than blocks become final, so one step per block would not do. The liar's
     * own quick blocks must not keep the timeout too short for honest leaders, so it takes blocks of f + 1 leaders.
     */
    void measure(long proposedSlot, Validators validators) {
        Long runMillis = runMillisBySlot.get(proposedSlot);
        if (runMillis != null) {
            runMillisByLeader.put(validators.leader(proposedSlot), runMillis);
        }
        if (runMillisByLeader.size() > validators.tolerated()) {
            long enoughMillis = MARGIN * Collections.max(runMillisByLeader.values());
            while (timeout > 0 && TIMEOUTS_MILLIS[timeout - 1] >= enoughMillis) {
                timeout--;
            }
            runMillisByLeader.clear();
        }
    }

    /** Restarts the timeout if the current slot has changed. */
    void follow(long current) {
        if (current != slot) {
            timeout = Math.min(TIMEOUTS_MILLIS.length - 1, timeout + (hasTimedOut ? 1 : 0));
            hasTimedOut = false;
            runningSinceMillis.ifPresent(since -> runMillisBySlot.put(slot, now.getAsLong() - since));
            runMillisBySlot.headMap(current - Slots.AHEAD).clear();
            slot = current;
            slotSinceMillis = now.getAsLong();
            idle();
        }
    }

    /** The timeout does not run while there is nothing to decide. */
    void idle() {
        busySinceMillis = OptionalLong.empty();
        runningSinceMillis = OptionalLong.empty();
    }

    /** What remains of the pause between blocks; 0 if a new block may be proposed. */
    long millisUntilNewBlock() {
        return Math.max(0, nextBlockMillis - now.getAsLong());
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
        long begin = slots.undecided().isPresent() ? since : Math.max(since, nextBlockMillis);
        runningSinceMillis = OptionalLong.of(begin);
        if (isLeaderAbsent) {
            return now.getAsLong() >= begin;
        }
        boolean hasExpired = now.getAsLong() >= begin + TIMEOUTS_MILLIS[timeout];
        hasTimedOut |= hasExpired;
        return hasExpired;
    }

    /**
     * Returns true once per interval.
     *
     * @param isUrgent false if a change of the slot starts the interval again
     */
    boolean takeRepetition(boolean isUrgent) {
        long since = isUrgent ? repeatedMillis : Math.max(repeatedMillis, slotSinceMillis);
        boolean isDue = now.getAsLong() - since >= REPEAT_MILLIS;
        if (isDue) {
            repeatedMillis = now.getAsLong();
        }
        return isDue;
    }
}
