package dev.rensa.wallet.app;

import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.RecoveryPhase;
import dev.rensa.wallet.transfer.RecoveryWait;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

/** Liveness requires threads that make progress. Readiness requires a writable database and a node. */
final class WalletHealth {

    /** Longer than the longest wait for a database connection and a node's answers together. */
    private static final long MAX_SILENCE_MILLIS = 120_000;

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
            long writerSilence = writer.progress().silentMillis();
            long roundsSilence = tracker.progress().silentMillis();
            return HealthCheckResponse.named("progress")
                    .status(Math.max(writerSilence, roundsSilence) < MAX_SILENCE_MILLIS)
                    .withData("deskSilentMillis", writerSilence)
                    .withData("roundsSilentMillis", roundsSilence)
                    .build();
        }
    }

    /** Whether a transfer that is accepted now could be stored. */
    @Readiness
    @Singleton
    static class StorageCheck implements HealthCheck {
        private final Storage storage;

        StorageCheck(Storage storage) {
            this.storage = storage;
        }

        @Override
        public HealthCheckResponse call() {
            Optional<String> trouble = storage.trouble();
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

        NodesCheck(Nodes nodes) {
            this.nodes = nodes;
        }

        @Override
        public HealthCheckResponse call() {
            int usable = nodes.usable().size();
            // The operator must reach a wallet that refuses the nodes' ledger, to read why and to decide.
            boolean isUp = usable > 0 || nodes.otherLedger().isPresent() || nodes.refusesGenesis();
            var response = HealthCheckResponse.named("nodes").status(isUp).withData("usable", usable);
            String reasons = nodes.reasons();
            return (reasons.isEmpty() ? response : response.withData("reasons", reasons)).build();
        }
    }

    /** A new replica gets no sales before it has read the latest blocks. A long recovery must not hide it from its operator. */
    @Readiness
    @Singleton
    static class StartCheck implements HealthCheck {

        private static final long MAX_WAIT_MILLIS = 30_000;

        private final RecoveryPhase phase;
        private final Nodes nodes;
        private final Clock clock;

        StartCheck(RecoveryPhase phase, Nodes nodes, Clock clock) {
            this.phase = phase;
            this.nodes = nodes;
            this.clock = clock;
        }

        @Override
        public HealthCheckResponse call() {
            RecoveryPhase.State state = phase.state();
            boolean isReading = state.load() == 0
                    && state.waits().contains(RecoveryWait.BLOCKS)
                    && !nodes.usable().isEmpty()
                    && clock.millis() - state.sinceMillis() < MAX_WAIT_MILLIS;
            return HealthCheckResponse.named("start").status(!isReading).build();
        }
    }
}
