package dev.rensa.node.app;

import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reserves a validator's links to the other validators. Votes travel only on these, so other peers must not take their
 * places.
 *
 * @param others decides which links are forbidden
 */
record ValidatorLinks(NodeKey self, Supplier<Validators> validators, LinkRule others) implements LinkRule {

    @Override
    public Optional<Rejection> judge(NodeKey key) {
        return others.judge(key);
    }

    @Override
    public Set<NodeKey> reserved() {
        Validators present = validators.get();
        return present.contains(self.key())
                ? present.keys().stream()
                        .map(NodeKey::new)
                        .filter(key -> !key.equals(self))
                        .collect(Collectors.toSet())
                : Set.of();
    }
}
