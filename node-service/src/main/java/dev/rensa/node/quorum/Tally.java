package dev.rensa.node.quorum;

import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Verifies and counts the votes and certificates since the newest final block. Writer thread only.
 *
 * <p>Example: a vote to notarize arrives for slot 8.
 *
 * <ol>
 *   <li>A vote of another epoch, a closed slot or a stranger is not counted, nor is a second one of its kind.
 *       {@link RecentVotes} only compares such a vote with earlier ones, to find evidence.
 *   <li>Any other vote is verified, and counted in {@link Slots}. The vote that completes a quorum makes a certificate.
 *   <li>When a block becomes final in slot 8, {@link #moveTo} begins after it. Votes and certificates of later slots
 *       are counted again, unless the block has ended their epoch.
 * </ol>
 */
final class Tally {
    private final BlockHash networkHash;
    private final ValidatorEvents events;
    private final LongPredicate isOpeningSlot;
    private final RecentVotes recent;
    private final Attendance attendance = new Attendance();

    private EpochState epoch;
    private Hash epochId;
    private Slots slots;

    /** What became of a vote from a peer. */
    enum Outcome {
        /** It is new and valid. */
        COUNTED,
        /** It does not count, but it is valid and contradicts an earlier vote. */
        EVIDENCE,
        /** It is known, or of no use. Its signature may be unverified. */
        IGNORED,
        /** Its signature is wrong. Honest nodes pass on only what they have verified. */
        FORGED
    }

    Tally(BlockHash networkHash, EpochState epoch, LongPredicate isOpeningSlot, ValidatorEvents events) {
        this.isOpeningSlot = isOpeningSlot;
        this.networkHash = networkHash;
        this.events = events;
        this.recent = new RecentVotes(networkHash, events);
        this.epoch = epoch;
        this.epochId = epoch.epochId();
        this.slots = new Slots(epoch.validators(), epoch.tip(), epoch.tipSlot());
    }

    /** The state at the newest final block. */
    EpochState epoch() {
        return epoch;
    }

    Slots slots() {
        return slots;
    }

    Attendance attendance() {
        return attendance;
    }

    VoteStatement statement(long slot, VoteKind kind, BlockHash block) {
        return new VoteStatement(epochId, slot, kind, block);
    }

    /** Begins after a new final block, and keeps what is known about later slots. */
    void moveTo(EpochState reached) {
        Slots before = slots;
        epoch = reached;
        epochId = reached.epochId();
        slots = new Slots(reached.validators(), reached.tip(), reached.tipSlot());
        restore(before.certificatesFrom(reached.tipSlot() + 1), before.votesAfter(reached.tipSlot()));
        recent.finalized(reached.tipSlot());
    }

    /** Counts again what this node has verified earlier, unless it is outdated. */
    void restore(List<Certificate> certificates, List<Vote> votes) {
        certificates.stream().filter(each -> isAfterHead(each.statement())).forEach(slots::add);
        votes.stream().filter(each -> isAfterHead(each.statement())).forEach(vote -> {
            slots.add(vote);
            recent.add(vote);
        });
    }

    private boolean isAfterHead(VoteStatement statement) {
        return statement.epoch().equals(epochId) && statement.slot() > slots.finalSlot();
    }

    /** Takes a certificate from a peer. Returns false if it is forged. */
    boolean received(Certificate certificate) {
        VoteStatement statement = certificate.statement();
        if (!statement.epoch().equals(epochId)) {
            return true;
        }
        List<Vote> votes = certificate.votes(epoch.validators());
        if (!slots.lacks(statement)) {
            return votes.stream().noneMatch(vote -> recent.compare(vote) == Outcome.FORGED);
        }
        if (!certificate.isValid(epoch.validators(), networkHash)) {
            return false;
        }
        long before = slots.current();
        slots.add(certificate);
        votes.forEach(recent::add);
        reportSkipped(before);
        return true;
    }

    /** Takes a vote from a peer. */
    Outcome received(Vote vote) {
        VoteStatement statement = vote.statement();
        boolean isOpen = statement.epoch().equals(epochId) && slots.isOpen(statement.slot());
        boolean isWellFormed =
                statement.kind() != VoteKind.SKIP || statement.block().equals(BlockHash.ZERO);
        if (!isOpen
                || !isWellFormed
                || !epoch.validators().contains(vote.validator())
                || slots.at(statement.slot())
                        .vote(vote.validator(), statement.kind())
                        .isPresent()) {
            return recent.compare(vote);
        }
        if (!vote.isSignedFor(networkHash)) {
            return Outcome.FORGED;
        }
        attendance.heard(vote.validator(), statement.slot());
        count(vote);
        return Outcome.COUNTED;
    }

    /**
     * Takes two votes that may be forwarded evidence. Their slot may be decided, and this node may have neither of them.
     * Returns false if one is forged.
     */
    boolean receivedPair(Vote one, Vote other) {
        boolean isOfValidator =
                one.statement().epoch().equals(epochId) && epoch.validators().contains(one.validator());
        return !isOfValidator || recent.compare(one, other) != Outcome.FORGED;
    }

    /** Counts a valid vote of an open slot. */
    void count(Vote vote) {
        long before = slots.current();
        slots.add(vote);
        recent.add(vote);
        reportSkipped(before);
    }

    private void reportSkipped(long from) {
        for (long slot = from; slot < slots.current(); slot++) {
            if (slots.at(slot).isSkipped() && !isOpeningSlot.test(slot)) {
                events.slotMissed(slot, epoch.validators().leader(slot));
            }
        }
    }
}
