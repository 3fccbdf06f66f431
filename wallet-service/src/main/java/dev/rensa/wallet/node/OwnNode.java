package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import java.util.Optional;

/** A node that the operator runs, with its last health check. */
public record OwnNode(Node node, NodeHealth health, boolean isFoundByDns) {
    /** The name under which it has answered the last health check. It outlasts a pod's address. */
    public Optional<String> name() {
        return Optional.ofNullable(health.status())
                .filter(_ -> health.state().isAnswer())
                .map(StatusView::name);
    }

    /** A node that is not ready may not have loaded its saved transactions yet. */
    public boolean canReport() {
        return name().isPresent() && health.answer().ready() && !node.isSilent();
    }
}
