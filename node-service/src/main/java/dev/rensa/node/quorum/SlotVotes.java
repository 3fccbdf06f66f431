package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The votes of one slot, and what they decide. Writer thread only. */
final class SlotVotes {
    private final Validators validators;
    private final Map<VoteKind, Map<PublicKey, Vote>> votes = new EnumMap<>(VoteKind.class);
    private final Map<VoteKind, Certificate> certificates = new EnumMap<>(VoteKind.class);

    SlotVotes(Validators validators) {
        this.validators = validators;
        for (VoteKind kind : VoteKind.values()) {
            votes.put(kind, new HashMap<>());
        }
    }

    /** The first vote of this kind. Later ones do not count. */
    Optional<Vote> vote(PublicKey validator, VoteKind kind) {
        return Optional.ofNullable(of(kind).get(validator));
    }

    Optional<Vote> anyVote(VoteKind kind) {
        return of(kind).values().stream().findFirst();
    }

    boolean hasNotarized(PublicKey validator, BlockHash block) {
        Vote vote = of(VoteKind.NOTARIZE).get(validator);
        return vote != null && vote.statement().block().equals(block);
    }

    /** Counts a valid vote, unless its validator has cast one of this kind. Returns whether it completes a quorum. */
    boolean add(Vote vote) {
        VoteKind kind = vote.statement().kind();
        Optional<Certificate> completed = completedBy(vote);
        of(kind).putIfAbsent(vote.validator(), vote);
        completed.ifPresent(certificate -> certificates.put(kind, certificate));
        return completed.isPresent();
    }

    /** The new certificate that counting this vote would make. */
    Optional<Certificate> completedBy(Vote vote) {
        VoteKind kind = vote.statement().kind();
        if (of(kind).containsKey(vote.validator())
                || certificates.containsKey(kind)
                || count(kind) + 1 < validators.quorum()) {
            return Optional.empty();
        }
        List<Vote> equal = Stream.concat(of(kind).values().stream(), Stream.of(vote))
                .filter(other -> other.statement().equals(vote.statement()))
                .toList();
        return equal.size() >= validators.quorum() ? Optional.of(Certificate.of(equal, validators)) : Optional.empty();
    }

    /** Records a valid certificate. */
    void add(Certificate certificate) {
        certificates.putIfAbsent(certificate.statement().kind(), certificate);
    }

    boolean isSkipped() {
        return certificates.containsKey(VoteKind.SKIP);
    }

    /** The block that a quorum found valid. A finalized block was notarized, too. */
    Optional<BlockHash> notarized() {
        return certificate(VoteKind.NOTARIZE)
                .or(() -> certificate(VoteKind.FINALIZE))
                .map(certificate -> certificate.statement().block());
    }

    Optional<Certificate> certificate(VoteKind kind) {
        return Optional.ofNullable(certificates.get(kind));
    }

    boolean isDecided() {
        return isSkipped() || notarized().isPresent();
    }

    int count(VoteKind kind) {
        return of(kind).size();
    }

    List<Certificate> certificates() {
        return List.copyOf(certificates.values());
    }

    List<Vote> votes() {
        List<Vote> all = new ArrayList<>();
        votes.values().forEach(counted -> all.addAll(counted.values()));
        return all;
    }

    private Map<PublicKey, Vote> of(VoteKind kind) {
        return votes.getOrDefault(kind, Map.of());
    }
}
