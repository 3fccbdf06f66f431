package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeSources.Contact;
import java.net.URI;
import java.time.Clock;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Keeps a client for every address that the sources name. Thread-safe. */
public final class NodeFinder {

    /** How long an address stays in use after no source lists it, because a request may be in flight. */
    static final long KEEP_MILLIS = 60_000;

    private final NodeSources sources;
    private final Function<URI, Node> client;
    private final Clock clock;
    private final Map<URI, Found> found = new LinkedHashMap<>();
    private volatile List<Node> nodes;

    private record Found(Node node, long namedMillis) {}

    /** Begins with the addresses that need no resolving. */
    public NodeFinder(NodeSources sources, Function<URI, Node> client, Clock clock) {
        this.sources = sources;
        this.client = client;
        this.clock = clock;
        take(new LinkedHashSet<>(sources.fixed()));
        this.nodes = found.values().stream().map(Found::node).toList();
    }

    /** Asks the sources. May block for as long as the system's resolver waits. */
    public synchronized void find(Function<Node, Contact> lastContact) {
        Set<URI> named = sources.addresses(address -> {
            Found known = found.get(address);
            return known == null ? Contact.NOT_ASKED : lastContact.apply(known.node());
        });
        take(named);
        long now = clock.millis();
        found.values().removeIf(each -> {
            boolean gone = now - each.namedMillis() > KEEP_MILLIS;
            if (gone) {
                each.node().close();
            }
            return gone;
        });
        // Of two addresses of one node the first is used. It must not be the one that is about to be dropped.
        nodes = found.entrySet().stream()
                .sorted(Comparator.comparing(each -> !named.contains(each.getKey())))
                .map(each -> each.getValue().node())
                .toList();
    }

    /** The nodes known now, at most one per address. */
    public List<Node> nodes() {
        return nodes;
    }

    private void take(Set<URI> addresses) {
        long now = clock.millis();
        for (URI address : addresses) {
            Found known = found.get(address);
            found.put(address, new Found(known == null ? client.apply(address) : known.node(), now));
        }
    }
}
