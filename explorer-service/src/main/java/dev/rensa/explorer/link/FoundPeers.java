package dev.rensa.explorer.link;

import dev.rensa.protocol.api.PeersView.PeerView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The peers that one node has found in the same way.
 *
 * @param sources as in {@link PeerView#foundBy()}; empty if the peers have found the node
 * @param names the names of the peers, sorted
 */
public record FoundPeers(List<String> sources, List<String> names) {

    /** The sources that the page can name. Nothing else from a node's answer is kept. */
    private static final List<String> KNOWN = List.of("dns", "probe", "static", "multicast", "exchange", "remembered");

    /** Groups the peers of a node. Releases before 0.4 name no sources, so their list is empty. */
    static List<FoundPeers> of(List<PeerView> peers, Map<String, String> namesByKey) {
        Map<List<String>, List<String>> groups = new TreeMap<>(Comparator.comparing(Object::toString));
        for (PeerView peer : peers) {
            List<String> reported = peer.foundBy();
            if (reported != null) {
                groups.computeIfAbsent(KNOWN.stream().filter(reported::contains).toList(), _ -> new ArrayList<>())
                        .add(namesByKey.getOrDefault(peer.nodeKey(), peer.nodeKey()));
            }
        }
        return groups.entrySet().stream()
                .map(group -> new FoundPeers(
                        group.getKey(), group.getValue().stream().sorted().toList()))
                .toList();
    }
}
