package dev.rensa.node.app;

import dev.rensa.node.api.NetworkReport;
import dev.rensa.node.core.ClockReport;
import dev.rensa.node.discovery.Candidate;
import dev.rensa.node.peer.PeerStatus;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.node.sync.PeerTip;
import dev.rensa.node.sync.SyncProgress;
import dev.rensa.protocol.api.PeersView.CandidateView;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Combines what the transport, the synchroniser and discovery know about other nodes. */
final class NetworkWatch implements NetworkReport {

    private final RunningNode node;

    NetworkWatch(RunningNode node) {
        this.node = node;
    }

    @Override
    public SnapshotProgress snapshot() {
        return node.logic.core.snapshot();
    }

    @Override
    public ClockReport clock() {
        return node.logic.core.clock();
    }

    @Override
    public SyncProgress progress() {
        return node.progress();
    }

    @Override
    public int maxPeers() {
        return node.peers.transport.maxPeers();
    }

    @Override
    public int connected() {
        return node.peers.transport.links().size();
    }

    @Override
    public List<PeerView> peers() {
        Map<NodeKey, PeerTip> tips = node.logic.core.peers().stream()
                .collect(Collectors.toMap(peer -> peer.link().key(), Function.identity(), (first, second) -> second));
        Map<NodeKey, List<String>> sources = node.peers.search.sourcesOfPeers();
        return node.peers.transport.peers().stream()
                .map(peer -> view(
                        peer,
                        tips.get(peer.info().key()),
                        sources.getOrDefault(peer.info().key(), List.of())))
                .toList();
    }

    @Override
    public List<CandidateView> candidates() {
        return node.peers.search.candidates().stream().map(this::view).toList();
    }

    @Override
    public MembersView members() {
        return node.memberReport().view(node.peers.settings.allowedKeys());
    }

    @Override
    public Optional<MembershipView> membership() {
        return node.membership();
    }

    private PeerView view(PeerStatus peer, @Nullable PeerTip tip, List<String> foundBy) {
        return new PeerView(
                peer.info().key().toString(),
                peer.info().name(),
                peer.info().remoteAddress().toString(),
                peer.info().outbound() ? "outbound" : "inbound",
                peer.connectedSinceMillis(),
                tip == null ? peer.info().height() : tip.height(),
                tip == null ? peer.info().tip().toHex() : tip.tip().toHex(),
                tip == null ? peer.info().work().toString() : tip.work().toString(),
                peer.latencyMillis().isPresent() ? peer.latencyMillis().getAsDouble() : null,
                peer.bytesIn(),
                peer.bytesOut(),
                peer.score(),
                true,
                foundBy,
                node.names.listed(peer.info().key().key()).orElse(null));
    }

    private CandidateView view(Candidate candidate) {
        Optional<Rejection> why = whyNot(candidate);
        return new CandidateView(
                candidate.address().toString(),
                candidate.source(),
                candidate.state().name().toLowerCase(Locale.ROOT),
                candidate.nodeKey().map(NodeKey::toString).orElse(null),
                why.map(rejection -> rejection.reason().code()).orElse(null),
                why.map(Rejection::detail).orElse(null),
                orNull(candidate.lastAttemptMillis()),
                orNull(candidate.nextAttemptMillis()));
    }

    /** Reports a cut link without waiting for the next dial. */
    private Optional<Rejection> whyNot(Candidate candidate) {
        Optional<Rejection> cut = candidate.nodeKey().flatMap(key -> node.peers.lab.flatMap(lab -> lab.check(key)));
        return candidate.state() == Candidate.State.CONNECTED ? Optional.empty() : cut.or(candidate::rejection);
    }

    private static @Nullable Long orNull(OptionalLong millis) {
        return millis.isPresent() ? millis.getAsLong() : null;
    }
}
