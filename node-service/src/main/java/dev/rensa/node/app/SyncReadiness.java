package dev.rensa.node.app;

import dev.rensa.node.core.ClockReport;
import dev.rensa.node.quorum.rules.RulesStatus;
import dev.rensa.node.sync.SyncProgress;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * The readiness check. A node is ready when its store is open and it has caught up with the best peer, or when no peer
 * delivers the blocks of the best headers. A node without peers is ready after a limited wait for the nodes that it
 * knows.
 *
 * <p>A node is not ready if most peers disagree with its clock. A chain that is dated ahead of the clocks does not
 * affect readiness, because all nodes have the same chain and reads still work.
 */
@Readiness
@Singleton
class SyncReadiness implements HealthCheck {

    private final RunningNode node;

    SyncReadiness(RunningNode node) {
        this.node = node;
    }

    @Override
    public HealthCheckResponse call() {
        SyncProgress progress = node.progress();
        ClockReport clock = node.logic.core.clock();
        HealthCheckResponseBuilder answer = HealthCheckResponse.named("chain")
                .status(node.writer.isRunning() && progress.ready())
                .withData("height", node.store.chain.head().height())
                .withData("headerHeight", progress.headerHeight())
                .withData("targetHeight", progress.targetHeight())
                .withData("bodiesWithheld", progress.withheld())
                .withData("firstPeerAwaited", node.peers.search.awaitsFirstPeer());
        progress.belowTrustedBlock(node.store.chain.trustedHeight())
                .ifPresent(why -> answer.withData("trustedBlock", why));
        node.logic.core.historyProblem().ifPresent(why -> answer.withData("history", why));
        node.exclusion().ifPresent(why -> answer.withData("membership", why));
        clock.offsetMillis().ifPresent(offset -> answer.withData("clockOffsetMillis", offset));
        clock.problem().ifPresent(problem -> answer.withData("clock", problem));
        RulesStatus.needed(node.store.chain).ifPresent(rules -> answer.withData("neededRules", rules));
        return answer.build();
    }
}
