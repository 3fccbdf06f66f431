package dev.rensa.node.quorum;

import dev.rensa.protocol.quorum.Validators;
import java.util.Optional;

/** Detects a stalled consensus and reports the reason. Writer thread only. */
final class StallDetector {

    /** Twice the longest leader timeout, so that a skipped slot is not reported as a stall. */
    static final long NOTICED_MILLIS = 10_000;

    private long height = -1;
    private long sinceMillis;

    /**
     * Checks the current state.
     *
     * @param hasWork whether a block should be made
     * @param present how many validators this node is connected to, itself included if it is one
     */
    Optional<String> look(long nowMillis, long newHeight, boolean hasWork, Validators validators, long present) {
        if (newHeight != height || !hasWork) {
            height = newHeight;
            sinceMillis = nowMillis;
        }
        long passed = nowMillis - sinceMillis;
        if (passed < NOTICED_MILLIS) {
            return Optional.empty();
        }
        String begin = "No block has become final for " + passed / 1_000 + " s, although transactions are waiting.";
        return Optional.of(
                present < validators.quorum()
                        ? begin + " This node reaches " + present + " of " + validators.size() + " validators, and "
                                + validators.quorum()
                                + " must agree. Consensus resumes when enough validators reconnect."
                        : begin + " Enough validators are connected. Check their logs.");
    }
}
