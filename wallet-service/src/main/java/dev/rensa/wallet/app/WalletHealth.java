package dev.rensa.wallet.app;

import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.api.admin.Obstacle;
import dev.rensa.wallet.api.admin.Obstacles;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

/** Liveness requires threads that make progress. Readiness requires a writable database and a node. */
final class WalletHealth {

    /** Longer than the longest wait for a database connection and a node's answers together. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private WalletHealth() {}

    /** A restart can fix a hung writer or tracker. It cannot fix an unavailable database or node. */
    @Liveness
    @Singleton
    static class ProgressCheck implements HealthCheck {
        private final TransferWriter writer;
        private final Tracker tracker;

        ProgressCheck(TransferWriter writer, Tracker tracker) {
            this.writer = writer;
            this.tracker = tracker;
        }

        @Override
        public HealthCheckResponse call() {
            Task writing = writer.progress().writing();
            Task following = tracker.progress();
            return HealthCheckResponse.named("progress")
                    .status(!writing.hangs(MAX_SILENCE) && !following.hangs(MAX_SILENCE))
                    .withData("deskSilentMillis", writing.silentMillis())
                    .withData("roundsSilentMillis", following.silentMillis())
                    .build();
        }
    }

    /** Whether a transfer that is accepted now could be stored. */
    @Readiness
    @Singleton
    static class StorageCheck implements HealthCheck {
        private final Obstacles obstacles;

        StorageCheck(Obstacles obstacles) {
            this.obstacles = obstacles;
        }

        @Override
        public HealthCheckResponse call() {
            Optional<String> trouble = obstacles.databaseTrouble().map(Wait::detail);
            var response = HealthCheckResponse.named("storage").status(trouble.isEmpty());
            return trouble.map(reason -> response.withData("reason", reason))
                    .orElse(response)
                    .build();
        }
    }

    /** Whether a node of the network answers. */
    @Readiness
    @Singleton
    static class NodesCheck implements HealthCheck {
        private final Nodes nodes;
        private final Obstacles obstacles;

        NodesCheck(Nodes nodes, Obstacles obstacles) {
            this.obstacles = obstacles;
            this.nodes = nodes;
        }

        @Override
        public HealthCheckResponse call() {
            int usable = nodes.usable().size();
            // The operator must reach a wallet that refuses the nodes' ledger, to read why and to decide.
            boolean isUp =
                    !obstacles.has(Obstacle.NO_NODE) || nodes.otherLedger().isPresent() || nodes.refusesGenesis();
            var response = HealthCheckResponse.named("nodes").status(isUp).withData("usable", usable);
            String reasons = nodes.reasons();
            return (reasons.isEmpty() ? response : response.withData("reasons", reasons)).build();
        }
    }

    /** Names all obstacles, and stays up: an administrator must reach the wallet to unlock its vault. */
    @Readiness
    @Singleton
    static class PaymentsCheck implements HealthCheck {
        private final Obstacles obstacles;

        PaymentsCheck(Obstacles obstacles) {
            this.obstacles = obstacles;
        }

        @Override
        public HealthCheckResponse call() {
            List<String> codes =
                    obstacles.present().stream().map(Obstacle::code).toList();
            var response = HealthCheckResponse.named("payments").up();
            return (codes.isEmpty() ? response : response.withData("obstacles", String.join(", ", codes))).build();
        }
    }

    /** A new replica gets no sales before it has read the latest blocks. A long recovery must not hide it from its operator. */
    @Readiness
    @Singleton
    static class StartCheck implements HealthCheck {

        private static final long MAX_WAIT_MILLIS = 30_000;

        private final RecoveryPhase phase;
        private final Nodes nodes;
        private final Progress progress;
        private final long firstProbeMillis;

        StartCheck(RecoveryPhase phase, Nodes nodes, Progress progress) {
            this.phase = phase;
            this.nodes = nodes;
            this.progress = progress;
            this.firstProbeMillis = progress.nowMillis();
        }

        @Override
        public HealthCheckResponse call() {
            RecoveryPhase.State state = phase.state();
            boolean isReading = state.generation() == 0
                    && state.waits().contains(RecoveryWait.BLOCKS)
                    && !nodes.usable().isEmpty()
                    && progress.nowMillis() - firstProbeMillis < MAX_WAIT_MILLIS;
            return HealthCheckResponse.named("start").status(!isReading).build();
        }
    }
}
