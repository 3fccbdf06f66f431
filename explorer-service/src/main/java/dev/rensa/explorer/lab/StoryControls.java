package dev.rensa.explorer.lab;

import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.service.node.NodeUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the miners and partitions the network during a story. Thread-safe, because a story can be cancelled during a
 * step.
 */
final class StoryControls {

    /** Nodes undo the commands after this time, in case the explorer fails. Every step renews them. */
    static final Duration COMMAND_DURATION = Duration.ofMinutes(15);

    private static final Optional<Long> COMMAND_SECONDS = Optional.of(COMMAND_DURATION.toSeconds());

    private final StoryPlan plan;
    private final LabCommands orders;
    private final NodeDirectory directory;

    /** Nodes whose miners must resume at the end, by node key. Guarded by this. */
    private final Map<String, NodeView> paused = new LinkedHashMap<>();

    StoryControls(StoryPlan plan, LabCommands orders, NodeDirectory directory) {
        this.plan = plan;
        this.orders = orders;
        this.directory = directory;
    }

    ObservedNode client(NodeView node) {
        return directory
                .client(node)
                .orElseThrow(() -> new NodeUnavailableException("node " + node.name() + " is gone"));
    }

    /** Pauses running miners and extends existing pauses. */
    void pauseMiners() throws StoryFailedException {
        List<NodeView> running = new ArrayList<>();
        for (NodeView node : plan.everybody()) {
            if (client(node).status().mining().running()) {
                running.add(node);
            }
        }
        synchronized (this) {
            running.forEach(node -> paused.put(node.identity(), node));
        }
        require("did not stop its miner", orders.sendAll(paused(), it -> it.stopMining(COMMAND_SECONDS)));
    }

    private synchronized List<NodeView> paused() {
        return List.copyOf(paused.values());
    }

    void cut() throws StoryFailedException {
        require("did not cut its links", orders.split(plan.honest(), plan.attackers(), COMMAND_SECONDS));
    }

    void heal() throws StoryFailedException {
        require("did not heal its links", orders.heal());
    }

    private static void require(String otherwise, Collection<OrderReport> reports) throws StoryFailedException {
        Optional<String> failed = failure(otherwise, reports);
        if (failed.isPresent()) {
            throw new StoryFailedException(failed.get());
        }
    }

    private static Optional<String> failure(String what, Collection<OrderReport> reports) {
        return reports.stream()
                .filter(report -> !report.done())
                .findFirst()
                .map(report -> "Node " + report.name() + " " + what + ": " + report.detail());
    }

    /**
     * Restores the links and resumes the miners.
     *
     * @return a message about what could not be restored, or null
     */
    @Nullable
    String clear() {
        Optional<String> cut = failure("did not heal its links", orders.heal());
        Optional<String> still = failure("did not restart its miner", orders.sendAll(paused(), LabNode::startMining));
        return cut.or(() -> still)
                .map(left -> left + ". It recovers automatically within " + COMMAND_DURATION.toMinutes() + " minutes.")
                .orElse(null);
    }
}
