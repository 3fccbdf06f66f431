package dev.rensa.wallet.app;

import dev.rensa.wallet.joint.OutcomeReader;
import dev.rensa.wallet.joint.QueueExchange;
import io.quarkus.runtime.Startup;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;

/** Runs the periodic jobs of joint accounts. Without such an account, they call no node. */
@Startup
@Singleton
class JointJobs {

    private final QueueExchange exchange;
    private final OutcomeReader outcomes;

    JointJobs(QueueExchange exchange, OutcomeReader outcomes) {
        this.exchange = exchange;
        this.outcomes = outcomes;
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void exchangeProposals() {
        exchange.round();
    }

    /** Runs separately from the exchange, which must not wait while old blocks are read. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void readOutcomes() {
        outcomes.round();
    }
}
