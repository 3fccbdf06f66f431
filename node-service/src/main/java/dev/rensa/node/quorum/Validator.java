package dev.rensa.node.quorum;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Statement;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Decides when this validator proposes a block and which votes it casts (docs/protocol.md §11). {@link #step} performs
 * all actions that the current state permits. Call it after every change and every few milliseconds. Writer thread
 * only.
 */
final class Validator {

    private final BlockHash networkHash;
    private final SlotTimer timer;
    private final RecentVotes recent;
    private final Function<Statement, Vote> signer;
    private final PublicKey self;
    private final OwnVotes own;
    private final ValidatorHost node;
    private final ValidatorEvents events;
    private final Attendance attendance = new Attendance();
    private final VotingPermit permit;

    private EpochState epoch;
    private Hash epochId;
    private Slots slots;

    /** Blocks that were proposed on top of the head. */
    private final Map<BlockHash, Candidate> candidates = new HashMap<>();

    private boolean mayVote;
    private boolean isHalted;
    private boolean isSilent;

    /** A proposed block. */
    private static final class Candidate {
        private final Block block;
        private final long seenMillis;
        private boolean isValid;
        private boolean isFinal;

        Candidate(Block block, long seenMillis) {
            this.block = block;
            this.seenMillis = seenMillis;
        }
    }

    Validator(
            BlockHash networkHash,
            Genesis genesis,
            PublicKey self,
            Function<Statement, Vote> signer,
            OwnVotes own,
            EpochState epoch,
            ValidatorHost node,
            ValidatorEvents events) {
        this.networkHash = networkHash;
        this.timer = new SlotTimer(genesis, node::nowMillis);
        this.recent = new RecentVotes(networkHash, events);
        this.self = self;
        this.signer = signer;
        this.own = own;
        this.node = node;
        this.events = events;
        this.permit = new VotingPermit(own);
        this.epoch = epoch;
        this.epochId = epoch.epochId();
        this.slots = new Slots(epoch.validators(), epoch.tip(), epoch.tipSlot());
    }

    /** Restores the votes that this validator cast before its process ended. Call it once. */
    void start() {
        own.keepOnlyAfter(epoch);
        own.all().forEach(this::count);
        own.block().ifPresent(this::proposed);
    }

    private Validators validators() {
        return epoch.validators();
    }

    PublicKey self() {
        return self;
    }

    /** Whether this node is one of the present validators. */
    boolean isActive() {
        return validators().contains(self);
    }

    boolean isVoting() {
        return isActive() && mayVote && !isHalted && !isSilent && slots.current() >= own.fromSlot();
    }

    /** Whether it neither votes nor proposes, nor reports its position. Others then count it as absent. */
    boolean isSilent() {
        return isSilent;
    }

    void beSilent(boolean shouldBeSilent) {
        isSilent = shouldBeSilent;
    }

    long slot() {
        return slots.current();
    }

    Attendance attendance() {
        return attendance;
    }

    /** Follows the chain to a new final block. */
    void headMoved(EpochState reached) {
        if (reached.equals(epoch)) {
            return;
        }
        boolean isNewBlock = !reached.tip().equals(epoch.tip());
        boolean isNewEpoch = reached.epoch() != epoch.epoch();
        List<Vote> later = isNewEpoch ? List.of() : slots.votesAfter(reached.tipSlot());
        Slots before = slots;
        epoch = reached;
        epochId = reached.epochId();
        slots = new Slots(validators(), reached.tip(), reached.tipSlot());
        if (!isNewEpoch) {
            before.certificatesFrom(reached.tipSlot() + 1).forEach(slots::add);
        } else if (own.highestSlot() == 0) {
            // The validator assumed a new network, but a whole epoch has passed without a vote from this volume.
            mayVote = false;
        }
        later.forEach(slots::add);
        own.keepOnlyAfter(reached);
        recent.finalized(reached.tipSlot());
        if (isNewBlock) {
            Candidate candidate = candidates.get(reached.tip());
            timer.blockProposedAt(candidate == null ? node.nowMillis() : candidate.seenMillis);
            candidates.clear();
        }
        timer.slotChanged();
    }

    /** Records the position that another validator reports. */
    void heard(PublicKey validator, QuorumMessage.Position position) {
        if (validators().contains(validator) && !validator.equals(self)) {
            if (position.isAnswer()) {
                permit.answered(validator, position);
            }
            attendance.heard(validator, slots.current());
        }
    }

    /** The certificates needed by a validator that is still in an earlier slot, and that validator's newest vote. */
    List<QuorumMessage> answerTo(PublicKey validator, QuorumMessage.Position position) {
        List<QuorumMessage> answers = new ArrayList<>();
        List<Certificate> lacking = slots.certificatesFrom(position.slot());
        if (!lacking.isEmpty()) {
            answers.add(new QuorumMessage.Certificates(
                    lacking.subList(0, Math.min(lacking.size(), QuorumMessage.MAX_CERTIFICATES))));
        }
        slots.votesAfter(slots.finalSlot()).stream()
                .filter(vote -> vote.validator().equals(validator))
                .max(Comparator.comparingLong(vote -> vote.statement().slot()))
                .ifPresent(vote -> answers.add(new QuorumMessage.Votes(List.of(vote))));
        return answers;
    }

    /** A certificate for a slot of the present epoch. */
    void received(Certificate certificate) {
        Statement statement = certificate.statement();
        boolean isNew = statement.epoch().equals(epochId) && slots.lacks(statement);
        if (isNew && certificate.isValid(validators(), networkHash)) {
            long before = slots.current();
            slots.add(certificate);
            certificate.votes(validators()).forEach(recent::add);
            moved(before);
        } else {
            certificate.votes(validators()).forEach(recent::compare);
        }
    }

    /** A vote that came from another node. */
    void received(Vote vote) {
        Statement statement = vote.statement();
        if (!statement.epoch().equals(epochId)
                || !slots.isOpen(statement.slot())
                || !validators().contains(vote.validator())) {
            // A restored copy is far behind when a peer returns its newest vote.
            boolean isEvidence = recent.compare(vote);
            if (vote.validator().equals(self) && (isEvidence || (!mayVote && vote.isSignedFor(networkHash)))) {
                receivedOwn(vote);
            }
            return;
        }
        boolean isKnown = slots.at(statement.slot())
                .vote(vote.validator(), statement.kind())
                .filter(vote::equals)
                .isPresent();
        if (isKnown || !vote.isSignedFor(networkHash)) {
            return;
        }
        if (vote.validator().equals(self)) {
            receivedOwn(vote);
        }
        attendance.heard(vote.validator(), statement.slot());
        count(vote);
    }

    private void receivedOwn(Vote vote) {
        if (!mayVote) {
            permit.heardOwnVote(vote.statement().slot());
        } else if (vote.statement().slot() >= own.fromSlot() && !isHalted) {
            isHalted = true;
            events.keyUsedElsewhere(vote);
        }
    }

    private void count(Vote vote) {
        long before = slots.current();
        slots.add(vote);
        recent.add(vote);
        moved(before);
    }

    private void moved(long before) {
        for (long slot = before; slot < slots.current(); slot++) {
            if (slots.at(slot).isSkipped()) {
                events.slotMissed(slot, validators().leader(slot));
            }
        }
        if (slots.current() != before) {
            timer.slotChanged();
        }
    }

    /** A block that a leader proposes, or that was asked for. */
    void proposed(Block block) {
        BlockHash hash = block.hash();
        if (!block.header().parent().equals(epoch.tip()) || candidates.containsKey(hash)) {
            return;
        }
        Candidate candidate = new Candidate(block, node.nowMillis());
        candidates.put(hash, candidate);
        node.judge(block, isValid -> {
            if (candidates.get(hash) == candidate) {
                candidate.isValid = isValid;
                step();
            }
        });
    }

    Optional<Block> candidate(BlockHash hash) {
        return Optional.ofNullable(candidates.get(hash)).map(candidate -> candidate.block);
    }

    /** Performs all actions that are due. */
    void step() {
        if (!mayVote && isActive()) {
            OptionalLong from = permit.fromSlot(validators(), node.height(), slots.current(), node.isNewValidator());
            from.ifPresent(this::permitFrom);
        }
        boolean again = true;
        while (again) {
            again = finish() || (isVoting() && vote());
        }
        repeat();
    }

    /**
     * Resumes voting in the current slot at an operator's request. The history is rebuilt from this validator's votes
     * that peers returned.
     */
    void resume() {
        own.add(
                slots.votesAfter(slots.finalSlot()).stream()
                        .filter(vote ->
                                vote.validator().equals(self) && !own.all().contains(vote))
                        .toList(),
                Optional.empty());
        own.permitFrom(slots.current());
        mayVote = true;
    }

    private void permitFrom(long slot) {
        mayVote = true;
        if (slot > 0) {
            events.historyMissing(self, slot);
        }
        own.permitFrom(Math.max(slot, own.fromSlot()));
    }

    /** Passes a final block to the chain once the block is available. */
    private boolean finish() {
        Optional<Certificate> certificate = slots.finalization();
        if (certificate.isEmpty()) {
            return false;
        }
        BlockHash hash = certificate.get().statement().block();
        Candidate candidate = candidates.get(hash);
        if (candidate == null) {
            if (isActive()) {
                node.request(hash);
            }
            return false;
        }
        if (candidate.isFinal) {
            return false;
        }
        candidate.isFinal = true;
        BlockHash before = epoch.tip();
        node.finalized(candidate.block, certificate.get());
        events.finalized(hash, node.nowMillis() - candidate.seenMillis);
        return !epoch.tip().equals(before);
    }

    /** Casts the votes that the rules permit; returns whether there were any. */
    private boolean vote() {
        List<Vote> cast = new ArrayList<>();
        for (Map.Entry<Long, BlockHash> notarized : slots.notarized().entrySet()) {
            long slot = notarized.getKey();
            if (slot >= own.fromSlot()
                    && own.find(slot, VoteKind.SKIP).isEmpty()
                    && own.find(slot, VoteKind.FINALIZE).isEmpty()
                    && candidates.containsKey(notarized.getValue())) {
                cast.add(sign(slot, VoteKind.FINALIZE, notarized.getValue()));
            }
        }
        long slot = slots.current();
        boolean isLeader = validators().leader(slot).equals(self);
        Optional<BlockHash> proposal = own.find(slot, VoteKind.NOTARIZE).isPresent()
                ? Optional.empty()
                : isLeader ? leaderProposal() : proposalOf(validators().leader(slot));
        proposal.ifPresent(hash -> cast.add(sign(slot, VoteKind.NOTARIZE, hash)));
        Optional<Block> block = proposal.flatMap(this::candidate);
        // A restart may reopen the slot in which this validator voted to finalize.
        boolean maySkip = own.find(slot, VoteKind.SKIP).isEmpty()
                && own.find(slot, VoteKind.FINALIZE).isEmpty();
        if (maySkip && isOverdue()) {
            cast.add(sign(slot, VoteKind.SKIP, BlockHash.ZERO));
        }
        if (cast.isEmpty()) {
            return false;
        }
        own.add(cast, block);
        if (isLeader) {
            block.ifPresent(node::propose);
        }
        node.broadcast(new QuorumMessage.Votes(cast));
        cast.forEach(this::count);
        return true;
    }

    private Vote sign(long slot, VoteKind kind, BlockHash block) {
        return signer.apply(new Statement(epochId, slot, kind, block));
    }

    private Optional<BlockHash> leaderProposal() {
        Optional<BlockHash> undecided = slots.undecided();
        long now = node.nowMillis();
        if (undecided.isPresent()) {
            undecided.filter(hash -> !candidates.containsKey(hash)).ifPresent(node::request);
            return timer.mayProposeAgain() ? undecided.filter(this::isValid) : Optional.empty();
        }
        // A validator that skips this slot has work that this node does not know of.
        boolean isWanted = node.hasWork() || slots.at(slots.current()).count(VoteKind.SKIP) > 0;
        boolean isTime = (timer.mayProposeNewBlock() && isWanted) || timer.isHeartbeatDue();
        return (isTime ? node.draft(slots.current()) : Optional.<Block>empty()).map(block -> {
            Candidate candidate = new Candidate(block, now);
            candidate.isValid = true;
            candidates.put(block.hash(), candidate);
            return block.hash();
        });
    }

    /** The block that the leader of the current slot voted for, if this validator may vote for it, too. */
    private Optional<BlockHash> proposalOf(PublicKey leader) {
        long slot = slots.current();
        Optional<BlockHash> proposed = slots.at(slot)
                .vote(leader, VoteKind.NOTARIZE)
                .map(vote -> vote.statement().block());
        if (proposed.isEmpty()) {
            return Optional.empty();
        }
        BlockHash hash = proposed.get();
        if (hash.equals(epoch.tip())) {
            // Its leader does not know yet that the block is final.
            return proposed.filter(_ -> slots.permits(hash, false));
        }
        Candidate candidate = candidates.get(hash);
        if (candidate == null) {
            node.request(hash);
            return Optional.empty();
        }
        boolean isNew = Proposal.of(candidate.block.header()).slot() == slot;
        return proposed.filter(_ -> candidate.isValid && slots.permits(hash, isNew));
    }

    private boolean isValid(BlockHash hash) {
        Candidate candidate = candidates.get(hash);
        return candidate != null && candidate.isValid;
    }

    /** Whether there is work to decide on. Only then does this validator wait for the leader. */
    private boolean isBusy() {
        return node.hasWork()
                || timer.isHeartbeatDue()
                || slots.undecided().isPresent()
                || slots.at(slots.current()).count(VoteKind.NOTARIZE) > 0
                || slots.at(slots.current()).count(VoteKind.SKIP) > 0;
    }

    private boolean isOverdue() {
        if (!isBusy()) {
            timer.idle();
            return false;
        }
        long slot = slots.current();
        PublicKey leader = validators().leader(slot);
        return timer.hasExpired(slots, !leader.equals(self) && attendance.isAbsent(leader, slot, validators()))
                || slots.at(slot).count(VoteKind.SKIP) > validators().tolerated();
    }

    /** Repeats position and votes while there is no progress, because messages may be lost. */
    private void repeat() {
        boolean isWaiting = isActive() && !isSilent && (!mayVote || isBusy());
        if (isWaiting && timer.takeRepetition()) {
            node.broadcast(position(false));
            // Also repeat the votes of others, because the validators may not be fully connected.
            List<Vote> votes = slots.votesAfter(slots.finalSlot());
            if (!votes.isEmpty()) {
                node.broadcast(new QuorumMessage.Votes(
                        votes.subList(Math.max(0, votes.size() - QuorumMessage.MAX_VOTES), votes.size())));
            }
        }
    }

    QuorumMessage.Position position(boolean isAnswer) {
        return new QuorumMessage.Position(node.height(), slots.current(), isAnswer);
    }
}
