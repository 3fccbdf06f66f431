package dev.rensa.node.member;

import dev.rensa.node.discovery.Candidate;
import dev.rensa.node.discovery.StaticSource;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.api.member.MembersView.MemberView;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the members at one moment, and this node's place among them.
 *
 * @param list empty for a node without a list
 * @param peers the connected nodes
 */
public record MemberReport(MemberLine self, MemberList list, Roster roster, Set<PublicKey> peers) {

    /** Takes {@code rensa.peer.allowed-keys}, which applies in addition to the list. */
    public MembersView view(Set<NodeKey> allowedKeys) {
        return new MembersView(
                hasList(),
                !allowedKeys.isEmpty(),
                Stream.concat(list.members().stream().map(MemberLine::key), roster.keys())
                        .distinct()
                        .map(key -> view(key, allowedKeys.isEmpty() || allowedKeys.contains(new NodeKey(key))))
                        .toList());
    }

    private MemberView view(PublicKey key, boolean isAllowed) {
        Optional<MemberLine> line = list.byKey(key);
        boolean isSelf = key.equals(self.key());
        return new MemberView(
                key.toHex(),
                line.map(MemberLine::name).orElse(null),
                line.map(MemberLine::toString).orElse(null),
                role(key),
                (isAllowed || isSelf) && (!hasList() || roster.isMember(key, list)),
                isSelf || peers.contains(key),
                roster.removedAt().get(key));
    }

    private String role(PublicKey key) {
        if (roster.validators().isEmpty()) {
            return MemberView.MEMBER;
        }
        if (roster.validators().contains(key)) {
            return MemberView.VALIDATOR;
        }
        return roster.votedOutAt(key, list).isPresent() ? MemberView.VOTED_OUT : MemberView.READER;
    }

    /**
     * One peer is enough for a node to count as admitted. Empty if it has no list and nobody refuses it.
     *
     * @param isStarting whether the first dials are open. The one member that admits this node may answer last
     */
    public Optional<MembershipView> membership(
            boolean isStarting, Supplier<List<Candidate>> candidates, Optional<String> listProblem) {
        String state = MembershipView.MEMBER;
        String message = null;
        if (!isStarting && peers.isEmpty() && !roster.validators().equals(List.of(self.key()))) {
            Optional<Long> removal = roster.votedOutAt(self.key(), list);
            String refusers = refusers(candidates.get());
            if (removal.isPresent() && (hasList() || !refusers.isEmpty())) {
                state = MembershipView.VOTED_OUT;
                message = "This node was voted out in block " + removal.get() + ", and has no link to a member.";
            } else if (!refusers.isEmpty()) {
                state = MembershipView.REFUSED;
                message = "This node is refused by " + refusers + "."
                        + (roster.validators().contains(self.key())
                                ? " It may have been voted out in a block that it does not have."
                                : "");
            }
        }
        if (message != null) {
            message += " To get access, send this line to a member, who adds it with `rensa members add`: " + self;
        }
        return hasList() || message != null
                ? Optional.of(new MembershipView(state, message, self.toString(), listProblem.orElse(null)))
                : Optional.empty();
    }

    private String refusers(List<Candidate> candidates) {
        return candidates.stream()
                .filter(this::isRefusalByMember)
                .map(candidate -> candidate
                        .nodeKey()
                        .flatMap(key -> list.byKey(key.key()))
                        .map(MemberLine::name)
                        .orElseGet(candidate.address()::toString))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** A stranger's refusal does not count, and neither does this node's own refusal of another. */
    private boolean isRefusalByMember(Candidate candidate) {
        return candidate.rejection().map(Rejection::reason).equals(Optional.of(RejectionReason.NODE_KEY_NOT_ALLOWED))
                && candidate
                        .nodeKey()
                        .filter(key -> roster.isMember(key.key(), list)
                                || (!hasList() && candidate.source().equals(StaticSource.NAME)))
                        .isPresent();
    }

    private boolean hasList() {
        return !list.members().isEmpty();
    }
}
