package dev.rensa.node.app.report;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;

/** Counters for quorum consensus. They stay 0 on proof-of-work networks. */
final class QuorumCounters {

    private static final double MILLIS_PER_SECOND = 1_000;

    private final Counter missed;
    private final DistributionSummary finality;

    QuorumCounters(MeterRegistry registry) {
        this.missed = Counter.builder("rensa.quorum.slots.missed")
                .description("Slots that a quorum skipped")
                .register(registry);
        this.finality = DistributionSummary.builder("rensa.quorum.finality")
                .baseUnit("seconds")
                .description("Time from the proposal of a block until it is final, as seen by this validator")
                .register(registry);
    }

    void slotMissed() {
        missed.increment();
    }

    void blockFinal(long millis) {
        finality.record(millis / MILLIS_PER_SECOND);
    }
}
