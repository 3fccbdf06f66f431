package dev.rensa.explorer.link;

import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservationListener;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps each node's connections and its peers' names, requested on its follower's thread after a successful poll. */
public final class LinkRegistry implements ObservationListener {

    /** How often a node is asked: links rarely change, and the page may show them late. */
    private static final long POLL_INTERVAL_MILLIS = 5_000;

    /** Maximum number of connections taken of one node; a node has 64 by default. */
    private static final int MAX_LINKS = 256;

    /** Maximum number of cached nodes, more than are followed. Above it, all nodes are queried again. */
    private static final int MAX_NODES = 2_000;

    private static final int KEY_CHARACTERS = 64;

    /** Nodes choose their names themselves, and a peer's is passed on unchecked. */
    private static final int MAX_NAME_CHARACTERS = 200;

    private final LongSupplier clock;
    private final Map<String, Told> byNode = new ConcurrentHashMap<>();

    private record Told(long askedMillis, List<Link> links, Map<String, String> names) {}

    /** Creates an empty cache; {@code clock} gives milliseconds since 1970-01-01 UTC. */
    public LinkRegistry(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public void seen(NodeView now, @Nullable NodeView previous, ObservedNode client) {
        String key = now.identity();
        Told told = byNode.get(key);
        long millis = clock.getAsLong();
        if (told != null && millis - told.askedMillis() < POLL_INTERVAL_MILLIS) {
            return;
        }
        if (byNode.size() > MAX_NODES) {
            byNode.clear();
        }
        try {
            List<PeerView> peers = client.peers().peers().stream()
                    .filter(LinkRegistry::isValid)
                    .limit(MAX_LINKS)
                    .toList();
            byNode.put(
                    key,
                    new Told(
                            millis,
                            peers.stream()
                                    .map(peer -> Link.between(key, peer.nodeKey(), peer.latencyMillis()))
                                    .toList(),
                            names(peers)));
        } catch (NodeUnavailableException e) {
            // Its next status says whether it still answers.
            byNode.put(
                    key,
                    told == null
                            ? new Told(millis, List.of(), Map.of())
                            : new Told(millis, told.links(), told.names()));
        }
    }

    @Override
    public void lost(NodeView node) {
        byNode.remove(node.identity());
    }

    /** Every connection of a reachable node, once, in the order of the keys. */
    public List<Link> links() {
        Map<String, Link> links = new LinkedHashMap<>();
        new TreeMap<>(byNode)
                .values()
                .forEach(told -> told.links().forEach(link -> links.putIfAbsent(link.from() + link.to(), link)));
        return List.copyOf(links.values());
    }

    /** What peers of the reachable nodes call themselves, by their keys: also those that this explorer does not ask. */
    public Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        new TreeMap<>(byNode).values().forEach(told -> told.names().forEach(names::putIfAbsent));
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
