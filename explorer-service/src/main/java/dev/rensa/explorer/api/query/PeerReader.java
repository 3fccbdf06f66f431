package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.query.NodeNames.Names;
import dev.rensa.explorer.api.view.FoundPeers;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.OtherNodeInfo;
import dev.rensa.explorer.link.LinkRegistry;
import dev.rensa.explorer.link.LinkRegistry.Peers;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.api.member.MembersView.MemberView;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the asked nodes know about other nodes, for the API and the pages. The explorer never dials those. */
@ApplicationScoped
public class PeerReader {

    /** The sources that the page can name. */
    private static final List<String> SOURCES =
            List.of("dns", "probe", "static", "members", "multicast", "exchange", "remembered");

    private static final Comparator<NodeRef> BY_NAME = Comparator.comparing(NodeRef::claimed)
            .thenComparing(node -> Objects.requireNonNullElse(node.name(), node.nodeKey()))
            .thenComparing(NodeRef::nodeKey);

    private final NodeDirectory directory;
    private final LinkRegistry links;
    private final NodeNames names;

    PeerReader(NodeDirectory directory, LinkRegistry links, NodeNames names) {
        this.directory = directory;
        this.links = links;
        this.names = names;
    }

    /** The connected peers and the permitted members that this explorer does not ask, by name. */
    public List<OtherNodeInfo> others() {
        return others(
                directory.reachable().stream()
                        .flatMap(node -> links.of(node.identity()).stream())
                        .toList(),
                directory.views().stream().map(NodeView::identity).collect(Collectors.toSet()),
                names.now());
    }

    static List<OtherNodeInfo> others(List<Peers> reports, Set<String> asked, Names known) {
        Map<String, Map<String, PeerView>> linksByPeer = new HashMap<>();
        for (Peers report : reports) {
            report.members().stream()
                    .filter(MemberView::permitted)
                    .forEach(member -> linksByPeer.putIfAbsent(member.nodeKey(), new HashMap<>()));
            for (PeerView peer : report.connected()) {
                linksByPeer
                        .computeIfAbsent(peer.nodeKey(), _ -> new HashMap<>())
                        .put(report.nodeKey(), peer);
            }
        }
        return linksByPeer.entrySet().stream()
                .filter(peer -> !asked.contains(peer.getKey()))
                .map(peer -> info(peer.getKey(), peer.getValue(), known))
                .sorted(Comparator.comparing(OtherNodeInfo::node, BY_NAME))
                .toList();
    }

    /** How each asked node has found its peers, by its key. */
    public Map<String, List<FoundPeers>> found() {
        Names known = names.now();
        return links.all().collect(Collectors.toMap(Peers::nodeKey, report -> bySources(report, known)));
    }

    private static OtherNodeInfo info(String nodeKey, Map<String, PeerView> byReporter, Names known) {
        return new OtherNodeInfo(
                known.of(nodeKey),
                byReporter.keySet().stream().map(known::of).sorted(BY_NAME).toList(),
                byReporter.values().stream()
                        .map(PeerView::height)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                byReporter.values().stream()
                        .flatMap(peer -> Stream.ofNullable(peer.latencyMillis()))
                        .min(Comparator.naturalOrder())
                        .orElse(null));
    }

    /** Groups a node's peers by the discovery sources that found them. */
    private static List<FoundPeers> bySources(Peers report, Names known) {
        Map<List<String>, List<NodeRef>> groups = new TreeMap<>(Comparator.comparing(Object::toString));
        for (PeerView peer : report.connected()) {
            groups.computeIfAbsent(
                            SOURCES.stream().filter(peer.foundBy()::contains).toList(), _ -> new ArrayList<>())
                    .add(known.of(peer.nodeKey()));
        }
        return groups.entrySet().stream()
                .map(group -> new FoundPeers(
                        group.getKey(),
                        group.getValue().stream().sorted(BY_NAME).toList()))
                .toList();
    }
}
