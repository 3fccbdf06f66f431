package dev.rensa.node.quorum;

import dev.rensa.node.gossip.TransactionRelay;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Routes messages around missing links between validators (rule P-31 in docs/internals/protocol-peers.md). Each
 * validator announces the validators that it cannot reach, and its peers forward the messages of those validators. In a
 * full mesh all lists are empty, so nothing is forwarded. Writer thread only.
 *
 * <p>Example: A has no link to C, and B has links to both.
 *
 * <ol>
 *   <li>A tells B that it cannot reach C, and C tells B that it cannot reach A.
 *   <li>B counts a vote of C. {@link #needing} names A, so B forwards the vote there.
 *   <li>If no block follows, B's {@link #repeat} sends A the recent votes of C again.
 * </ol>
 */
final class Detours {

    private final PublicKey self;
    private final QuorumPeers peers;
    private final TransactionRelay relay;

    /** The last list from each peer, unless it is empty. */
    private final Map<PeerLink, List<PublicKey>> unreachedByPeer = new LinkedHashMap<>();

    /** The last list that each peer was sent. */
    private final Map<PeerLink, List<PublicKey>> lastSentToPeer = new HashMap<>();

    private List<PublicKey> unreached = List.of();

    Detours(PublicKey self, QuorumPeers peers, TransactionRelay relay) {
        this.self = self;
        this.peers = peers;
        this.relay = relay;
    }

    /** Recomputes the unreached validators, and announces a change on {@code others}, the working validator links. */
    void update(Validators validators, List<PeerLink> others) {
        unreached = !validators.contains(self) || others.size() + 1 == validators.size()
                ? List.of()
                : validators.keys().stream()
                        .filter(key -> !key.equals(self)
                                && others.stream()
                                        .noneMatch(link -> link.key().key().equals(key)))
                        .toList();
        for (PeerLink link : others) {
            if (!unreached.equals(lastSentToPeer.getOrDefault(link, List.of()))
                    && link.send(new QuorumMessage.Unreached(unreached).toMessage())) {
                lastSentToPeer.put(link, unreached);
            }
        }
    }

    /** Stores the list of any peer, because this node may not know yet that the peer has become a validator. */
    void received(PeerLink link, List<PublicKey> validators) {
        unreachedByPeer.compute(link, (_, _) -> validators.isEmpty() ? null : validators);
        relay.forwardTo(link.key(), validators);
    }

    void disconnected(PeerLink link) {
        unreachedByPeer.remove(link);
        lastSentToPeer.remove(link);
    }

    /** The validators to which this node forwards a message of {@code author}, excluding {@code sender}. */
    List<PeerLink> needing(PublicKey author, PublicKey sender) {
        return unreachedByPeer.isEmpty()
                ? List.of()
                : unreachedByPeer.entrySet().stream()
                        .filter(each -> each.getValue().contains(author))
                        .map(Map.Entry::getKey)
                        .filter(link ->
                                peers.isValidator(link) && !link.key().key().equals(sender))
                        .toList();
    }

    /**
     * Resends to each validator this node's votes, and the votes whose author has no link to this node or to the
     * recipient. An author may have lost its own vote, and only a linked validator can return the vote.
     */
    void repeat(List<Vote> votes) {
        for (PeerLink link : peers.validators()) {
            List<Vote> needed = votes.stream()
                    .filter(vote -> vote.validator().equals(self)
                            || unreached.contains(vote.validator())
                            || unreachedBy(link).contains(vote.validator()))
                    .limit(QuorumMessage.MAX_VOTES)
                    .toList();
            if (!needed.isEmpty()) {
                link.send(new QuorumMessage.Votes(needed).toMessage());
            }
        }
    }

    /**
     * The linked validators that may have a link which this node lacks. A peer without a list counts as linked to all.
     */
    List<PublicKey> relays() {
        return peers.reachedValidators().stream()
                .filter(link -> !unreachedBy(link).containsAll(unreached))
                .map(link -> link.key().key())
                .toList();
    }

    private List<PublicKey> unreachedBy(PeerLink link) {
        return unreachedByPeer.getOrDefault(link, List.of());
    }

    /** The validators without a link to this node, to which another validator claims to have one. */
    Stream<PublicKey> behindOthers() {
        return unreached.stream()
                .filter(key -> lastSentToPeer.keySet().stream()
                        .anyMatch(link -> !unreachedBy(link).contains(key)));
    }
}
