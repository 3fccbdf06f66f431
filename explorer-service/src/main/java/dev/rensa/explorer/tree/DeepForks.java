package dev.rensa.explorer.tree;

import dev.rensa.explorer.observe.Head;
import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.service.node.BelowBaseException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Finds forks below the tree by binary search over the nodes' block hashes. Otherwise a long split would look like a
 * lagging node. It needs only headers, which even nodes that joined from a snapshot have. Thread-safe.
 */
final class DeepForks {

    /** Interval between searches for one node's fork. A search takes about thirty small requests. */
    private static final long SEARCH_INTERVAL_MILLIS = 10_000;

    /** More nodes than are ever followed; beyond it all forks are searched again. */
    private static final int MAX_NODES = 1_000;

    private final LongSupplier clock;
    private final Map<String, Long> lookedMillis = new ConcurrentHashMap<>();
    private final Map<String, Head> commons = new ConcurrentHashMap<>();

    DeepForks(LongSupplier clock) {
        this.clock = clock;
    }

    /** The last block that a node's chain shares with the best one; empty if they do not part, or the tree shows where. */
    Optional<Head> common(String nodeKey) {
        return Optional.ofNullable(commons.get(nodeKey));
    }

    void forget() {
        commons.clear();
        lookedMillis.clear();
    }

    /** Finds where a node's chain leaves the best one, unless the tree shows it or it was searched recently. */
    void look(Report own, ObservedNode client, Report best, ObservedNode bestClient, TreeSnapshot tree) {
        String key = own.status().nodeKey();
        if (tree.lastCommon(best.head().hash(), own.head().hash()).isPresent()) {
            commons.remove(key);
            lookedMillis.remove(key);
            return;
        }
        long now = clock.getAsLong();
        Long looked = lookedMillis.get(key);
        if (looked != null && now - looked < SEARCH_INTERVAL_MILLIS) {
            return;
        }
        if (lookedMillis.size() > MAX_NODES) {
            forget();
        }
        lookedMillis.put(key, now);
        Optional<Head> common = find(
                client, bestClient, Math.min(own.head().height(), best.head().height()));
        if (common.isPresent()) {
            commons.put(key, common.get());
        } else {
            commons.remove(key);
        }
    }

    private static Optional<Head> find(ObservedNode client, ObservedNode best, long height) {
        if (isShared(height, client, best)) {
            return Optional.empty();
        }
        // Block 0 identifies the network, so it is always shared.
        long shared = 0;
        long different = height;
        while (different - shared > 1) {
            long middle = shared + (different - shared) / 2;
            if (isShared(middle, client, best)) {
                shared = middle;
            } else {
                different = middle;
            }
        }
        return client.headAt(shared);
    }

    private static boolean isShared(long height, ObservedNode one, ObservedNode other) {
        try {
            return one.hashAt(height).equals(other.hashAt(height));
        } catch (BelowBaseException e) {
            // A fork below a deleted header is shown at the oldest one that both nodes have.
            return true;
        }
    }
}
