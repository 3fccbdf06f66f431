package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.link.LinkRegistry;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.quorum.ValidatorReports;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts names to keys of nodes. The nodes remember the names of absent members and validators. */
@ApplicationScoped
class NodeNames {

    /** Nodes choose their names themselves, and a peer's is passed on unchecked. */
    private static final int MAX_NAME_CHARACTERS = 200;

    private final NodeDirectory directory;
    private final LinkRegistry links;
    private final ValidatorReports validators;

    NodeNames(NodeDirectory directory, LinkRegistry links, ValidatorReports validators) {
        this.directory = directory;
        this.links = links;
        this.validators = validators;
    }

    Names now() {
        return Names.from(
                directory.views().stream()
                        .flatMap(view -> view.report().stream())
                        .map(report -> report.status())
                        .toList(),
                links.all().toList(),
                validators.all().flatMap(view -> view.validators().stream()).toList());
    }

    /** Names by keys. */
    record Names(Map<String, NodeRef> byKey) {

        /** A list of members ranks first, then an asked node's own name, then a peer's claim. */
        static Names from(List<StatusView> asked, List<LinkRegistry.Peers> reports, List<ValidatorView> validators) {
            Map<String, NodeRef> claims = new HashMap<>();
            Map<String, NodeRef> listed = new HashMap<>();
            for (LinkRegistry.Peers report : reports) {
                report.connected().forEach(peer -> add(claims, peer.nodeKey(), peer.name(), true));
                report.members().forEach(member -> add(listed, member.nodeKey(), member.name(), false));
            }
            validators.forEach(validator -> add(claims, validator.nodeKey(), validator.claimedName(), true));
            Map<@Nullable String, Integer> keysPerName = new HashMap<>();
            listed.values().forEach(member -> keysPerName.merge(member.name(), 1, Integer::sum));
            Map<String, NodeRef> names = new HashMap<>(claims);
            for (StatusView node : asked) {
                boolean isTaken = keysPerName.containsKey(node.name());
                names.put(node.nodeKey(), new NodeRef(node.nodeKey(), node.name(), isTaken));
            }
            listed.forEach((key, member) -> {
                boolean isShared = keysPerName.getOrDefault(member.name(), 0) > 1;
                names.put(key, new NodeRef(key, member.name(), member.claimed() || isShared));
            });
            return new Names(names);
        }

        private static void add(Map<String, NodeRef> names, String key, @Nullable String name, boolean claimed) {
            if (name != null && !name.isBlank() && name.length() <= MAX_NAME_CHARACTERS) {
                names.merge(
                        key,
                        new NodeRef(key, name, claimed),
                        (first, _) -> name.equals(first.name()) ? first : new NodeRef(key, first.name(), true));
            }
        }

        NodeRef of(String nodeKey) {
            return orClaim(nodeKey, null);
        }

        List<NodeRef> of(List<String> nodeKeys) {
            return nodeKeys.stream().map(this::of).toList();
        }

        NodeRef orClaim(String nodeKey, @Nullable String claim) {
            return Objects.requireNonNullElse(byKey.get(nodeKey), new NodeRef(nodeKey, claim, claim != null));
        }
    }
}
