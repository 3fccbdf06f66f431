package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the last slot in which each validator was active. This node does not wait for a leader that was inactive in
 * the recent slots, until it is active again. Writer thread only.
 */
final class Attendance {
    private final Map<PublicKey, Long> heard = new HashMap<>();

    void heard(PublicKey validator, long slot) {
        heard.merge(validator, slot, Math::max);
    }

    /** The last connection to a validator has closed, as when its process ends. */
    void left(PublicKey validator) {
        heard.put(validator, Long.MIN_VALUE);
    }

    /**
     * Whether all others have led a slot since this validator was last active. A validator that was never active gets
     * one turn.
     */
    boolean isAbsent(PublicKey validator, long slot, Validators validators) {
        return heard.computeIfAbsent(validator, _ -> slot) + validators.size() < slot;
    }
}
