package dev.rensa.wallet.app;

import dev.rensa.service.proof.Proofs;
import dev.rensa.wallet.api.admin.Obstacle;
import dev.rensa.wallet.api.admin.Obstacles;
import dev.rensa.wallet.api.event.TransferStreams;
import dev.rensa.wallet.node.NodeState;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import dev.rensa.wallet.transfer.writer.OutcomeCounts;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.webhook.Dispatcher;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;

/** Registers the wallet's metrics. */
@Singleton
class WalletMetrics {

    void register(
            @Observes StartupEvent event,
            MeterRegistry registry,
            TransferWriter writer,
            OutcomeCounts outcomes,
            Nodes nodes) {
        FunctionCounter.builder("rensa.wallet.transfers.accepted", writer, TransferWriter::acceptedCount)
                .baseUnit("transfers")
                .description("Transfers accepted since the start")
                .register(registry);
        for (OutcomeCounts.Ending ending : OutcomeCounts.Ending.values()) {
            FunctionCounter.builder("rensa.wallet.transfers.ended", outcomes, all -> all.count(ending))
                    .baseUnit("transfers")
                    .tag("state", ending.code())
                    .description("Transfers that ended since the start, by outcome")
                    .register(registry);
        }
        Gauge.builder("rensa.wallet.transfers.open", writer, TransferWriter::openCount)
                .baseUnit("transfers")
                .description("Transfers that are neither final nor ended")
                .register(registry);
        Gauge.builder("rensa.wallet.nodes.usable", nodes, all -> all.usable().size())
                .baseUnit("nodes")
                .description("Nodes in use")
                .register(registry);
        for (NodeState state : NodeState.values()) {
            Gauge.builder(
                            "rensa.wallet.nodes.known",
                            nodes,
                            all -> all.health().stream()
                                    .filter(one -> one.state() == state)
                                    .count())
                    .baseUnit("nodes")
                    .tag("state", state.code())
                    .description("Known nodes, by state")
                    .register(registry);
        }
    }

    void registerFinality(@Observes StartupEvent event, MeterRegistry registry, TransferWriter writer) {
        DistributionSummary finality = DistributionSummary.builder("rensa.wallet.transfers.finality")
                .baseUnit("seconds")
                .serviceLevelObjectives(0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 900, 3600)
                .description("Time from the acceptance of a transfer to its state final")
                .register(registry);
        writer.listeners()
                .add(steps -> steps.stream()
                        .map(Transition::after)
                        .filter(transfer -> transfer.state() == TransferState.FINAL && !transfer.isGapFiller())
                        .forEach(transfer -> finality.record(transfer.elapsedMillis() / 1000.0)));
    }

    void registerObstacles(@Observes StartupEvent event, MeterRegistry registry, Obstacles obstacles) {
        for (Obstacle obstacle : Obstacle.values()) {
            Gauge.builder("rensa.wallet.obstacle", obstacles, all -> all.has(obstacle) ? 1 : 0)
                    .tag("code", obstacle.code())
                    .description("1 while the wallet cannot pay for this reason")
                    .register(registry);
        }
    }

    void registerProofs(@Observes StartupEvent event, MeterRegistry registry, Proofs proofs) {
        MultiGauge unproven = MultiGauge.builder("rensa.wallet.nodes.unproven")
                .description("1 for each node that fails the proof of its blocks")
                .register(registry);
        proofs.onFailures(urls -> unproven.register(Stream.concat(Stream.of(""), urls.stream())
                .<MultiGauge.Row<?>>map(url -> MultiGauge.Row.of(Tags.of("url", url), url.isEmpty() ? 0 : 1))
                .toList()));
        FunctionCounter.builder("rensa.wallet.proof.time", proofs, Proofs::seconds)
                .baseUnit("seconds")
                .description("Time spent checking the content, certificates and work of blocks")
                .register(registry);
        FunctionCounter.builder("rensa.wallet.proof.calls", proofs, Proofs::requestCount)
                .baseUnit("requests")
                .description("Requests to nodes that only proofs have needed")
                .register(registry);
    }

    void registerReconciliation(@Observes StartupEvent event, MeterRegistry registry, Tracker tracker) {
        for (TrackingProblem problem : TrackingProblem.values()) {
            Gauge.builder(
                            "rensa.wallet.problem",
                            tracker,
                            each -> each.problem().equals(Optional.of(problem)) ? 1 : 0)
                    .tag("code", problem.code())
                    .description("1 while the wallet waits for its operator for this reason")
                    .register(registry);
        }
        Gauge.builder(
                        "rensa.wallet.transfers.held",
                        tracker,
                        each -> each.reconciliation().heldTransfers())
                .baseUnit("transfers")
                .description("Transfers that wait because a forgotten transaction may pay them")
                .register(registry);
        Gauge.builder(
                        "rensa.wallet.chain.missing",
                        tracker,
                        each -> each.reconciliation().missingBlocks())
                .baseUnit("blocks")
                .description("Blocks that the wallet has read and the best node lacks")
                .register(registry);
        Gauge.builder("rensa.wallet.chain.diverged", tracker, WalletMetrics::divergedAtSeconds)
                .baseUnit("seconds")
                .description("Time of the last disagreement between chain and database, since 1970; 0 for never")
                .register(registry);
    }

    private static double divergedAtSeconds(Tracker tracker) {
        DivergenceNotice last = tracker.reconciliation().last();
        return last == null ? 0 : last.atMillis() / 1000.0;
    }

    void registerEvents(
            @Observes StartupEvent event, MeterRegistry registry, TransferStreams streams, Dispatcher dispatcher) {
        FunctionCounter.builder("rensa.wallet.webhooks.taken", dispatcher, Dispatcher::deliveredCount)
                .baseUnit("requests")
                .description("Successful webhook requests")
                .register(registry);
        FunctionCounter.builder("rensa.wallet.webhooks.failed", dispatcher, Dispatcher::failedCount)
                .baseUnit("requests")
                .description("Failed webhook requests")
                .register(registry);
        FunctionCounter.builder("rensa.wallet.webhooks.dead", dispatcher, Dispatcher::deadCount)
                .baseUnit("deliveries")
                .description("Deliveries that failed after all retries")
                .register(registry);
        Gauge.builder("rensa.wallet.events.listeners", streams, TransferStreams::listenerCount)
                .baseUnit("clients")
                .description("Open event streams")
                .register(registry);
    }
}
