package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.quorum.Candidates.Candidate;
import dev.rensa.node.quorum.Candidates.Verdict;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides when this validator proposes a block and which votes it casts (docs/internals/protocol.md §11). {@link #step}
 * performs all actions that the current state permits. Call it after every change and at each tick. Writer thread
 * only.
 *
 * <p>Example: four validators are in slot 8, and a payment waits.
 *
 * <ol>
 *   <li>The leader drafts block A, and votes to <i>notarize</i> it. That vote is its proposal.
 *   <li>The others fetch A, validate it, and vote to notarize it if {@link Slots#permits} allows that.
 *   <li>Three such votes are a certificate, and slot 9 begins. Each validator votes to <i>finalize</i> A in slot 8.
 *   <li>Three of those votes make A final, and {@link #finish} passes it to the chain.
 * </ol>
 *
 * <p>If the leader's timeout expires first, a validator votes to <i>skip</i> slot 8. It then never votes to finalize
 * there. If A was notarized and did not become final, the leader of slot 9 proposes A again.
 *
 * <p>{@link VotingPermit} says in which slots this validator may vote at all. {@link OwnVotes} checks and stores each
 * vote before it leaves.
 */
final class Validator {

    private final BlockHash networkHash;
    private final PublicKey self;
    private final Function<VoteStatement, Vote> signer;
    private final OwnVotes own;
    private final ValidatorHost node;
    private final ValidatorEvents events;
    private final SlotTimer timer;
    private final Tally tally;
    private final VotingPermit permit;
    private final Candidates candidates = new Candidates();

    private boolean isHalted;
    private boolean isSilent;

    /** Whether a validator has reported a later slot since this one last asked for certificates. */
    private boolean isBehind;

    /** The height of the newest final header at the start. Its block may still be missing. */
    private long startHeight;

    Validator(
            BlockHash networkHash,
            Genesis genesis,
            PublicKey self,
            Function<VoteStatement, Vote> signer,
            OwnVotes own,
            EpochState epoch,
            ValidatorHost node,
            ValidatorEvents events) {
        this.networkHash = networkHash;
        this.self = self;
        this.signer = signer;
        this.own = own;
        this.node = node;
        this.events = events;
        this.timer = new SlotTimer(genesis, node::nowMillis);
        this.tally = new Tally(networkHash, epoch, this::isOpeningSlot, events);
        this.permit = new VotingPermit(self, own, events);
    }

    /**
     * Restores what this validator knew when it last voted. Call it once.
     *
     * @param headerHeight the height of the newest final header
     */
    void start(long headerHeight) {
        startHeight = headerHeight;
        own.keepOnlyAfter(tally.epoch());
        permit.follow(tally.epoch(), node);
        tally.attendance().reached(node.height(), node.nowMillis());
        tally.restore(own.certificates(), own.all());
        own.blocks().forEach(block -> proposed(block, self));
    }

    private Validators validators() {
        return tally.epoch().validators();
    }

    private BlockHash head() {
        return tally.epoch().tip();
    }

    Slots slots() {
        return tally.slots();
    }

    Candidates candidates() {
        return candidates;
    }

    long millisUntilNewBlock() {
        return timer.millisUntilNewBlock();
    }

    /** Whether this node is one of the present validators. */
    boolean isActive() {
        return validators().contains(self);
    }

    boolean isVoting() {
        return isActive() && !isSilent() && !isWaitingForOthers();
    }

    /** Whether it must hear from more validators, or let them decide more slots, before it may vote. */
    boolean isWaitingForOthers() {
        return !permit.permitsSkipIn(slots().current());
    }

    /** Whether another validator claims to be past a restore that this node was not told of. */
    boolean mayHaveMissedRestore() {
        return !node.isBeforeTrustedBlock()
                && permit.hasAnswerAfterRestore(tally.attendance().height(), slots().current());
    }

    /** Whether it has stopped because another process votes with its key. */
    boolean isHalted() {
        return isHalted;
    }

    /** Whether it neither votes nor proposes, nor reports its position. Others then count it as absent. */
    boolean isSilent() {
        return isSilent || isHalted;
    }

    /** Whether this validator must ask another one for its position, to know whether to wait for its proposal. */
    boolean misses(PublicKey validator) {
        return isActive() && tally.attendance().isQuiet(validator, slots().current(), validators());
    }

    boolean hears(PublicKey validator) {
        return tally.attendance().isActive(validator, slots().current(), validators());
    }

    VotingPermit permit() {
        return permit;
    }

    void beSilent(boolean shouldBeSilent) {
        isSilent = shouldBeSilent;
    }

    /** Follows the chain to a new final block. */
    void headMoved(EpochState reached) {
        EpochState before = tally.epoch();
        if (reached.equals(before)) {
            return;
        }
        Optional<Candidate> block = candidates.find(reached.tip());
        block.ifPresent(it -> timer.measure(Proposal.of(it.block.header()).slot(), before.validators()));
        int transactions = block.map(it -> it.block.transactions().size()).orElse(0);
        timer.finalized(block.map(it -> it.seenMillis).orElseGet(node::nowMillis), transactions);
        tally.moveTo(reached);
        tally.attendance().reached(node.height(), node.nowMillis());
        own.keepOnlyAfter(reached);
        permit.follow(reached, node);
        if (reached.epoch() != before.epoch()) {
            permit.epochChanged();
        }
    }

    /** Records the position that another validator reports. */
    void heard(PublicKey validator, QuorumMessage.Position position) {
        if (validators().contains(validator) && !validator.equals(self)) {
            if (position.isAnswer()) {
                permit.answered(validator, position);
            }
            isBehind |= position.slot() > slots().current();
            tally.attendance().heard(validator, Math.min(position.slot(), slots().current()));
            tally.attendance().reported(validator, position.height(), node.nowMillis());
        }
    }

    /** Stops waiting for a validator's proposals until it is active again. */
    void lost(PublicKey validator) {
        if (validators().contains(validator)) {
            tally.attendance().left(validator);
        }
    }

    /** Takes a certificate from a peer. Returns false if it is forged. */
    boolean received(Certificate certificate) {
        return tally.received(certificate);
    }

    /** Takes the votes of one message, and reports those that are new and valid. Returns false if one is forged. */
    boolean received(List<Vote> votes, Consumer<Vote> whenCounted) {
        // Later votes of an accused key are not compared, so old evidence about its own key could hide a running copy.
        boolean mayBeEvidence =
                votes.size() == 2 && !votes.getFirst().validator().equals(self);
        return votes.stream().allMatch(vote -> received(vote, whenCounted))
                && (!mayBeEvidence || tally.receivedPair(votes.getFirst(), votes.getLast()));
    }

    private boolean received(Vote vote, Consumer<Vote> whenCounted) {
        Tally.Outcome outcome = tally.received(vote);
        if (outcome == Tally.Outcome.COUNTED) {
            whenCounted.accept(vote);
        }
        boolean isNew = outcome == Tally.Outcome.COUNTED || outcome == Tally.Outcome.EVIDENCE;
        long slot = vote.statement().slot();
        if (outcome == Tally.Outcome.FORGED || !vote.validator().equals(self)) {
            return outcome != Tally.Outcome.FORGED;
        }
        if (!permit.isGranted() && slot > slots().finalSlot() && permit.wouldLearnFrom(slot)) {
            // A restored copy may be so far behind that it does not count the vote.
            if (!isNew && !vote.isSignedFor(networkHash)) {
                return false;
            }
            permit.heardOwnVote(slot);
        } else if (isNew && !isOnlySkipped(slot) && !isHalted) {
            isHalted = true;
            events.keyUsedElsewhere(vote);
        }
        return true;
    }

    /** Takes a block that {@link ValidatorHost#fetch} has asked for. */
    void proposed(Block block, PublicKey sender) {
        candidates.add(block, sender, node.nowMillis());
    }

    /** Performs all actions that are due. */
    void step() {
        if (permit.isAsking(validators()) && !node.isBeforeTrustedBlock()) {
            permit.look(tally.epoch(), slots(), node);
        }
        boolean again = true;
        while (again) {
            timer.follow(slots().current());
            collectBlocks();
            again = finish() || (isVoting() && vote());
        }
        repeat();
    }

    /**
     * Resumes voting in the current slot at an operator's request. The history is rebuilt from this validator's votes
     * that peers returned.
     */
    void resume() {
        if (isWaitingForOthers()) {
            permit.resume(tally.epoch(), slots());
        }
    }

    /** Keeps only the blocks that a vote can be about, so that no validator can fill the memory with proposals. */
    private void collectBlocks() {
        Set<BlockHash> needed = isActive() ? slots().openBlocks(self) : Set.of();
        candidates.keepOnly(needed, head());
        List<BlockHash> missing = new ArrayList<>(needed);
        missing.removeIf(candidates::contains);
        node.fetch(missing);
    }

    /** Passes a final block to the chain once the block is available. */
    private boolean finish() {
        Optional<Certificate> certificate = slots().finalization();
        Optional<Candidate> candidate = certificate
                .flatMap(proof -> candidates.find(proof.statement().block()))
                .filter(found -> !found.isFinal);
        if (candidate.isEmpty()) {
            return false;
        }
        Block block = candidate.get().block;
        candidate.get().isFinal = true;
        node.finalized(block, certificate.orElseThrow());
        events.finalized(block.hash(), node.nowMillis() - candidate.get().seenMillis);
        return head().equals(block.hash());
    }

    /** Casts the votes that the rules permit; returns whether there were any. */
    private boolean vote() {
        List<Vote> cast = new ArrayList<>();
        slots().notarized().forEach((slot, block) -> {
            if (mayFinalize(slot, block)) {
                cast.add(sign(slot, VoteKind.FINALIZE, block));
            }
        });
        long slot = slots().current();
        boolean isLeader = validators().leader(slot).equals(self);
        Optional<BlockHash> proposal = own.has(slot, VoteKind.NOTARIZE) || isOnlySkipped(slot)
                ? Optional.empty()
                : isLeader ? ownProposal() : leadersProposal();
        Optional<Vote> notarize = proposal.map(hash -> sign(slot, VoteKind.NOTARIZE, hash));
        notarize.ifPresent(cast::add);
        // If its own vote completes the quorum, the vote to finalize shares the write and the sync.
        Optional<Certificate> completed = notarize.flatMap(slots().at(slot)::completedBy);
        if (mayEnd(slot) && isOverdue()) {
            cast.add(sign(slot, VoteKind.SKIP, BlockHash.ZERO));
        } else if (completed.isPresent() && mayFinalize(slot, proposal.orElseThrow())) {
            cast.add(sign(slot, VoteKind.FINALIZE, proposal.orElseThrow()));
        }
        if (cast.isEmpty()) {
            return false;
        }
        store(cast, completed, proposal);
        WakeUps.together(() -> {
            if (isLeader) {
                proposal.flatMap(candidates::find).ifPresent(candidate -> node.propose(candidate.block));
            }
            node.broadcast(new QuorumMessage.Votes(cast));
        });
        cast.forEach(tally::count);
        return true;
    }

    /** Makes votes durable, with the certificates that permit them and the blocks that can become final. */
    private void store(List<Vote> cast, Optional<Certificate> completed, Optional<BlockHash> proposal) {
        List<Certificate> certificates = Stream.concat(
                        slots().certificatesFrom(slots().finalSlot() + 1).stream(), completed.stream())
                .sorted(Comparator.comparingLong(each -> each.statement().slot()))
                .toList();
        Optional<Block> block = proposal.flatMap(candidates::find).map(candidate -> candidate.block);
        List<Block> others = candidates.blocks().stream()
                .filter(other -> !proposal.equals(Optional.of(other.hash())))
                .toList();
        own.add(cast, certificates, block, others);
    }

    /** Whether this validator votes to finalize a block that a quorum has notarized in a slot. */
    private boolean mayFinalize(long slot, BlockHash block) {
        return !isOnlySkipped(slot) && mayEnd(slot) && candidates.contains(block);
    }

    /** Whether this validator casts no vote for a block in a slot. */
    private boolean isOnlySkipped(long slot) {
        return isOpeningSlot(slot) || !permit.permitsVotesIn(slot);
    }

    /**
     * A validator can vote in an opening slot before any other has voted, so after a lost volume no answer tells it of
     * that vote. It can only repeat the vote. The slot therefore has only <i>skip</i> votes.
     */
    private boolean isOpeningSlot(long slot) {
        return slot == slots().finalSlot() + 1 && node.isBeforeOpeningSlot();
    }

    /** A validator votes either to skip a slot or to finalize in it, and only once. */
    private boolean mayEnd(long slot) {
        return !own.has(slot, VoteKind.SKIP) && !own.has(slot, VoteKind.FINALIZE);
    }

    private Vote sign(long slot, VoteKind kind, BlockHash block) {
        return signer.apply(tally.statement(slot, kind, block));
    }

    private Optional<BlockHash> ownProposal() {
        Optional<BlockHash> undecided = slots().undecided();
        if (undecided.isPresent()) {
            return undecided.filter(hash -> timer.mayProposeAgain() && candidates.contains(hash));
        }
        // A validator that skips this slot has work that this node does not know of.
        boolean isWanted = node.hasWork() || slots().at(slots().current()).count(VoteKind.SKIP) > 0;
        boolean isTime = (timer.millisUntilNewBlock() == 0 && isWanted) || timer.isHeartbeatDue();
        Optional<Block> block = isTime ? node.draft(slots().current()) : Optional.empty();
        block.ifPresent(drafted -> proposed(drafted, self));
        return block.map(Block::hash);
    }

    /** The block that the leader of the current slot voted for, if this validator may vote for it, too. */
    private Optional<BlockHash> leadersProposal() {
        return slots().proposal()
                .filter(hash -> hash.equals(head())
                        // The leader does not know yet that the block is final.
                        ? slots().permits(hash, false)
                        : candidates.find(hash).filter(this::mayNotarize).isPresent());
    }

    /**
     * A block of an earlier slot is permitted only if a quorum has notarized it. It needs no judgement then. A
     * validator with another opinion of its time would otherwise refuse the only block that can follow.
     */
    private boolean mayNotarize(Candidate candidate) {
        BlockHeader header = candidate.block.header();
        boolean isNew = Proposal.of(header).slot() == slots().current();
        return slots().permits(header.hash(), isNew) && (!isNew || (isValid(candidate) && node.isInTime(header)));
    }

    /** Starts the validation at the first call. So a leader can cause only one in its slot. */
    private boolean isValid(Candidate candidate) {
        if (candidate.verdict == Verdict.NONE) {
            candidate.verdict = Verdict.PENDING;
            PublicKey leader = validators().leader(slots().current());
            node.judge(candidate.block, rejection -> {
                candidate.verdict = rejection.isEmpty() ? Verdict.VALID : Verdict.INVALID;
                // Other validators pass a block on without having validated it.
                rejection.filter(_ -> candidate.sender.equals(leader)).ifPresent(why -> node.blame(leader, why));
            });
        }
        return candidate.verdict == Verdict.VALID;
    }

    /**
     * Whether there is work to decide on. Only then does this validator wait for the leader. A vote to notarize counts
     * only from the leader, or any validator could let the timeouts of idle leaders expire.
     */
    private boolean isBusy() {
        SlotVotes current = slots().at(slots().current());
        return node.hasWork()
                || timer.isHeartbeatDue()
                || slots().undecided().isPresent()
                || slots().proposal().isPresent()
                || current.count(VoteKind.SKIP) > 0;
    }

    private boolean isOverdue() {
        if (!isBusy()) {
            timer.idle();
            return false;
        }
        long slot = slots().current();
        PublicKey leader = validators().leader(slot);
        boolean isAbsent =
                !leader.equals(self) && tally.attendance().isAbsent(leader, slot, validators(), node.nowMillis());
        return isOnlySkipped(slot)
                || timer.hasExpired(slots(), isAbsent)
                || slots().at(slot).count(VoteKind.SKIP) > validators().tolerated();
    }

    /** Repeats position and votes while there is no progress, because messages may be lost. */
    private void repeat() {
        boolean isAsking = permit.isAsking(validators());
        boolean isWaiting = isAsking || (isActive() && (isBehind || isBusy()));
        if (isWaiting && !isSilent() && timer.takeRepetition(isAsking)) {
            isBehind = false;
            node.broadcast(position(false));
            if (isActive()) {
                // A validator in an earlier slot gets certificates in the answer to its position.
                node.repeat(slots().recentVotes());
                reasonToWait().ifPresent(vote -> node.broadcast(new QuorumMessage.Votes(List.of(vote))));
            }
        }
    }

    /**
     * A vote to skip that may have started this validator's timeout. Its author may have hidden it from the leader, who
     * would then stay idle until the timeout expires. Once this validator has voted to skip, its own vote serves.
     */
    private Optional<Vote> reasonToWait() {
        long slot = slots().current();
        return own.has(slot, VoteKind.SKIP)
                ? Optional.empty()
                : slots().at(slot).anyVote(VoteKind.SKIP);
    }

    /**
     * A validator without a history relies on answers, so an answer is never below a slot in which this validator has
     * voted. The current slot is lower if the store has votes without their certificates. The height is never below
     * the block after which the slot counts, because the slots of a new epoch can be lower than those of the last.
     */
    QuorumMessage.Position position(boolean isAnswer) {
        long slot = slots().current();
        return isAnswer
                ? new QuorumMessage.Position(
                        Math.max(node.height(), startHeight), Math.max(slot, own.newestSlot()), true)
                : new QuorumMessage.Position(node.height(), slot, false);
    }
}
