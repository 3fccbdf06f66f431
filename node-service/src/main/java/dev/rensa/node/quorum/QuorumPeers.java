package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.verdict.Rejection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connections of a node of a quorum network, and which of them lead to validators. Writer thread only. */
final class QuorumPeers {
    private static final long TIP_PAUSE_MILLIS = 500;

    private final Map<PeerLink, QuorumPeer> peers = new LinkedHashMap<>();
    private final ChainView chain;
    private final VotingConsensus consensus;
    private long nextTipsMillis = Long.MIN_VALUE;

    QuorumPeers(ChainView chain, VotingConsensus consensus) {
        this.chain = chain;
        this.consensus = consensus;
    }

    QuorumPeer add(PeerLink link) {
        QuorumPeer peer = new QuorumPeer(
                new CertifiedLink(link, consensus, () -> chain.head().header().version()));
        peers.put(link, peer);
        return peer;
    }

    Optional<QuorumPeer> remove(PeerLink link) {
        return Optional.ofNullable(peers.remove(link));
    }

    @Nullable
    QuorumPeer find(PeerLink link) {
        return peers.get(link);
    }

    boolean isValidator(PeerLink link) {
        return consensus.state().validators().contains(link.key().key());
    }

    List<PeerLink> validators() {
        return peers.keySet().stream().filter(this::isValidator).toList();
    }

    /** The same without the links that seem dead. One stays open for a while if a long frame may be under way. */
    List<PeerLink> reachedValidators() {
        return peers.keySet().stream()
                .filter(link -> isValidator(link) && link.isAlive())
                .toList();
    }

    boolean isConnected(PublicKey key) {
        return linksTo(key).findAny().isPresent();
    }

    void sendToValidators(Message message) {
        validators().forEach(link -> link.send(message));
    }

    /**
     * P-29: validators that voted for a block have it, so they need at most its certificate.
     *
     * @param proof empty if they normally get the same votes as this node
     */
    void postponeTip(BlockHash block, SlotVotes votes, Optional<QuorumMessage> proof) {
        Optional<Message> encoded = proof.map(QuorumMessage::toMessage);
        WakeUps.together(() -> peers.forEach((link, peer) -> {
            if (votes.hasNotarized(link.key().key(), block)) {
                peer.certified().postponeTip(block);
                encoded.ifPresent(link::send);
            }
        }));
    }

    /** Sends the certificate of a final header, unless the peer is known to have it. */
    void prove(PeerLink link, BlockHeader header, Certificate certificate) {
        QuorumPeer peer = peers.get(link);
        if (peer != null && peer.certified().lacks(certificate, header)) {
            link.send(new QuorumMessage.Certificates(List.of(certificate)).toMessage());
        }
    }

    /** Call it at each tick. */
    void sendPostponedTips(long nowMillis) {
        if (nowMillis >= nextTipsMillis) {
            nextTipsMillis = nowMillis + TIP_PAUSE_MILLIS;
            WakeUps.together(() ->
                    List.copyOf(peers.values()).forEach(peer -> peer.certified().sendPostponedTip()));
        }
    }

    void sendToAll(QuorumMessage message) {
        Message encoded = message.toMessage();
        List.copyOf(peers.keySet()).forEach(link -> link.send(encoded));
    }

    List<PeerInfo> infos() {
        return peers.keySet().stream().map(PeerLink::info).toList();
    }

    void ban(PublicKey key, Rejection rejection) {
        linksTo(key).toList().forEach(link -> link.penalise(100, rejection));
    }

    private Stream<PeerLink> linksTo(PublicKey key) {
        return peers.keySet().stream().filter(link -> link.key().key().equals(key));
    }
}
