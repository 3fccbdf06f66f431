package dev.rensa.node.snapshot;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.PendingRequest;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The peers of a joining node and its open requests to them. Writer thread only. */
final class JoinRequests {

    /** How long a peer may take for an answer before another one is asked. */
    static final long TIMEOUT_MILLIS = 10_000;

    /** Pause before a peer is asked again for a state that it does not keep. */
    static final long LACKING_MILLIS = 10_000;

    /** How long a state that some peers lack is expected from the others, without any data of it. */
    static final long OTHERS_MILLIS = 3 * TIMEOUT_MILLIS;

    private final InstantSource clock;
    private final Timers timers;
    private final Consumer<Message> release;
    private final Runnable whenReleased;
    private final Map<NodeKey, JoinPeer> peers = new LinkedHashMap<>();

    /** When a peer first lacked a state, since data last came or the state was chosen. */
    private long lackedMillis = Long.MAX_VALUE;

    /**
     * Starts without peers.
     *
     * @param release receives requests that may now go to other peers
     * @param whenReleased called after one was released because its time was over
     */
    JoinRequests(InstantSource clock, Timers timers, Consumer<Message> release, Runnable whenReleased) {
        this.clock = clock;
        this.timers = timers;
        this.release = release;
        this.whenReleased = whenReleased;
    }

    void connected(PeerLink link) {
        peers.put(link.key(), new JoinPeer(link, clock.millis()));
    }

    void disconnected(NodeKey key) {
        JoinPeer peer = peers.remove(key);
        if (peer != null) {
            peer.requests().forEach(this::release);
        }
    }

    boolean haveNoPeers() {
        return peers.isEmpty();
    }

    /**
     * Whether a peer is known to lack the state, and all others lack it too or are silent. New keys are not silent yet, so
     * they are waited for only a limited time.
     */
    boolean cannotDeliver(BlockHash state) {
        long now = clock.millis();
        return peers.values().stream().anyMatch(peer -> !peer.mayHave(state, now))
                && (now - lackedMillis > OTHERS_MILLIS
                        || peers.values().stream().noneMatch(peer -> peer.mayHave(state, now) && !peer.isStalled()));
    }

    /** Whether an answer to this request may be on its way over a slow line. */
    boolean isBeingAnswered(Message request) {
        return peers.values().stream().anyMatch(peer -> peer.isAnswering(request, clock.millis()));
    }

    /** Whether a peer has this request, however late its answer is. */
    boolean isOwed(Message request) {
        return peers.values().stream().anyMatch(peer -> peer.owes(request));
    }

    /** Data of the state has come, or another state was chosen. */
    void progressed() {
        lackedMillis = Long.MAX_VALUE;
    }

    /** Peers that can be asked about a state now, in the order of their turns. */
    List<JoinPeer> free(BlockHash state) {
        return peers.values().stream()
                .filter(peer -> peer.isFree(state, clock.millis()))
                .sorted(Comparator.comparingLong(JoinPeer::turnMillis))
                .toList();
    }

    /** Whether a peer has this request and may still answer in time. */
    boolean include(Message request) {
        return peers.values().stream()
                .flatMap(peer -> peer.requests().stream())
                .anyMatch(open -> !open.isExpired() && open.message().equals(request));
    }

    /** Asks a peer; false if its link refuses the message. */
    boolean ask(JoinPeer peer, Message message) {
        if (!peer.link().send(message)) {
            return false;
        }
        PendingRequest request = new PendingRequest(message, clock.millis());
        request.expireAfter(timers, peer.link(), TIMEOUT_MILLIS, () -> {
            release.accept(message);
            whenReleased.run();
        });
        peer.requests().add(request);
        return true;
    }

    private void release(PendingRequest request) {
        request.cancelTimeout();
        release.accept(request.message());
    }

    /** The oldest open request of a peer. */
    Optional<Message> oldest(PeerLink link) {
        JoinPeer peer = peers.get(link.key());
        return peer == null
                ? Optional.empty()
                : Optional.ofNullable(peer.requests().peekFirst()).map(PendingRequest::message);
    }

    /** Returns the peer if the response matches its oldest request. An unsolicited response is penalised. */
    Optional<JoinPeer> answered(PeerLink link, Message expected) {
        JoinPeer peer = peers.get(link.key());
        if (peer == null) {
            return Optional.empty();
        }
        PendingRequest request = peer.requests().peekFirst();
        if (request == null || !request.message().equals(expected)) {
            link.penalise(
                    10,
                    new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "the peer sent a state that was not requested"));
            return Optional.empty();
        }
        peer.requests().remove();
        peer.answeredAfter(clock.millis() - request.sentMillis());
        request.cancelTimeout();
        return Optional.of(peer);
    }

    /** Records that the peer lacks this state. It is not asked for it for a while. */
    void lacks(JoinPeer peer, BlockHash state) {
        peer.lacks(state, clock.millis() + LACKING_MILLIS);
        lackedMillis = Math.min(lackedMillis, clock.millis());
    }

    /** Penalises a peer for data that no header commits to. */
    void blame(JoinPeer peer, BlockHash state, String what) {
        lacks(peer, state);
        peer.link().penalise(100, new Rejection(RejectionReason.WRONG_STATE_ROOT, what));
    }

    /** To be called every few seconds. */
    void letSilentPeersGo() {
        for (JoinPeer peer : List.copyOf(peers.values())) {
            PendingRequest oldest = peer.requests().peekFirst();
            if (oldest != null) {
                PendingRequest.endIfSilent(peer.link(), oldest.sentMillis(), clock.millis());
            }
        }
    }
}
