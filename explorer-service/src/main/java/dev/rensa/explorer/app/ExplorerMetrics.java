package dev.rensa.explorer.app;

import dev.rensa.explorer.api.live.LiveEvents;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.passport.PassportCache;
import dev.rensa.explorer.store.WriterLease;
import dev.rensa.explorer.tree.Agreement;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.service.proof.Proofs;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What an operator would alert on. */
@Singleton
class ExplorerMetrics {

    private final MeterRegistry registry;
    private final List<Gauge> gauges = new ArrayList<>();

    ExplorerMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** After {@link Lifecycle}'s start, which makes the tables that the directory reads. */
    void register(
            @Observes StartupEvent event,
            NodeDirectory directory,
            TreeTracker tree,
            ChainIndexer indexer,
            PassportCache passports,
            LiveEvents live,
            Proofs proofs,
            WriterLease lease) {
        MultiGauge unproven = MultiGauge.builder("rensa.explorer.nodes.unproven")
                .description("1 for each node that fails the proof of its blocks")
                .register(registry);
        proofs.onFailures(urls -> unproven.register(Stream.concat(Stream.of(""), urls.stream())
                .<MultiGauge.Row<?>>map(url -> MultiGauge.Row.of(Tags.of("url", url), url.isEmpty() ? 0 : 1))
                .toList()));
        gauge(
                "rensa.explorer.nodes.known",
                "Nodes and addresses shown",
                () -> directory.views().size());
        gauge(
                "rensa.explorer.nodes.reachable",
                "Nodes of the network that answered last time",
                () -> directory.reachable().size());
        gauge(
                "rensa.explorer.index.height",
                "Height of the highest indexed block",
                () -> indexer.progress().height());
        gauge(
                "rensa.explorer.index.lag.blocks",
                "Blocks of the best chain that are not indexed yet",
                () -> indexer.progress().lag());
        gauge(
                "rensa.explorer.index.transactions.per.second",
                "Transactions indexed lately while catching up, 0 otherwise",
                () -> indexer.progress().transactionsPerSecond());
        gauge(
                "rensa.explorer.index.stuck",
                "1 while no node has the next block of the index",
                () -> indexer.progress().lacksHistory() ? 1 : 0);
        gauge("rensa.explorer.passports", "Transactions whose passports are kept", passports::size);
        gauge("rensa.explorer.events.clients", "Open event streams", live::clientCount);
        gauge(
                "rensa.explorer.agreement.depth.blocks",
                "Blocks after the last common one",
                () -> tree.agreement().depth());
        gauge(
                "rensa.explorer.agreement.branches",
                "Number of conflicting chains",
                () -> tree.agreement().branches().size());
        seconds(
                "rensa.explorer.agreement.age",
                "Duration of the current state of the nodes: agreed, lagging or split",
                () -> System.currentTimeMillis() - tree.agreement().sinceMillis());
        gauge(
                "rensa.explorer.agreement.minority.nodes",
                "Nodes that are not on the best branch",
                () -> tree.agreement().branches().stream()
                        .skip(1)
                        .mapToInt(branch -> branch.nodes().size())
                        .sum());
        seconds(
                "rensa.explorer.nodes.clock.offset.max",
                "Largest difference between a reachable node's clock and this explorer's",
                () -> directory.reachable().stream()
                        .mapToLong(view -> Math.abs(view.clockOffsetMillis()))
                        .max()
                        .orElse(0));
        seconds(
                "rensa.explorer.nodes.latency.max",
                "Longest time that a reachable node took for its last answer",
                () -> directory.reachable().stream()
                        .mapToDouble(NodeView::latencyMillis)
                        .max()
                        .orElse(0));
        gauge(
                "rensa.explorer.index.writer",
                "1 if this explorer is the one that writes the index",
                () -> lease.isHeld() ? 1 : 0);
        gauge(
                "rensa.explorer.agreement.split",
                "1 while the nodes are split",
                () -> tree.agreement().state() == Agreement.State.SPLIT ? 1 : 0);
    }

    /** The registry outlives a restart within one process, and would keep calling the stopped service. */
    void unregister(@Observes ShutdownEvent event) {
        gauges.forEach(registry::remove);
        gauges.clear();
    }

    private void seconds(String name, String description, Supplier<Number> millis) {
        gauges.add(Gauge.builder(name, () -> millis.get().doubleValue() / 1_000)
                .description(description)
                .baseUnit("seconds")
                .register(registry));
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        gauges.add(Gauge.builder(name, value).description(description).register(registry));
    }
}
