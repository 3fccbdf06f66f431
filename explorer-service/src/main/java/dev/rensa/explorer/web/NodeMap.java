package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.FoundPeers;
import dev.rensa.explorer.api.view.NodeInfo;
import dev.rensa.explorer.api.view.OtherNodeInfo;
import dev.rensa.explorer.link.Link;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes and their connections, for the map and the list of nodes.
 *
 * @param others the nodes that the explorer does not ask
 * @param links pairs of positions in {@code nodes} followed by {@code others}, such as {@code 0-1 0-2}
 * @param found how each node has found its peers, by its key
 */
public record NodeMap(
        List<NodeInfo> nodes, List<OtherNodeInfo> others, String links, Map<String, List<FoundPeers>> found) {

    static NodeMap of(
            List<NodeInfo> nodes, List<OtherNodeInfo> others, List<Link> links, Map<String, List<FoundPeers>> found) {
        List<String> keys = Stream.concat(
                        nodes.stream().map(node -> String.valueOf(node.nodeKey())),
                        others.stream().map(other -> other.node().nodeKey()))
                .toList();
        return new NodeMap(
                nodes,
                others,
                links.stream()
                        .filter(link -> keys.contains(link.from()) && keys.contains(link.to()))
                        .map(link -> keys.indexOf(link.from()) + "-" + keys.indexOf(link.to()))
                        .collect(Collectors.joining(" ")),
                found);
    }

    public List<FoundPeers> peersOf(NodeInfo node) {
        return found.getOrDefault(String.valueOf(node.nodeKey()), List.of());
    }
}
