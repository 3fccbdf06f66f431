package dev.rensa.node.app.report;

import dev.rensa.node.gossip.RelayListener;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counters for relaying. The labels are enums, which limits the number of series. */
final class RelayCounters implements RelayListener {

    private static final double MILLIS_PER_SECOND = 1_000;

    private final Map<TransactionEvent, Counter> transactions = new EnumMap<>(TransactionEvent.class);
    private final Map<CompactOutcome, Counter> compactBlocks = new EnumMap<>(CompactOutcome.class);
    private final DistributionSummary propagation;

    RelayCounters(MeterRegistry registry) {
        for (TransactionEvent event : TransactionEvent.values()) {
            transactions.put(
                    event,
                    Counter.builder("rensa.relay.transactions")
                            .tag("event", event.name().toLowerCase(Locale.ROOT))
                            .baseUnit("transactions")
                            .description("Transactions announced, requested, sent and received on peer links")
                            .register(registry));
        }
        for (CompactOutcome outcome : CompactOutcome.values()) {
            compactBlocks.put(
                    outcome,
                    Counter.builder("rensa.relay.compact.blocks")
                            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .baseUnit("blocks")
                            .description("Blocks received in compact form")
                            .register(registry));
        }
        this.propagation = DistributionSummary.builder("rensa.relay.block.propagation")
                .baseUnit("seconds")
                .description("Time from the first announcement of another node's block until it is connected")
                .register(registry);
    }

    @Override
    public void transactionsRelayed(TransactionEvent event, int count) {
        counterOf(transactions, event).increment(count);
    }

    @Override
    public void compactBlockEnded(CompactOutcome outcome) {
        counterOf(compactBlocks, outcome).increment();
    }

    @Override
    public void blockPropagated(long millis) {
        propagation.record(millis / MILLIS_PER_SECOND);
    }

    private static <E extends Enum<E>> Counter counterOf(Map<E, Counter> counters, E key) {
        Counter counter = counters.get(key);
        if (counter == null) {
            throw new IllegalStateException("no counter is registered for " + key);
        }
        return counter;
    }
}
