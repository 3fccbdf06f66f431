package dev.rensa.node.app;

import dev.rensa.node.mempool.MempoolLimits;
import dev.rensa.node.mempool.MempoolView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/** Metrics for the size and limits of the mempool. */
final class MempoolMeters {

    private final MeterRegistry registry;
    private final RunningNode node;

    MempoolMeters(MeterRegistry registry, RunningNode node) {
        this.registry = registry;
        this.node = node;
    }

    void register() {
        MempoolLimits limits = node.mempool.limits();
        transactions("pending", MempoolView::pending);
        transactions("queued", MempoolView::queued);
        Gauge.builder("rensa.mempool.bytes", node, it -> it.mempool.view().bytes())
                .baseUnit("bytes")
                .description("Size of all waiting transactions")
                .register(registry);
        Gauge.builder("rensa.mempool.limit", limits, MempoolLimits::maxBytes)
                .baseUnit("bytes")
                .description("The setting rensa.mempool.max-bytes")
                .register(registry);
        Gauge.builder(
                        "rensa.mempool.minimum.fee",
                        node,
                        it -> it.mempool.view().minimumFee().mon())
                .baseUnit("mon")
                .description("Minimum fee at which the smallest transaction is accepted")
                .register(registry);
        Gauge.builder("rensa.submissions.waiting", node, it -> it.submissions.waiting())
                .baseUnit("transactions")
                .description("Submitted transactions that are not validated yet")
                .register(registry);
    }

    private void transactions(String state, ToDoubleFunction<MempoolView> count) {
        Gauge.builder("rensa.mempool.transactions", node, it -> count.applyAsDouble(it.mempool.view()))
                .tag("state", state)
                .baseUnit("transactions")
                .description("Transactions in the mempool")
                .register(registry);
    }
}
