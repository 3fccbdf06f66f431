package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.NodeInfo;
import dev.rensa.explorer.link.Link;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What the script needs to draw the map.
 *
 * @param links pairs of positions in {@code nodes}, such as {@code 0-1 0-2}
 */
public record NodeMap(List<NodeInfo> nodes, String links) {

    static NodeMap of(List<NodeInfo> nodes, List<Link> links) {
        List<String> keys =
                nodes.stream().map(node -> String.valueOf(node.nodeKey())).toList();
        return new NodeMap(
                nodes,
                links.stream()
                        .filter(link -> keys.contains(link.from()) && keys.contains(link.to()))
                        .map(link -> keys.indexOf(link.from()) + "-" + keys.indexOf(link.to()))
                        .collect(Collectors.joining(" ")));
    }
}
