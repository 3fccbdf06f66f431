package dev.rensa.explorer.lab;

import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends commands to several nodes concurrently and reports each result. Thread-safe. */
public final class LabCommands {

    /** Number of cached clients above which those with outdated addresses are evicted. */
    private static final int MAX_CLIENTS = 512;

    private final NodeDirectory directory;
    private final Function<URI, LabNode> connect;
    private final ExecutorService executor;
    private final Map<URI, LabNode> clients = new ConcurrentHashMap<>();

    /** A command to a node. */
    @FunctionalInterface
    public interface Order {

        void send(LabNode node) throws NodeRefusalException;
    }

    /**
     * Creates an instance without sending any command.
     *
     * @param executor runs each command on its own (virtual) thread
     */
    public LabCommands(NodeDirectory directory, Function<URI, LabNode> connect, ExecutorService executor) {
        this.directory = directory;
        this.connect = connect;
        this.executor = executor;
    }

    /** The reachable nodes of the network that is followed. */
    public List<NodeView> nodes() {
        return directory.reachable();
    }

    /** Those of them that have a lab. */
    public List<NodeView> withLab() {
        return nodes().stream().filter(LabCommands::hasLab).toList();
    }

    /** Whether a node said that it has a lab. */
    public static boolean hasLab(NodeView node) {
        return node.report().map(report -> report.status().lab()).orElse(false);
    }

    /** Returns the client for a node. */
    public LabNode node(NodeView node) {
        if (clients.size() >= MAX_CLIENTS) {
            evictFormerAddresses();
        }
        return clients.computeIfAbsent(node.url(), connect);
    }

    /** Creates new clients for all nodes, because Quarkus has closed the existing ones. */
    public void reconnect() {
        clients.clear();
    }

    private void evictFormerAddresses() {
        Set<URI> present = directory.views().stream().map(NodeView::url).collect(Collectors.toSet());
        clients.keySet().stream()
                .filter(url -> !present.contains(url))
                .toList()
                .forEach(url -> Optional.ofNullable(clients.remove(url)).ifPresent(LabNode::close));
    }

    /** Sends each node its command concurrently, and waits for all. */
    public List<OrderReport> send(Map<NodeView, Order> orders) {
        Map<NodeView, Future<OrderReport>> given = new LinkedHashMap<>();
        orders.forEach((node, order) -> given.put(node, executor.submit(() -> send(node, order))));
        List<OrderReport> reports = new ArrayList<>();
        given.forEach((node, report) -> reports.add(join(node, report)));
        return reports;
    }

    /** Sends the same command to all. */
    public List<OrderReport> sendAll(Collection<NodeView> nodes, Order order) {
        Map<NodeView, Order> orders = new LinkedHashMap<>();
        nodes.forEach(node -> orders.put(node, order));
        return send(orders);
    }

    /**
     * Partitions two groups: each node with a lab cuts its links to all of the other group.
     *
     * @param forSeconds after what time the cuts heal by themselves; never if empty
     */
    public List<OrderReport> split(Collection<NodeView> left, Collection<NodeView> right, Optional<Long> forSeconds) {
        Map<NodeView, Order> orders = new LinkedHashMap<>();
        left.forEach(node -> cut(node, right, forSeconds, orders));
        right.forEach(node -> cut(node, left, forSeconds, orders));
        return send(orders);
    }

    private static void cut(
            NodeView node, Collection<NodeView> others, Optional<Long> forSeconds, Map<NodeView, Order> orders) {
        if (hasLab(node)) {
            List<String> keys = others.stream().map(NodeView::identity).toList();
            LinkFaultRequest cut = new LinkFaultRequest(keys, true, null, null, null, null, forSeconds.orElse(null));
            orders.put(node, it -> it.disturb(cut));
        }
    }

    /** Heals all links of all nodes with a lab. */
    public List<OrderReport> heal() {
        return sendAll(withLab(), LabNode::healAll);
    }

    /**
     * Returns the current link faults by node key, because a node's view changes with each status. Omits nodes that
     * have no lab or do not respond.
     */
    public Map<String, LabView> views(Collection<NodeView> nodes) {
        Map<String, LabView> views = new ConcurrentHashMap<>();
        Map<NodeView, Order> asks = new LinkedHashMap<>();
        nodes.stream()
                .filter(LabCommands::hasLab)
                .forEach(node -> asks.put(node, it -> views.put(node.identity(), it.lab())));
        send(asks);
        return views;
    }

    private OrderReport send(NodeView node, Order order) {
        try {
            order.send(node(node));
            return new OrderReport(node.identity(), node.name(), true, null, null);
        } catch (NodeRefusalException e) {
            return failed(node, e.problem().code(), String.valueOf(e.problem().detail()));
        } catch (NodeUnavailableException e) {
            return failed(node, "no-answer", String.valueOf(e.getMessage()));
        }
    }

    private static OrderReport join(NodeView node, Future<OrderReport> report) {
        try {
            return report.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("internal error in a lab command", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(node, "stopping", "the explorer is stopping");
        }
    }

    private static OrderReport failed(NodeView node, String code, String detail) {
        return new OrderReport(node.identity(), node.name(), false, code, detail);
    }
}
