package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Detects a stalled consensus, and says which validators cause it and what to do. Writer thread only. */
final class StallDetector {

    /** Several usual leader timeouts, so that a skipped slot is not reported as a stall. */
    static final long NOTICED_MILLIS = 10_000;

    /** Enough digits of a key to find it in the list of validators. */
    private static final int NAME_DIGITS = 8;

    private static final String MISSED_RESTORE = "A validator reports a slot from after a restore. If the ledger was"
            + " restored, start this node with the rensa.trusted-block of that restore. Do not call POST"
            + " /validators/resume without it: this node would continue the lost history.";

    private final PublicKey self;
    private final Validator validator;
    private long height = -1;
    private long sinceMillis;

    StallDetector(PublicKey self, Validator validator) {
        this.self = self;
        this.validator = validator;
    }

    /**
     * Checks the current state.
     *
     * @param hasWork whether a block should be made
     * @param others the links to the other validators
     */
    Optional<String> look(
            long nowMillis, long newHeight, boolean hasWork, Validators validators, List<PeerLink> others) {
        if (newHeight != height || !hasWork) {
            height = newHeight;
            sinceMillis = nowMillis;
        }
        long passed = nowMillis - sinceMillis;
        if (passed < NOTICED_MILLIS) {
            // One validator's word is no problem for a node that votes.
            return validator.isActive() && validator.isWaitingForOthers() ? missedRestore() : Optional.empty();
        }
        List<PublicKey> connected =
                others.stream().map(link -> link.key().key()).toList();
        List<String> causes = new ArrayList<>();
        missedRestore().ifPresent(causes::add);
        unreachable(validators, connected).ifPresent(causes::add);
        if (validator.isActive()) {
            ownSilence().ifPresent(causes::add);
            silenceOf(connected).ifPresent(causes::add);
        }
        if (causes.isEmpty()) {
            causes.add(
                    validator.isActive()
                            ? "All validators vote, but they agree on no block. Check their clocks and the speed of"
                                    + " the links between them."
                            : "This node is a follower and sees no votes. GET /validators of a validator says more.");
        }
        return Optional.of("No block has become final for " + passed / 1_000 + " s, although transactions are waiting. "
                + String.join(" ", causes));
    }

    private Optional<String> missedRestore() {
        return validator.mayHaveMissedRestore() ? Optional.of(MISSED_RESTORE) : Optional.empty();
    }

    private Optional<String> unreachable(Validators validators, List<PublicKey> connected) {
        List<PublicKey> missing = validators.keys().stream()
                .filter(key -> !key.equals(self) && !connected.contains(key))
                .toList();
        return names(missing)
                .map(names -> "This node reaches " + (validators.size() - missing.size()) + " of " + validators.size()
                        + " validators, and " + validators.quorum() + " must agree. Not connected: " + names
                        + ". Start them, or repair the links to them.");
    }

    private Optional<String> ownSilence() {
        if (validator.isHalted()) {
            return Optional.of("This validator does not vote, because another process uses its key. Stop that process,"
                    + " then restart this one.");
        }
        if (validator.isWaitingForOthers()) {
            return Optional.of("This validator does not vote until the others confirm that it cannot contradict an"
                    + " earlier vote. If they cannot, and no copy of it runs anywhere, call POST /validators/resume.");
        }
        return validator.isSilent() ? Optional.of("The lab has silenced this validator.") : Optional.empty();
    }

    private Optional<String> silenceOf(List<PublicKey> connected) {
        return names(connected.stream()
                        .filter(key -> !validator.slots().hasRecentVote(key))
                        .sorted()
                        .toList())
                .map(names -> "Connected, but not voting: " + names + ". GET /validators of these nodes says why.");
    }

    private static Optional<String> names(List<PublicKey> keys) {
        return keys.stream().map(key -> key.toHex().substring(0, NAME_DIGITS)).reduce((a, b) -> a + ", " + b);
    }
}
