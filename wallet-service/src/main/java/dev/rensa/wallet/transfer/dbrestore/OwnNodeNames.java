package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.OwnNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers the own nodes that DNS has listed. DNS omits a pod that has no machine, but that pod's volume may have
 * pending transactions. The names are stored, so a backup has them too. For the tracker thread.
 */
final class OwnNodeNames {
    /** A node that stays away for longer counts as removed. */
    static final Duration MEMORY = Duration.ofDays(1);

    private final ForgottenStore store;
    private final BlockHash network;
    private final Map<String, Long> seenMillis = new HashMap<>();
    private Set<String> stored;

    OwnNodeNames(ForgottenStore store, BlockHash network, long nowMillis) {
        this.store = store;
        this.network = network;
        this.stored = store.ownNodeNames(network);
        stored.forEach(name -> seenMillis.put(name, nowMillis));
    }

    /** Notes the nodes that answer. It writes only if the set of names has changed. */
    void note(List<OwnNode> nodes, long nowMillis, boolean mayForget) {
        nodes.stream()
                .filter(OwnNode::isFoundByDns)
                .flatMap(node -> node.name().stream())
                .forEach(name -> seenMillis.put(name, nowMillis));
        if (mayForget) {
            seenMillis.values().removeIf(seen -> nowMillis - seen > MEMORY.toMillis());
        }
        if (!stored.equals(seenMillis.keySet())) {
            store.setOwnNodeNames(network, seenMillis.keySet());
            stored = Set.copyOf(seenMillis.keySet());
        }
    }

    /** The remembered names that none of these nodes has. */
    List<String> absentFrom(List<OwnNode> nodes) {
        Set<String> absent = new TreeSet<>(stored);
        nodes.forEach(node -> node.name().ifPresent(absent::remove));
        return List.copyOf(absent);
    }
}
