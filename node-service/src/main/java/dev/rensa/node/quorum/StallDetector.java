package dev.rensa.node.quorum;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.quorum.time.ClockComparison;
import dev.rensa.node.quorum.time.TimeRules;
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

    private static final String FIRST_START = "This validator does not vote until more validators confirm that the"
            + " network is new. Start them. If this key has never voted, you can instead create the file first-start in"
            + " the data directory and restart this node.";

    private final PublicKey self;
    private final Validator validator;
    private final Chain chain;
    private final TimeRules times;
    private long height = -1;
    private long sinceMillis;

    StallDetector(PublicKey self, Validator validator, Chain chain, TimeRules times) {
        this.self = self;
        this.validator = validator;
        this.chain = chain;
        this.times = times;
    }

    /**
     * Checks the current state.
     *
     * @param hasWork whether a block should be made
     * @param others the links to the other validators
     */
    Optional<String> look(
            long nowMillis, boolean hasWork, Validators validators, List<PeerLink> others, ClockComparison clocks) {
        // A validator that reaches no quorum may only lack the newer blocks.
        Optional<String> question = validator.isActive() && clocks.isConfirmed() ? times.question() : Optional.empty();
        long newHeight = chain.head().height();
        if (newHeight != height || (!hasWork && question.isEmpty())) {
            height = newHeight;
            sinceMillis = nowMillis;
        }
        long passed = nowMillis - sinceMillis;
        Optional<String> wrongClock =
                validator.isActive() ? clocks.problem(chain.head().header()) : Optional.empty();
        if (wrongClock.isPresent()) {
            return wrongClock;
        }
        if (passed < NOTICED_MILLIS) {
            // One validator's word is no problem for a node that votes.
            return validator.isActive() && validator.isWaitingForOthers() ? missedRestore() : Optional.empty();
        }
        return question.or(() -> Optional.of(explain(passed, validators, others)));
    }

    private String explain(long passedMillis, Validators validators, List<PeerLink> others) {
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
        return "No block has become final for " + passedMillis / 1_000 + " s, although transactions are waiting. "
                + String.join(" ", causes);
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
        if (validator.isWaitingForOthers() && validator.slots().current() == 1 && chain.trustedHeight() == 0) {
            return Optional.of(FIRST_START);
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
