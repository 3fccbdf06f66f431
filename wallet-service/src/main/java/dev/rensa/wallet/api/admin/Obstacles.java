package dev.rensa.wallet.api.admin;

import dev.rensa.service.database.PrimaryWatch;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers "can this wallet pay?" for the status, the readiness probe and the metrics. The command line and the alerts read
 * those. It asks neither the database nor a node, so it also answers during their outages. Thread-safe.
 */
@Singleton
public final class Obstacles {

    private final Task databaseCheck;
    private final TransferWriter writer;
    private final Tracker tracker;
    private final Nodes nodes;
    private final Vault vault;
    private final RestoreReview review;

    Obstacles(
            Progress progress, TransferWriter writer, Tracker tracker, Nodes nodes, Vault vault, RestoreReview review) {
        this.review = review;
        this.databaseCheck = progress.task(PrimaryWatch.TASK);
        this.writer = writer;
        this.tracker = tracker;
        this.nodes = nodes;
        this.vault = vault;
    }

    /** Empty if the wallet can pay. */
    public List<Obstacle> present() {
        return Stream.of(Obstacle.values()).filter(this::has).toList();
    }

    public boolean has(Obstacle obstacle) {
        return switch (obstacle) {
            case DATABASE -> databaseTrouble().isPresent();
            case NO_NODE -> nodes.network().isEmpty() || nodes.usable().isEmpty();
            case VAULT_LOCKED -> vault.isLocked();
            case TOO_MANY_OPEN_TRANSFERS -> writer.isFull();
            case RESTORE_UNCONFIRMED -> review.isOpen();
            case CANNOT_WRITE ->
                reports(TrackingProblem.CANNOT_WRITE) && databaseTrouble().isEmpty();
            case RECOVERY_STUCK -> reports(TrackingProblem.RECOVERY_STUCK);
            case STANDSTILL -> NodeHealth.standstillOf(nodes.health()).isPresent();
        };
    }

    /** Why no transfer could be stored now, if none could. */
    public Optional<Wait> databaseTrouble() {
        // Without a usable node, the writer does not try to get a lost lease back.
        return databaseCheck
                .failure()
                .or(databaseCheck::stall)
                .or(() ->
                        writer.progress().blockage().filter(_ -> !nodes.usable().isEmpty()));
    }

    private boolean reports(TrackingProblem problem) {
        return tracker.problem().equals(Optional.of(problem));
    }
}
