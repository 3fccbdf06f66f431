package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds a list of headers to the tree in one batch, if they have enough work. Without that condition, cheap headers
 * could fill the disk. The list must be a single branch, because the work of its last header counts for all and its
 * last headers are used to validate the next list. Each instance handles one list on the writer thread.
 */
final class HeaderIntake {
    private final HeaderTree headers;
    private final HeaderRules rules;
    private final Consensus consensus;
    private final ForkChoice forkChoice;
    private final HeaderUpdate update;
    private final List<HeaderRecord> added = new ArrayList<>();
    private HeaderRecord last;

    HeaderIntake(
            HeaderTree headers, HeaderRules rules, Consensus consensus, ForkChoice forkChoice, BestBranch bestBranch) {
        this.headers = headers;
        this.rules = rules;
        this.consensus = consensus;
        this.forkChoice = forkChoice;
        this.update = headers.update();
        this.last = bestBranch.tip();
    }

    /**
     * Validates headers and stores them.
     *
     * @param proven whether it was seen before that they lead to enough work
     */
    HeaderOutcome accept(List<BlockHeader> offered, boolean proven, long nowMillis) {
        Optional<HeaderOutcome> refused = validateAll(offered, nowMillis);
        if (added.isEmpty()) {
            return refused.orElseGet(() -> new HeaderOutcome.Accepted(0, last.entry()));
        }
        HeaderRecord fork = update.require(added.getFirst().parent());
        if (!proven && !mayBeStored(fork)) {
            return refused.orElseGet(() -> judgeUnstored(HeaderBranch.at(fork, consensus.position()), offered));
        }

        Optional<Rejection> unadmitted =
                consensus.admit(added.stream().map(HeaderRecord::header).toList(), update.batch());
        if (unadmitted.isPresent()) {
            return refused.orElseGet(() -> rejected(offered, unadmitted.get()));
        }
        headers.commit(update);
        consensus.admitted();
        Optional<Rejection> tooDeep = forkChoice.offerHeader(added.getLast());
        return refused.or(() -> tooDeep.map(why -> rejected(offered, why)))
                .orElseGet(() -> new HeaderOutcome.Accepted(added.size(), last.entry()));
    }

    /** The update that {@link #accept} would commit for a new header; empty if it would not store the header. */
    Optional<HeaderUpdate> stage(BlockHeader header, long nowMillis) {
        List<BlockHeader> offered = List.of(header);
        boolean isAccepted = validateAll(offered, nowMillis).isEmpty()
                && !added.isEmpty()
                && mayBeStored(update.require(header.parent()))
                && consensus.admit(offered, update.batch()).isEmpty();
        return isAccepted ? Optional.of(update) : Optional.empty();
    }

    /** Validates what follows a branch that is not stored, and stores nothing. */
    HeaderOutcome extend(HeaderBranch branch, List<BlockHeader> offered, long nowMillis) {
        if (!branch.isFollowedBy(offered)) {
            return new HeaderOutcome.Rejected(
                    0,
                    new Rejection(
                            RejectionReason.UNKNOWN_PARENT,
                            "the headers do not continue from the tip of the branch, block " + branch.tip()));
        }
        branch.recent().forEach(update::putTentative);
        Optional<HeaderOutcome> refused = validateAll(offered, nowMillis);
        // Some may have arrived from another peer and been stored meanwhile.
        if (refused.isPresent() || added.isEmpty() || added.size() < offered.size()) {
            return refused.orElseGet(() -> new HeaderOutcome.Accepted(0, last.entry()));
        }
        return judgeUnstored(branch, offered);
    }

    /** Whether the work of the headers permits storing them. */
    private boolean mayBeStored(HeaderRecord fork) {
        HeaderRecord tip = added.getLast();
        return !forkChoice.isTooDeep(fork)
                && forkChoice.isWorthStoring(tip)
                && tip.height() >= consensus.trustedHeight();
    }

    /** Certificates come first. Where validators vote, headers cost nothing, so their work alone means nothing. */
    private HeaderOutcome judgeUnstored(HeaderBranch below, List<BlockHeader> offered) {
        Consensus.Step step =
                below.position().follow(added.stream().map(HeaderRecord::header).toList());
        if (step.rejection().isPresent()) {
            return rejected(offered, step.rejection().get());
        }
        // The branch is refused before it is stored. That raises an alert only if it has more work.
        if (forkChoice.isTooDeep(below.forkRecord()) && forkChoice.isBetterThanHead(added.getLast())) {
            return rejected(offered, forkChoice.refuse(added.getLast()));
        }
        HeaderBranch branch = below.extendedBy(added, step.position());
        return mayBeStored(below.forkRecord()) ? new HeaderOutcome.Proven(branch) : new HeaderOutcome.Unproven(branch);
    }

    /** Rejects the last added header. */
    private HeaderOutcome rejected(List<BlockHeader> offered, Rejection why) {
        return new HeaderOutcome.Rejected(offered.indexOf(added.getLast().header()), why);
    }

    private Optional<HeaderOutcome> validateAll(List<BlockHeader> offered, long nowMillis) {
        List<BlockHash> hashes = offered.stream().map(BlockHeader::hash).toList();
        for (int i = 1; i < offered.size(); i++) {
            if (!offered.get(i).parent().equals(hashes.get(i - 1))) {
                return Optional.of(new HeaderOutcome.Rejected(i, unlinked(hashes.get(i), hashes.get(i - 1))));
            }
        }
        Optional<HeaderOutcome> refused = Optional.empty();
        for (int i = 0; i < offered.size() && refused.isEmpty(); i++) {
            int index = i;
            refused = validate(offered.get(i), hashes.get(i), nowMillis)
                    .map(why -> new HeaderOutcome.Rejected(index, why));
        }
        return refused;
    }

    /** P-17 of docs/internals/protocol-peers.md: headers of one answer follow one another. */
    private static Rejection unlinked(BlockHash hash, BlockHash before) {
        return new Rejection(
                RejectionReason.MALFORMED,
                "header " + hash + " is not the child of " + before + ", the previous header");
    }

    private Optional<Rejection> validate(BlockHeader header, BlockHash hash, long nowMillis) {
        if (headers.isGone(header.height())) {
            // Nothing is left to compare it with, and its sender may only be behind.
            return Optional.empty();
        }
        HeaderRecord known = update.find(hash);
        if (known != null) {
            last = known;
            return checkKnown(known);
        }
        // R-H3: the parent is known and valid.
        HeaderRecord parent = update.find(header.parent());
        if (parent == null) {
            return BodyRules.rejected(
                    RejectionReason.UNKNOWN_PARENT,
                    "the parent " + header.parent() + " of block " + hash + " is unknown");
        }
        if (parent.isInvalid()) {
            return BodyRules.rejected(
                    RejectionReason.INVALID_ANCESTOR, "block " + hash + " builds on an invalid block");
        }
        Optional<Rejection> broken = rules.check(header, hash, parent, nowMillis, update::require);
        if (broken.isEmpty()) {
            last = HeaderRecord.child(hash, header, parent);
            update.add(last);
            added.add(last);
        }
        return broken;
    }

    private Optional<Rejection> checkKnown(HeaderRecord known) {
        if (known.isInvalid()) {
            return Optional.of(forkChoice.rejectionOf(known.hash()));
        }
        return forkChoice.isRefused(known.hash()) ? Optional.of(forkChoice.tooDeep()) : Optional.empty();
    }
}
