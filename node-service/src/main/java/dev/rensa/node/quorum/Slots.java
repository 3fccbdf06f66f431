package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The slots since the newest final block, up to the first that is not decided. Writer thread only.
 *
 * <p>Example: the head became final in slot 4. Slot 5 has notarized block A, and slot 6 was skipped.
 *
 * <ol>
 *   <li>Both slots are decided, so the {@link #current} slot is 7.
 *   <li>{@link #permits} walks back from there. It passes the skipped slot 6, and stops at slot 5.
 *   <li>A may be final already, so it is the only block that slot 7 may notarize.
 *   <li>If slot 5 also gets a <i>skip</i> certificate, A cannot be final there. The walk then reaches the head, and a
 *       new block is permitted too.
 * </ol>
 */
final class Slots {

    /** How far ahead of the current slot votes are kept. */
    static final int AHEAD = 64;

    /** Certificates of one page. An answer has two pages, and stays below 512 KiB with the most validators. */
    static final int PAGE = 64;

    private final NavigableMap<Long, SlotVotes> slots = new TreeMap<>();
    private final Validators validators;
    private final BlockHash head;
    private final long finalSlot;
    private long current;
    private long milestones;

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

    /** Counts certificates, proposals and votes to skip. No other vote lets a voting validator act. */
    long milestones() {
        return milestones;
    }

    boolean isOpen(long slot) {
        return slot > finalSlot && slot <= current + AHEAD;
    }

    SlotVotes at(long slot) {
        return slots.computeIfAbsent(slot, _ -> new SlotVotes(validators));
    }

    /** Counts a valid vote of an open slot. */
    void add(Vote vote) {
        long slot = vote.statement().slot();
        boolean completesCertificate = at(slot).add(vote);
        boolean isProposal = vote.statement().kind() == VoteKind.NOTARIZE
                && validators.leader(slot).equals(vote.validator());
        if (completesCertificate || isProposal || vote.statement().kind() == VoteKind.SKIP) {
            milestones++;
        }
        moveOn(slot);
    }

    /** Records a valid certificate of an open slot. */
    void add(Certificate certificate) {
        at(certificate.statement().slot()).add(certificate);
        milestones++;
        moveOn(certificate.statement().slot());
    }

    /**
     * Whether a certificate would add something. The head can become final in several slots. Validators that know only
     * a later one have forgotten the slots before it, so its certificate counts however far ahead it is. The
     * exception is one from after a restore that this node was not told of: no node could walk over so many slots.
     */
    boolean lacks(VoteStatement statement) {
        return (finalizesHead(statement)
                        && statement.slot() >= current
                        && !TrustedBlock.isRestoreBetween(current, statement.slot()))
                || (isOpen(statement.slot())
                        && at(statement.slot()).certificate(statement.kind()).isEmpty());
    }

    private boolean finalizesHead(VoteStatement statement) {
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

    /** The block that the leader of the current slot voted for. */
    Optional<BlockHash> proposal() {
        return at(current)
                .vote(validators.leader(current), VoteKind.NOTARIZE)
                .map(vote -> vote.statement().block());
    }

    /**
     * The blocks that a validator needs: the proposal, the notarized ones, and those that it voted for in undecided
     * slots. Nothing becomes final in a skipped slot, so its block is not needed.
     */
    Set<BlockHash> openBlocks(PublicKey self) {
        Set<BlockHash> blocks = new LinkedHashSet<>();
        proposal().ifPresent(blocks::add);
        for (SlotVotes votes : slots.values()) {
            if (!votes.isSkipped()) {
                votes.notarized()
                        .or(() -> votes.vote(self, VoteKind.NOTARIZE)
                                .map(vote -> vote.statement().block()))
                        .ifPresent(blocks::add);
            }
        }
        finalization()
                .ifPresent(certificate -> blocks.add(certificate.statement().block()));
        blocks.remove(head);
        return blocks;
    }

    /** The first certificate that a block is final, if there is one. */
    Optional<Certificate> finalization() {
        for (SlotVotes votes : slots.values()) {
            Optional<Certificate> certificate = votes.certificate(VoteKind.FINALIZE);
            if (certificate.isPresent() && !finalizesHead(certificate.get().statement())) {
                return certificate;
            }
        }
        return Optional.empty();
    }

    /** Notarized blocks by slot. */
    Map<Long, BlockHash> notarized() {
        Map<Long, BlockHash> notarized = new TreeMap<>();
        slots.forEach((slot, votes) -> votes.notarized().ifPresent(block -> notarized.put(slot, block)));
        return notarized;
    }

    /**
     * The certificates for a validator that works on a slot: a page from that slot on, and a page of the slots before.
     * A slot can be both notarized and skipped, and validators that know different halves refuse each other's blocks.
     * The earlier page has only notarized slots, because a standstill skips slots without end. A validator that knows
     * only the <i>skip</i> half sends it once it has got the other. That page is chosen at random, so repeated answers
     * deliver everything.
     */
    List<Certificate> certificatesFor(long slot, RandomGenerator random) {
        List<Certificate> all = certificatesFrom(finalSlot + 1);
        all.removeIf(each -> each.statement().slot() < slot
                && at(each.statement().slot()).notarized().isEmpty());
        int passed = all.size() - certificatesFrom(slot).size();
        int from = passed > PAGE ? PAGE * random.nextInt(Math.ceilDiv(passed, PAGE)) : 0;
        List<Certificate> pages = new ArrayList<>(all.subList(from, Math.min(passed, from + PAGE)));
        pages.addAll(all.subList(passed, Math.min(all.size(), passed + PAGE)));
        return pages;
    }

    /** All certificates from a slot on, by ascending slot. */
    List<Certificate> certificatesFrom(long slot) {
        List<Certificate> certificates = new ArrayList<>();
        slots.tailMap(slot, true).values().forEach(votes -> certificates.addAll(votes.certificates()));
        return certificates;
    }

    /** The counted votes of one validator, by ascending slot. */
    List<Vote> votesOf(PublicKey validator) {
        return votesAfter(finalSlot).stream()
                .filter(vote -> vote.validator().equals(validator))
                .toList();
    }

    /** The votes from the slot before the current one on, by ascending slot. */
    List<Vote> recentVotes() {
        return votesAfter(current - 2);
    }

    /** Whether a validator has voted in the current slot or the one before. */
    boolean hasRecentVote(PublicKey validator) {
        return recentVotes().stream().anyMatch(vote -> vote.validator().equals(validator));
    }

    /** Votes for slots after the given slot, to be counted again after the head has moved. */
    List<Vote> votesAfter(long slot) {
        List<Vote> votes = new ArrayList<>();
        slots.tailMap(slot, false).values().forEach(each -> votes.addAll(each.votes()));
        return votes;
    }
}
