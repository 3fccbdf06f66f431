package dev.rensa.explorer.link;

import dev.rensa.explorer.observe.NodeReportCache;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.PeersView.PeerView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps each node's connections and its peers' names. */
public final class LinkRegistry extends NodeReportCache<LinkRegistry.Peers> {

    /** How often a node is asked: links rarely change, and the page may show them late. */
    private static final long POLL_INTERVAL_MILLIS = 5_000;

    /** Maximum number of connections taken of one node; a node has 64 by default. */
    private static final int MAX_LINKS = 256;

    private static final int KEY_CHARACTERS = 64;

    /** Nodes choose their names themselves, and a peer's is passed on unchecked. */
    private static final int MAX_NAME_CHARACTERS = 200;

    /** The connections of one node, the names of its peers by key, and how it has found them. */
    public record Peers(List<Link> links, Map<String, String> names, List<FoundPeers> found) {}

    public LinkRegistry(LongSupplier clock) {
        super(clock, POLL_INTERVAL_MILLIS);
    }

    @Override
    protected Optional<Peers> request(NodeView node, ObservedNode client) {
        List<PeerView> peers = client.peers().peers().stream()
                .filter(LinkRegistry::isValid)
                .limit(MAX_LINKS)
                .toList();
        List<Link> links = peers.stream()
                .map(peer -> Link.between(node.identity(), peer.nodeKey(), peer.latencyMillis()))
                .toList();
        Map<String, String> names = names(peers);
        return Optional.of(new Peers(links, names, FoundPeers.of(peers, names)));
    }

    /** Every connection of a reachable node, once, in the order of the keys. */
    public List<Link> links() {
        Map<String, Link> links = new LinkedHashMap<>();
        all().forEach(peers -> peers.links().forEach(link -> links.putIfAbsent(link.from() + link.to(), link)));
        return List.copyOf(links.values());
    }

    /** What peers of the reachable nodes call themselves, by their keys: also those that this explorer does not ask. */
    public Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        all().forEach(peers -> peers.names().forEach(names::putIfAbsent));
        return names;
    }

    private static Map<String, String> names(List<PeerView> peers) {
        Map<String, String> names = new HashMap<>();
        for (PeerView peer : peers) {
            String name = peer.name();
            if (name != null && !name.isBlank() && name.length() <= MAX_NAME_CHARACTERS) {
                names.put(peer.nodeKey(), name);
            }
        }
        return names;
    }

    private static boolean isValid(@Nullable PeerView peer) {
        return peer != null && peer.nodeKey() != null && peer.nodeKey().length() == KEY_CHARACTERS;
    }
}
