package dev.rensa.node.sync;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The progress of synchronisation.
 *
 * @param height height of the head
 * @param headerHeight height of the best header known
 * @param targetHeight best height that a trustworthy peer has reported, or our own if that is higher
 * @param transactionsPerSecond of the blocks that joined the chain during the last 20 s
 * @param remainingMillis time until the head is at the target at the speed of the last 20 s; empty if unknown
 * @param ready whether the head is caught up with the best peer, or bodies are withheld; a node without peers is ready,
 *     since it must be able to start a network alone
 * @param withheld whether bodies of the best header's branch have not come for so long that the node continues without
 *     them
 */
public record SyncProgress(
        State state,
        long height,
        long headerHeight,
        long targetHeight,
        long transactionsPerSecond,
        OptionalLong remainingMillis,
        boolean ready,
        boolean withheld) {

    /** A copy that is marked as not ready, for a reason other than sync. */
    public SyncProgress notReady() {
        return new SyncProgress(
                state, height, headerHeight, targetHeight, transactionsPerSecond, remainingMillis, false, withheld);
    }

    /** Why the node is not ready, if it is below the height of its {@code rensa.trusted-block}. */
    public Optional<String> belowTrustedBlock(long trustedHeight) {
        if (height >= trustedHeight) {
            return Optional.empty();
        }
        String reason;
        if (headerHeight >= trustedHeight) {
            reason = "It has found that block's header, and is catching up.";
        } else if (targetHeight >= trustedHeight) {
            reason = "It is checking that the headers of its peers lead to that block.";
        } else {
            reason = "No peer offers a chain with that block. Check the setting and the peers. If they have"
                    + " deleted that block, set a newer one from a node that you trust.";
        }
        return Optional.of("This node is not ready, because it lacks block " + trustedHeight
                + " of rensa.trusted-block. " + reason);
    }

    /** What is being fetched. */
    public enum State {
        SYNCED,
        HEADERS,
        BODIES
    }
}
