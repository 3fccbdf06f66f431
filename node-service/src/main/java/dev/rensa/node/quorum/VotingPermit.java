package dev.rensa.node.quorum;

import dev.rensa.node.quorum.VoteHistory.Bounded;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when this node may vote after a start (docs/internals/protocol.md §11, "Returning without votes"). A node
 * whose store lacks votes that its key has cast could contradict them. One rule covers a lost volume, a new validator,
 * block 0 and a restore, because an empty store cannot tell them apart. Writer thread only.
 *
 * <p>Example: a validator loses its volume while the others are in slot 40 of epoch 3.
 *
 * <ol>
 *   <li>It asks the validators for their positions, and catches up with {@link #neededAnswers enough} of them. No
 *       certificate beyond slot 40 existed at the loss, so no lost vote is beyond slot 41.
 *   <li>{@link #look} stores that bound for epoch 3. The validator votes from slot 42.
 *   <li>{@link #follow} waits for a final block of epoch 3 from slot 41 or later. The epoch had then not ended at the
 *       loss, so no later epoch has a lost vote. The history is complete.
 *   <li>If epoch 3 ends with an earlier block, the lost votes may lie in a later epoch. The node begins again at 1.
 * </ol>
 *
 * <p>The others may have no quorum without a new validator. It may therefore vote to skip while it waits, if it has
 * caught up in an {@linkplain ValidatorHost#isBeforeOpeningSlot opening slot}. Only a vote to finalize contradicts such
 * a vote. No validator from release 0.8 on casts one in an opening slot, and nothing was notarized in the next slot at the loss.
 */
final class VotingPermit {

    /** A validator without a history may have voted one slot after the one that it has caught up with. */
    static final int WAIT_SLOTS = 2;

    /** A quorum without a ledger waits so long for a validator that proves one. A mere claim could be a lie. */
    private static final long PROOF_WAIT_MILLIS = 10_000;

    /** In this time direct links come up, and what distant validators know reaches the linked ones. */
    private static final long DETOUR_WAIT_MILLIS = 10_000;

    private final PublicKey self;
    private final OwnVotes own;
    private final ValidatorEvents events;

    /** The newest answer of each validator of this epoch. Its certificates and this node's newest vote came before. */
    private final Map<PublicKey, QuorumMessage.Position> answers = new HashMap<>();

    private boolean isNetworkNew;
    private boolean hasNetworkRun;
    private boolean hasSeenLedger;
    private long quorumSinceMillis = Long.MAX_VALUE;
    private long detourSinceMillis = Long.MAX_VALUE;
    private boolean hasLostVotes;
    private boolean isGranted;

    VotingPermit(PublicKey self, OwnVotes own, ValidatorEvents events) {
        this.self = self;
        this.own = own;
        this.events = events;
    }

    /**
     * Whether the network is being installed for the first time, which does not prove that this key has never voted. If
     * it is not, block 0 is never taken for its beginning.
     */
    void expectNewNetwork(boolean isNew) {
        isNetworkNew = isNew;
        hasNetworkRun = !isNew;
    }

    /** This node once had blocks of this network, so it never takes block 0 for the beginning. */
    void markLedgerSeen() {
        hasSeenLedger = true;
        expectNewNetwork(false);
    }

    /** Whether this node has no blocks, but trusts a later one, or once had some and was not told to vote anyway. */
    boolean hasLostLedger(long height, long trustedHeight) {
        return height == 0 && (trustedHeight > 0 || (hasSeenLedger && !isGranted && !hasAllVotes()));
    }

    boolean hasNetworkRun() {
        return hasNetworkRun;
    }

    /** What a validator has claimed last. It may be a lie. */
    Optional<QuorumMessage.Position> answerOf(PublicKey validator) {
        return Optional.ofNullable(answers.get(validator));
    }

    boolean isGranted() {
        return isGranted;
    }

    /** Whether it needs the positions of the validators. A follower with a history does not. */
    boolean isAsking(Validators validators) {
        return !isGranted && (validators.contains(self) || !own.isKnown());
    }

    void answered(PublicKey validator, QuorumMessage.Position position) {
        answers.put(validator, position);
    }

    /** Whether a validator has answered with a slot that only a restore can have reached. */
    boolean hasAnswerAfterRestore(long height, long slot) {
        return answers.values().stream()
                .anyMatch(answer -> TrustedBlock.isRestoreBetween(slot, answer.slot(), answer.height() - height));
    }

    /** Whether a vote of this node in that slot would be the first sign of lost votes. */
    boolean wouldLearnFrom(long slot) {
        return !hasLostVotes && slot > own.highestSlot();
    }

    /** A peer sent a valid vote of this node, for a slot after the newest final block. */
    void heardOwnVote(long slot) {
        hasLostVotes |= slot > own.highestSlot();
    }

    /** Whether this validator may vote to notarize and to finalize in a slot. */
    boolean permitsVotesIn(long slot) {
        return isGranted && own.history().coversVotesIn(slot);
    }

    boolean permitsSkipIn(long slot) {
        return isGranted && own.history().coversSkipIn(slot);
    }

    /** Whether lost votes keep this validator from voting in a slot. Otherwise it needs at most some answers. */
    boolean lacksVotesFor(long slot) {
        return hasLostVotes || !own.history().coversSkipIn(slot);
    }

    /** Whether the store has all votes since the last permit, as far as this node knows. */
    boolean hasAllVotes() {
        return own.isKnown() && !hasLostVotes;
    }

    /** Answers tell nothing about the votes in another epoch. */
    void epochChanged() {
        answers.clear();
    }

    /** Completes or drops the bound on the lost votes. Call it at the start, and after each move of the head. */
    void follow(EpochState reached, ValidatorHost node) {
        if (own.history() instanceof Bounded bound) {
            if (hasOutlasted(bound, reached, node)) {
                own.conclude(new VoteHistory.Complete());
            } else if (reached.epoch() != bound.epoch()) {
                own.conclude(new VoteHistory.Unknown());
                isGranted = false;
            }
        }
    }

    /**
     * Whether the bound's epoch has a final block that had no certificate at the loss. The validators of an old epoch
     * may have left long ago, so their answers admit a node only to their own epoch and to the next.
     */
    private boolean hasOutlasted(Bounded bound, EpochState reached, ValidatorHost node) {
        return reached.validators().contains(self)
                && reached.epoch() <= bound.epoch() + 1
                && node.newestHeaderOf(bound.epoch())
                        .filter(header -> Proposal.of(header).slot() >= bound.fromSlot() - 1)
                        .isPresent();
    }

    /** The operator confirms that this node cannot contradict itself. */
    void resume(EpochState epoch, Slots slots) {
        if (lacksVotesFor(slots.current())) {
            grant(new Bounded(epoch.epoch(), slots.current(), false), slots.votesOf(self));
        }
        isGranted = true;
    }

    private void grant(Bounded bound, List<Vote> recovered) {
        own.bound(bound, recovered);
        hasLostVotes = false;
        isGranted = true;
    }

    /** Grants the permit if the answers allow it. */
    void look(EpochState epoch, Slots slots, ValidatorHost node) {
        Validators validators = epoch.validators();
        boolean isValidator = validators.contains(self);
        if (hasAllVotes()) {
            // The answers are a chance to notice a restored copy.
            isGranted = hasQuorum(validators) || hasHeardByDetour(node, slots.current());
        } else if ((isNetworkNew && isValidator && mayBegin(validators, slots, node.nowMillis()))
                || (!(hasNetworkRun && node.height() == 0) && hasCaughtUp(validators, node, slots.current()))) {
            boolean isNew = node.isNewValidator() && slots.current() == slots.finalSlot() + 1;
            Bounded bound = new Bounded(epoch.epoch(), slots.current() + WAIT_SLOTS, isNew);
            grant(bound, List.of());
            if (isValidator && !isNew) {
                events.historyMissing(self, bound.fromSlot());
            }
        }
    }

    private boolean hasQuorum(Validators validators) {
        return answers.size() >= validators.quorum() - 1;
    }

    /**
     * Positions take no detours, so a linked validator answers for those behind it. Without such a validator no path
     * leads to a quorum, and a vote would be a risk without any use.
     */
    private boolean hasHeardByDetour(ValidatorHost node, long current) {
        List<QuorumMessage.Position> relayed =
                node.relays().stream().flatMap(key -> answerOf(key).stream()).toList();
        detourSinceMillis = relayed.isEmpty() ? Long.MAX_VALUE : Math.min(detourSinceMillis, node.nowMillis());
        return relayed.stream().anyMatch(answer -> hasReached(answer, node, current))
                && node.nowMillis() - detourSinceMillis >= DETOUR_WAIT_MILLIS;
    }

    private static boolean hasReached(QuorumMessage.Position answer, ValidatorHost node, long current) {
        return answer.height() <= node.height() && answer.slot() <= current;
    }

    private boolean knowsNoVote() {
        return !own.isKnown() && !hasLostVotes;
    }

    private boolean mayBegin(Validators validators, Slots slots, long nowMillis) {
        long beginners =
                answers.values().stream().filter(answer -> answer.slot() == 1).count();
        if (!knowsNoVote() || slots.current() > 1 || beginners < validators.quorum() - 1) {
            return false;
        }
        quorumSinceMillis = Math.min(quorumSinceMillis, nowMillis);
        return nowMillis - quorumSinceMillis >= PROOF_WAIT_MILLIS;
    }

    private boolean hasCaughtUp(Validators validators, ValidatorHost node, long current) {
        int others = validators.size() - (validators.contains(self) ? 1 : 0);
        return answers.values().stream()
                        .filter(answer -> hasReached(answer, node, current))
                        .count()
                >= Math.min(others, neededAnswers(validators, node.isHeadFresh()));
    }

    /**
     * This node can have voted in slot s + 1 only after a quorum voted in s. So many answers include one of an honest
     * member of that quorum, whose position is at least s.
     *
     * <p>A liar can withhold its answer, but it cannot keep fresh blocks from a running network. Such a block proves by
     * itself that the old slots have ended, if the clocks are right. If they are not, the remaining answers prove it
     * while this node counts as one of the faulty validators.
     */
    static int neededAnswers(Validators validators, boolean isHeadFresh) {
        int liars = Math.max(0, validators.tolerated() - (isHeadFresh ? 1 : 0));
        return validators.size() - validators.quorum() + liars + 1;
    }
}
