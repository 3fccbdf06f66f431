package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.quorum.time.ClockComparison;
import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects that no block becomes final, and finds the cause. Times are monotonic. Writer thread only.
 *
 * <p>Example: a payment waits, and two of four validators are down.
 *
 * <ol>
 *   <li>Each tick calls {@link #look}. Neither head nor headers move, although a block is due.
 *   <li>After 10 s the node counts as stalled, and {@link #ofValidator} tries the causes in a fixed order.
 *   <li>The first one that holds is reported, here {@code validators-missing}. The next block ends the report.
 * </ol>
 */
final class StallDetector {

    /** Several usual leader timeouts, so that a skipped slot is not reported as a stall. */
    static final long NOTICED_MILLIS = 10_000;

    /** How long validators may take to start and meet while no block is due. A heartbeat can be a day away. */
    private static final long MEETING_MILLIS = 30_000;

    /** Enough digits of a key to find it in the list of validators. */
    private static final int NAME_DIGITS = 8;

    private static final String MISSED_RESTORE = "A validator reports a slot from after a restore, without proof. If"
            + " the ledger was restored, start this node with the rensa.trusted-block of that restore. Do not call POST"
            + " /validators/resume without it: this node would continue the lost history.";

    private final PublicKey self;
    private final Validator validator;
    private final Chain chain;
    private final TimeRules times;
    private final AdjustedClock clock;
    private final OperatorQuestions questions;

    /** Grows with every block and every header. */
    private long progress = -1;

    private long progressMillis;
    private long dueSinceMillis;
    private long apartSinceMillis;

    StallDetector(
            PublicKey self,
            Validator validator,
            Chain chain,
            TimeRules times,
            AdjustedClock clock,
            OperatorQuestions questions) {
        this.self = self;
        this.validator = validator;
        this.chain = chain;
        this.times = times;
        this.clock = clock;
        this.questions = questions;
    }

    /**
     * Checks the current state.
     *
     * @param hasWork whether a block should be made before the next heartbeat
     * @param others the working links to the other validators
     * @param indirect how many further validators are heard through these
     */
    Optional<StandstillView> look(
            long nowMillis, boolean hasWork, Validators validators, List<PeerLink> others, int indirect) {
        ClockComparison clocks = ClockComparison.of(others, validators);
        // A validator that reaches no quorum may only lack the newer blocks.
        Optional<LocalDate> date =
                validator.isActive() && clocks.isConfirmed() ? times.unconfirmedDate() : Optional.empty();
        boolean isStalled = isStalled(
                nowMillis,
                hasWork || date.isPresent(),
                awaitsMeeting(validators, others.size() + (validator.isVoting() ? indirect : 0)));
        if (!validator.isActive()) {
            return isStalled ? Optional.of(ofFollower(validators, others)) : Optional.empty();
        }
        return clocks.problem(chain.head().header())
                .map(message -> StandstillView.of(StandstillCode.CLOCKS_DISAGREE, message))
                // One validator's word is no problem for a node that votes.
                .or(() -> validator.isWaitingForOthers() ? missedRestore() : Optional.empty())
                .or(() -> isStalled ? Optional.of(ofValidator(date, validators, others)) : Optional.empty());
    }

    /** Whether this validator reaches no quorum, or waits for others at the beginning of a new or restored ledger. */
    private boolean awaitsMeeting(Validators validators, int reached) {
        return validator.isActive()
                && (reached + 1 < validators.quorum()
                        || (!validator.permit().isGranted() && chain.head().height() <= chain.trustedHeight()));
    }

    private boolean isStalled(long nowMillis, boolean isDue, boolean awaitsMeeting) {
        long reached = chain.head().height() + chain.bestHeader().height();
        boolean hasMoved = reached != progress || chain.isImporting();
        if (hasMoved) {
            progress = reached;
            progressMillis = nowMillis;
        }
        long heartbeatMillis = chain.genesis().quorum().orElseThrow().heartbeatMillis();
        if (hasMoved || (!isDue && nowMillis - progressMillis < heartbeatMillis)) {
            dueSinceMillis = nowMillis;
        }
        if (hasMoved || !awaitsMeeting) {
            apartSinceMillis = nowMillis;
        }
        // Work must wait for the least time between two blocks.
        boolean isOverdue = nowMillis - dueSinceMillis >= NOTICED_MILLIS
                && nowMillis - progressMillis >= chain.genesis().spacingMillis() + NOTICED_MILLIS;
        return isOverdue || nowMillis - apartSinceMillis >= MEETING_MILLIS;
    }

    private StandstillView ofFollower(Validators validators, List<PeerLink> others) {
        return missedRestore()
                .or(this::missingBlocks)
                .or(() -> missingValidators(validators, others))
                .orElseGet(() -> StandstillView.of(
                        StandstillCode.FOLLOWER_WAITING,
                        "This node is a follower, and gets no new block. The status of a validator says why."));
    }

    private StandstillView ofValidator(Optional<LocalDate> date, Validators validators, List<PeerLink> others) {
        boolean isCaughtUp = chain.head().equals(chain.bestHeader());
        return ownSilence()
                .or(() -> missingValidators(validators, others))
                .or(() -> splitClocks(validators, others))
                .or(() -> isCaughtUp ? questions.aboutVotes() : Optional.empty())
                .or(this::missingBlocks)
                .or(() -> date.map(questions::aboutDate))
                .or(this::missedRestore)
                .orElseGet(() -> ofOthers(validators, others));
    }

    private Optional<StandstillView> missedRestore() {
        return when(validator.mayHaveMissedRestore(), StandstillCode.RESTORE_MISSED, MISSED_RESTORE);
    }

    private Optional<StandstillView> ownSilence() {
        return validator.isHalted()
                ? Optional.of(StandstillView.of(
                        StandstillCode.KEY_IN_USE,
                        "This validator does not vote, because another process uses its key. Stop that process, then"
                                + " restart this one."))
                : when(
                        validator.isSilent(),
                        StandstillCode.VALIDATORS_NOT_VOTING,
                        "The lab has silenced this validator. Make it honest again, or restart it.");
    }

    private Optional<StandstillView> missingBlocks() {
        if (chain.bestHeader().height() < chain.trustedHeight()) {
            return Optional.of(StandstillView.of(
                    StandstillCode.TRUSTED_BLOCK_MISSING,
                    "This node has not found block " + chain.trustedHeight() + " of rensa.trusted-block yet. Start a"
                            + " node that has it, or set a newer block from a node that you trust and restart this"
                            + " one. If no node has the chain, restore the backup."));
        }
        return when(
                !chain.head().equals(chain.bestHeader())
                        || (validator.isActive() && validator.isWaitingForOthers() && questions.isSaidToBeBehind()),
                StandstillCode.BLOCKS_MISSING,
                "Peers report blocks after " + chain.head().height() + ", but none has delivered them. Start a node"
                        + " that has them, or repair the link to it. If no node has them, restore the backup.");
    }

    private Optional<StandstillView> missingValidators(Validators validators, List<PeerLink> others) {
        return unreachable(validators, others)
                .filter(_ -> others.size() + (validator.isActive() ? 1 : 0) < validators.quorum())
                .map(message -> StandstillView.of(StandstillCode.VALIDATORS_MISSING, message));
    }

    private Optional<String> unreachable(Validators validators, List<PeerLink> others) {
        List<PublicKey> connected = keys(others.stream());
        List<PublicKey> missing = validators.keys().stream()
                .filter(key -> !key.equals(self) && !connected.contains(key))
                .toList();
        return names(missing)
                .map(names -> "This node reaches " + (validators.size() - missing.size()) + " of " + validators.size()
                        + " validators, and " + validators.quorum() + " must agree. Not connected: " + names
                        + ". Start them, or repair the links to them.");
    }

    /** No clock differs from the median if the validators form two halves. */
    private Optional<StandstillView> splitClocks(Validators validators, List<PeerLink> others) {
        if (chain.head().header().version() < RulesVersion.ASSETS) {
            return Optional.empty();
        }
        List<PublicKey> differing = keys(others.stream()
                .filter(link -> Math.abs(link.clockAheadMillis().orElse(0)) > AdjustedClock.WINDOW_MILLIS));
        return names(differing)
                .filter(_ -> others.size() + 1 - differing.size() < validators.quorum())
                .map(names -> "These validators report times that differ from this one's by over a minute: " + names
                        + ". Check all clocks against a source that you trust, and correct the wrong ones.")
                .or(() -> clock.problem().filter(_ -> chain.head().height() == 0))
                .map(message -> StandstillView.of(StandstillCode.CLOCKS_DISAGREE, message));
    }

    private StandstillView ofOthers(Validators validators, List<PeerLink> others) {
        String missing = unreachable(validators, others).map(text -> " " + text).orElse("");
        return names(keys(others.stream()
                        .filter(link ->
                                !validator.slots().hasRecentVote(link.key().key()))))
                .map(names -> StandstillView.of(
                        StandstillCode.VALIDATORS_NOT_VOTING,
                        "Connected, but not voting: " + names + ". The status of these nodes says why." + missing))
                .orElseGet(() -> StandstillView.of(
                        StandstillCode.NO_AGREEMENT,
                        "The connected validators vote, but they agree on no block. Check the status of each, and the"
                                + " speed of the links between them." + missing));
    }

    private static Optional<StandstillView> when(boolean holds, StandstillCode code, String message) {
        return holds ? Optional.of(StandstillView.of(code, message)) : Optional.empty();
    }

    private static List<PublicKey> keys(Stream<PeerLink> links) {
        return links.map(link -> link.key().key()).sorted().toList();
    }

    /** The beginnings of the keys; empty if there is none. */
    static Optional<String> names(List<PublicKey> keys) {
        return keys.stream().map(key -> key.toHex().substring(0, NAME_DIGITS)).reduce((a, b) -> a + ", " + b);
    }
}
