package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides which leaders this node waits for. A distant validator that has fallen behind follows the final blocks, and
 * its votes come too late. It catches up only if the others wait in its slot. So a recent height counts like a vote.
 * Times are monotonic. Writer thread only.
 *
 * <p>Example: four validators are in slot 20, and its leader last voted in slot 15.
 *
 * <ol>
 *   <li>The leader has missed a whole turn, so it is {@linkplain #isQuiet quiet}, and this node asks for its position.
 *   <li>If the leader answers with a height that this node had in the last 2 s, this node waits for its proposal.
 *   <li>Otherwise the leader is {@linkplain #isAbsent absent}, and this node votes to skip slot 20 at once.
 * </ol>
 */
final class Attendance {

    /** How old a reported height may be, and how long the report counts. A leader can catch up so much in its slot. */
    private static final long RECENT_MILLIS = 2_000;

    /** The last slot in which each validator was active. */
    private final Map<PublicKey, Long> heard = new HashMap<>();

    private final Map<PublicKey, Long> nearUntilMillis = new HashMap<>();

    /** This node's recent heights, by the time when it reached them. */
    private final NavigableMap<Long, Long> heights = new TreeMap<>();

    /** This node has a new final block. */
    void reached(long height, long nowMillis) {
        heights.put(nowMillis, height);
        heights.headMap(oldestRecent(nowMillis)).clear();
    }

    /** The height that was reached last. The chain is further while this node catches up. */
    long height() {
        return heights.lastEntry().getValue();
    }

    private long oldestRecent(long nowMillis) {
        Long before = heights.floorKey(nowMillis - RECENT_MILLIS);
        return before == null ? heights.firstKey() : before;
    }

    void heard(PublicKey validator, long slot) {
        heard.merge(validator, slot, Math::max);
    }

    /** A validator says that it has the blocks up to a height. */
    void reported(PublicKey validator, long height, long nowMillis) {
        if (height >= heights.getOrDefault(oldestRecent(nowMillis), 0L)) {
            nearUntilMillis.put(validator, nowMillis + RECENT_MILLIS);
        }
    }

    /** The last connection to a validator has closed, as when its process ends. */
    void left(PublicKey validator) {
        heard.put(validator, Long.MIN_VALUE);
        nearUntilMillis.remove(validator);
    }

    /** Whether all others have led a slot since this validator was last active. */
    boolean isQuiet(PublicKey validator, long slot, Validators validators) {
        return heard.getOrDefault(validator, slot) + validators.size() < slot;
    }

    /** Whether the validator has voted or answered in the last turn of all leaders. */
    boolean isActive(PublicKey validator, long slot, Validators validators) {
        return heard.containsKey(validator) && !isQuiet(validator, slot, validators);
    }

    /** Whether this node skips the validator's slot at once. A validator that was never active gets one turn. */
    boolean isAbsent(PublicKey validator, long slot, Validators validators, long nowMillis) {
        heard.putIfAbsent(validator, slot);
        return isQuiet(validator, slot, validators)
                && nowMillis >= nearUntilMillis.getOrDefault(validator, Long.MIN_VALUE);
    }
}
