package dev.rensa.explorer.link;

import dev.rensa.explorer.observe.NodeReportCache;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.api.member.MembersView.MemberView;
import dev.rensa.protocol.member.MemberList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps what each node says about other nodes: its connections and its list of members. */
public final class LinkRegistry extends NodeReportCache<LinkRegistry.Peers> {

    /** How often a node is asked: links rarely change, and the page may show them late. */
    private static final long POLL_INTERVAL_MILLIS = 5_000;

    /** Maximum number of connections taken of one node; a node has 64 by default. */
    private static final int MAX_LINKS = 256;

    private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");

    /**
     * The report of one node.
     *
     * @param members empty if it has no list
     */
    public record Peers(String nodeKey, List<PeerView> connected, List<MemberView> members) {}

    public LinkRegistry(LongSupplier clock) {
        super(clock, POLL_INTERVAL_MILLIS);
    }

    @Override
    protected Optional<Peers> request(NodeView node, ObservedNode client) {
        List<PeerView> peers = client.peers().peers().stream()
                .filter(peer -> peer != null && isKey(peer.nodeKey()))
                .limit(MAX_LINKS)
                .toList();
        List<MemberView> members = node
                .report()
                .filter(report -> report.status().membership() != null)
                .map(_ -> client.members())
                .map(MembersView::members)
                .stream()
                .flatMap(List::stream)
                .filter(member -> member != null && isKey(member.nodeKey()))
                .limit(MemberList.MAX_MEMBERS)
                .toList();
        return Optional.of(new Peers(node.identity(), peers, members));
    }

    /** Every connection of a reachable node, once, in the order of the keys. */
    public List<Link> links() {
        Map<String, Link> links = new LinkedHashMap<>();
        all().forEach(report -> report.connected().stream()
                .map(peer -> Link.between(report.nodeKey(), peer.nodeKey(), peer.latencyMillis()))
                .forEach(link -> links.putIfAbsent(link.from() + link.to(), link)));
        return List.copyOf(links.values());
    }

    private static boolean isKey(@Nullable String text) {
        return text != null && KEY.matcher(text).matches();
    }
}
