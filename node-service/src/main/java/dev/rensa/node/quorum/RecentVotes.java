package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Statement;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds contradicting votes, also in slots that are decided. A validator that splits the ledger shows each half only one
 * of its votes. The other vote arrives later, inside the certificate of the other half. Writer thread only.
 */
final class RecentVotes {

    /** Votes are kept for this many slots before the newest final block. */
    private static final int KEPT_SLOTS = 256;

    private final NavigableMap<Long, Map<Signer, Vote>> slots = new TreeMap<>();
    private final BlockHash networkHash;
    private final ValidatorEvents events;

    private record Signer(Hash epoch, PublicKey validator, VoteKind kind) {}

    RecentVotes(BlockHash networkHash, ValidatorEvents events) {
        this.networkHash = networkHash;
        this.events = events;
    }

    /** Compares a verified vote with the earlier ones, and keeps it if it is the first of its kind. */
    void add(Vote vote) {
        Statement statement = vote.statement();
        contradicted(vote).ifPresent(earlier -> events.evidence(/* one= */ earlier, /* other= */ vote));
        slots.computeIfAbsent(statement.slot(), _ -> new HashMap<>())
                .putIfAbsent(new Signer(statement.epoch(), vote.validator(), statement.kind()), vote);
    }

    /**
     * Compares a vote that is not counted. Its signature is verified only if the vote contradicts another one.
     *
     * @return whether the vote is evidence
     */
    boolean compare(Vote vote) {
        Optional<Vote> earlier = contradicted(vote).filter(_ -> vote.isSignedFor(networkHash));
        earlier.ifPresent(one -> events.evidence(one, vote));
        return earlier.isPresent();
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
