package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.link.LinkRegistry;
import dev.rensa.explorer.observe.NodeDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;

/** Puts names to keys of nodes. */
@ApplicationScoped
class NodeNames {

    private final NodeDirectory directory;
    private final LinkRegistry links;

    NodeNames(NodeDirectory directory, LinkRegistry links) {
        this.directory = directory;
        this.links = links;
    }

    /** Returns the current names. A node's own name takes precedence over names reported by peers. */
    Names now() {
        Map<String, String> names = links.names();
        directory
                .views()
                .forEach(view -> view.report()
                        .ifPresent(report -> names.put(
                                report.status().nodeKey(), report.status().name())));
        return new Names(names);
    }

    /** Names by keys. */
    record Names(Map<String, String> byKey) {

        NodeRef of(String nodeKey) {
            return new NodeRef(nodeKey, byKey.get(nodeKey));
        }

        List<NodeRef> of(List<String> nodeKeys) {
            return nodeKeys.stream().map(this::of).toList();
        }
    }
}
