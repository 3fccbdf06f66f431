package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds contradicting votes, also in slots that are decided. A validator that splits the ledger shows each half only one
 * of its votes. The other vote arrives later, inside the certificate of the other half. Writer thread only.
 */
final class RecentVotes {

    /** Votes are kept for this many slots before the newest final block. It bounds the memory, so it is no duration. */
    private static final int KEPT_SLOTS = 256;

    private final NavigableMap<Long, Map<Signer, Vote>> slots = new TreeMap<>();
    private final Set<PublicKey> accused = new HashSet<>();
    private final BlockHash networkHash;
    private final ValidatorEvents events;

    private record Signer(Hash epoch, PublicKey validator, VoteKind kind) {}

    RecentVotes(BlockHash networkHash, ValidatorEvents events) {
        this.networkHash = networkHash;
        this.events = events;
    }

    /** Compares a verified vote with the earlier ones, and keeps it if it is the first of its kind. */
    void add(Vote vote) {
        VoteStatement statement = vote.statement();
        contradicted(vote).ifPresent(earlier -> accuse(earlier, vote));
        slots.computeIfAbsent(statement.slot(), _ -> new HashMap<>())
                .putIfAbsent(new Signer(statement.epoch(), vote.validator(), statement.kind()), vote);
    }

    /**
     * Compares a vote that is not counted. Its signature is verified only if it would be the first evidence against its
     * validator, so a peer cannot cause work by repeating it.
     */
    Tally.Outcome compare(Vote vote) {
        Optional<Vote> earlier = accused.contains(vote.validator()) ? Optional.empty() : contradicted(vote);
        if (earlier.isEmpty()) {
            return Tally.Outcome.IGNORED;
        }
        if (!vote.isSignedFor(networkHash)) {
            return Tally.Outcome.FORGED;
        }
        accuse(earlier.get(), vote);
        return Tally.Outcome.EVIDENCE;
    }

    /** Compares two votes with each other, and keeps neither. They cause work only once for each validator. */
    Tally.Outcome compare(Vote one, Vote other) {
        if (accused.contains(one.validator()) || !other.contradicts(one)) {
            return Tally.Outcome.IGNORED;
        }
        if (!one.isSignedFor(networkHash) || !other.isSignedFor(networkHash)) {
            return Tally.Outcome.FORGED;
        }
        accuse(one, other);
        return Tally.Outcome.EVIDENCE;
    }

    private void accuse(Vote one, Vote other) {
        accused.add(one.validator());
        events.evidence(one, other);
    }

    void finalized(long slot) {
        slots.headMap(slot - KEPT_SLOTS).clear();
    }

    private Optional<Vote> contradicted(Vote vote) {
        Map<Signer, Vote> known = slots.getOrDefault(vote.statement().slot(), Map.of());
        for (VoteKind kind : VoteKind.values()) {
            Vote earlier = known.get(new Signer(vote.statement().epoch(), vote.validator(), kind));
            if (earlier != null && vote.contradicts(earlier)) {
                return Optional.of(earlier);
            }
        }
        return Optional.empty();
    }
}
