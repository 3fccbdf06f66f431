package dev.rensa.explorer.quorum;

import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservationListener;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps what each node says about the validators, requested on its follower's thread after a successful poll. */
public final class ValidatorReports implements ObservationListener {

    /** Maximum delay before a page shows that no block becomes final. */
    private static final long POLL_INTERVAL_MILLIS = 2_000;

    /** Maximum number of cached nodes, more than are followed. Above it, all nodes are queried again. */
    private static final int MAX_NODES = 2_000;

    private final LongSupplier clock;
    private final Map<String, Told> byNode = new ConcurrentHashMap<>();

    private record Told(long askedMillis, Optional<ValidatorsView> view) {}

    /** Creates an empty cache; {@code clock} gives milliseconds since 1970-01-01 UTC. */
    public ValidatorReports(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public void seen(NodeView now, @Nullable NodeView previous, ObservedNode client) {
        boolean votes = now.report()
                .filter(report -> StatusView.QUORUM.equals(report.status().consensus()))
                .isPresent();
        String key = now.identity();
        Told told = byNode.get(key);
        long millis = clock.getAsLong();
        if (!votes || (told != null && millis - told.askedMillis() < POLL_INTERVAL_MILLIS)) {
            return;
        }
        if (byNode.size() > MAX_NODES) {
            byNode.clear();
        }
        try {
            byNode.put(key, new Told(millis, client.validators().filter(ValidatorReportCheck::isValid)));
        } catch (NodeUnavailableException e) {
            // Its next status says whether it still answers.
            byNode.put(key, new Told(millis, told == null ? Optional.empty() : told.view()));
        }
    }

    @Override
    public void lost(NodeView node) {
        byNode.remove(node.identity());
    }

    /** What a node said last; empty if nothing, or nothing that can be read. */
    public Optional<ValidatorsView> of(String nodeKey) {
        return Optional.ofNullable(byNode.get(nodeKey)).flatMap(Told::view);
    }
}
