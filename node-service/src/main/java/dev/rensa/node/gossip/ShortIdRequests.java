package dev.rensa.node.gossip;

import dev.rensa.node.peer.message.NodeKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Short ids to request, grouped by peer. */
final class ShortIdRequests {

    private final Map<NodeKey, ShortIdQueue> byPeer = new LinkedHashMap<>();

    void add(NodeKey peer, long id) {
        byPeer.computeIfAbsent(peer, key -> new ShortIdQueue(WantedTransactions.MAX_QUOTA))
                .add(id);
    }

    void forEach(BiConsumer<NodeKey, long[]> action) {
        byPeer.forEach((peer, queue) -> action.accept(peer, queue.toArray()));
    }
}
