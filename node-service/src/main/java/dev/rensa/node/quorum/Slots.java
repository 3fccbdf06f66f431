package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Statement;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The slots since the newest final block, up to the first that is not decided. Writer thread only. */
final class Slots {

    /** How far ahead of the current slot votes are kept. */
    static final int AHEAD = 64;

    private final NavigableMap<Long, SlotVotes> slots = new TreeMap<>();
    private final Validators validators;
    private final BlockHash head;
    private final long finalSlot;
    private long current;

    /**
     * Begins after a final block.
     *
     * @param finalSlot slot in which it was finalized
     */
    Slots(Validators validators, BlockHash head, long finalSlot) {
        this.validators = validators;
        this.head = head;
        this.finalSlot = finalSlot;
        this.current = finalSlot + 1;
    }

    long finalSlot() {
        return finalSlot;
    }

    /** The first slot in which neither a block was notarized nor a quorum skipped. */
    long current() {
        return current;
    }

    boolean isOpen(long slot) {
        return slot > finalSlot && slot <= current + AHEAD;
    }

    SlotVotes at(long slot) {
        return slots.computeIfAbsent(slot, _ -> new SlotVotes(validators));
    }

    /** Counts a valid vote of an open slot. */
    void add(Vote vote) {
        at(vote.statement().slot()).add(vote);
        moveOn(vote.statement().slot());
    }

    /** Records a valid certificate of an open slot. */
    void add(Certificate certificate) {
        at(certificate.statement().slot()).add(certificate);
        moveOn(certificate.statement().slot());
    }

    /**
     * Whether a certificate would add something. The head can become final in several slots. Validators that know only
     * a later one have forgotten the slots before it, so its certificate counts however far ahead it is.
     */
    boolean lacks(Statement statement) {
        return (finalizesHead(statement) && statement.slot() >= current)
                || (isOpen(statement.slot())
                        && at(statement.slot()).certificate(statement.kind()).isEmpty());
    }

    private boolean finalizesHead(Statement statement) {
        return statement.kind() == VoteKind.FINALIZE && statement.block().equals(head);
    }

    private void moveOn(long changed) {
        if (at(changed)
                .certificate(VoteKind.FINALIZE)
                .map(Certificate::statement)
                .filter(this::finalizesHead)
                .isPresent()) {
            current = Math.max(current, changed + 1);
        }
        while (slots.containsKey(current) && at(current).isDecided()) {
            current++;
        }
    }

    /**
     * The block that must be proposed again in the current slot, because it may be final already: it was notarized, and no
     * quorum skipped that slot or one after it. Empty if a new block may follow the head.
     */
    Optional<BlockHash> undecided() {
        for (long slot = current - 1; slot > finalSlot; slot--) {
            Optional<BlockHash> notarized = at(slot).notarized();
            if (notarized.isPresent() && !at(slot).isSkipped()) {
                return notarized.filter(block -> !block.equals(head));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a block may be notarized in the current slot.
     *
     * @param isNew whether it follows the head, and was made for this slot
     */
    boolean permits(BlockHash block, boolean isNew) {
        for (long slot = current - 1; slot > finalSlot; slot--) {
            Optional<BlockHash> notarized = at(slot).notarized();
            if (notarized.isPresent()) {
                boolean builds =
                        notarized.get().equals(head) ? isNew || block.equals(head) : block.equals(notarized.get());
                if (builds || !at(slot).isSkipped()) {
                    return builds;
                }
            }
        }
        return isNew || block.equals(head);
    }

    /** The first certificate that a block is final, if there is one. */
    Optional<Certificate> finalization() {
        return slots.values().stream()
                .flatMap(slot -> slot.certificate(VoteKind.FINALIZE).stream())
                .filter(certificate -> !certificate.statement().block().equals(head))
                .findFirst();
    }

    /** Notarized blocks by slot. */
    Map<Long, BlockHash> notarized() {
        Map<Long, BlockHash> notarized = new TreeMap<>();
        slots.forEach((slot, votes) -> votes.notarized().ifPresent(block -> notarized.put(slot, block)));
        return notarized;
    }

    /** The certificates needed by a validator that is still in an earlier slot. */
    List<Certificate> certificatesFrom(long slot) {
        List<Certificate> certificates = new ArrayList<>();
        slots.tailMap(slot, true).values().forEach(votes -> certificates.addAll(votes.certificates()));
        return certificates;
    }

    /** Votes for slots after the given slot, to be counted again after the head has moved. */
    List<Vote> votesAfter(long slot) {
        List<Vote> votes = new ArrayList<>();
        slots.tailMap(slot, false).values().forEach(each -> votes.addAll(each.votes()));
        return votes;
    }
}
