package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.NodeInfo;
import dev.rensa.explorer.link.FoundPeers;
import dev.rensa.explorer.link.LinkRegistry;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The nodes and their connections, for the map and the list of nodes.
 *
 * @param links pairs of positions in {@code nodes}, such as {@code 0-1 0-2}
 * @param found how each node has found its peers, by its key
 */
public record NodeMap(List<NodeInfo> nodes, String links, Map<String, List<FoundPeers>> found) {

    static NodeMap of(List<NodeInfo> nodes, LinkRegistry registry) {
        List<String> keys =
                nodes.stream().map(node -> String.valueOf(node.nodeKey())).toList();
        return new NodeMap(
                nodes,
                registry.links().stream()
                        .filter(link -> keys.contains(link.from()) && keys.contains(link.to()))
                        .map(link -> keys.indexOf(link.from()) + "-" + keys.indexOf(link.to()))
                        .collect(Collectors.joining(" ")),
                keys.stream()
                        .distinct()
                        .collect(Collectors.toMap(
                                key -> key,
                                key -> registry.of(key)
                                        .map(LinkRegistry.Peers::found)
                                        .orElse(List.of()))));
    }

    public List<FoundPeers> peersOf(NodeInfo node) {
        return found.getOrDefault(String.valueOf(node.nodeKey()), List.of());
    }
}
