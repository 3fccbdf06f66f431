package dev.rensa.wallet.api.admin;

import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.Faucet;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import io.quarkus.runtime.Startup;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The wallet at a glance. It is created at the start, because some of its parts then read the database. */
@Startup
@Path("/status")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "status")
public class StatusResource {

    private final Backups backups;
    private final RecoveryPhase phase;
    private final Nodes nodes;
    private final TransferWriter writer;
    private final Tracker tracker;
    private final Faucet faucet;
    private final Presenter presenter;
    private final Tracker.Settings settings;
    private final KeyRing ring;
    private final Caller caller;
    private final Clock clock;
    private final Progress progress;
    private final Obstacles obstacles;

    public StatusResource(
            Nodes nodes,
            TransferWriter writer,
            Tracker tracker,
            Faucet faucet,
            Presenter presenter,
            Tracker.Settings settings,
            KeyRing ring,
            Caller caller,
            Clock clock,
            RecoveryPhase phase,
            Backups backups,
            Progress progress,
            Obstacles obstacles) {
        this.obstacles = obstacles;
        this.progress = progress;
        this.backups = backups;
        this.phase = phase;
        this.nodes = nodes;
        this.writer = writer;
        this.tracker = tracker;
        this.faucet = faucet;
        this.presenter = presenter;
        this.settings = settings;
        this.ring = ring;
        this.caller = caller;
        this.clock = clock;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Returns the network, the health of the nodes, and the number of open transfers")
    @RecoveryNeeds({})
    public StatusViews.WalletStatusView getStatus() {
        Optional<StatusView.LedgerView> ledger = nodes.ledger();
        boolean isLimited = caller.scope().isLimited();
        List<Obstacle> present = obstacles.present();
        List<StalledTaskView> stalled = progress.stalled();
        StatusViews.ReconciliationView reconciliation = StatusViews.ReconciliationView.of(
                tracker.reconciliation(), tracker.problem().orElse(null));
        return new StatusViews.WalletStatusView(
                present.stream().noneMatch(Obstacle::refusesTransfers),
                nodes.network().map(StatusResource::view).orElse(null),
                nodes.health().stream().map(StatusResource::view).toList(),
                isLimited ? 0 : writer.openCount(),
                presenter.followedHeight(),
                nodes.network()
                        .map(network -> network.confirmations(settings.confirmations()))
                        .orElse(settings.confirmations()),
                ifAvailable(faucet::wallet)
                        .filter(_ -> !isLimited)
                        .map(wallet ->
                                presenter.address(wallet.accounts().getFirst().key()))
                        .orElse(null),
                ring.isOpen() ? "loopback" : "keys",
                caller.actor(),
                Stream.of(Role.values()).filter(caller::has).map(Role::code).toList(),
                clock.millis(),
                isLimited
                        ? new StatusViews.ReconciliationView(
                                0, reconciliation.missingBlocks(), null, reconciliation.problem(), null)
                        : reconciliation,
                ledger.map(StatusView.LedgerView::rules).orElse(null),
                ledger.map(StatusView.LedgerView::timeMillis).orElse(null),
                NodeHealth.standstillOf(nodes.health()).orElse(null),
                isLimited ? true : null,
                StatusViews.RecoveryPhaseView.of(phase.state(), phase.mempools()),
                ifAvailable(backups::lastRestore)
                        .filter(_ -> !isLimited)
                        .map(StatusViews.LostPeriodView::of)
                        .orElse(null),
                isLimited || stalled.isEmpty() ? null : stalled,
                present.isEmpty()
                        ? null
                        : present.stream().map(StatusViews.ObstacleView::of).toList());
    }

    /** The status explains an outage of the database and a locked vault, so it must answer without them. */
    private <T> Optional<T> ifAvailable(Supplier<Optional<T>> read) {
        try {
            return obstacles.has(Obstacle.DATABASE)
                            || progress.commonWait().isPresent()
                            || writer.progress().stall().isPresent()
                    ? Optional.empty()
                    : read.get();
        } catch (DatabaseException | VaultLockedException e) {
            return Optional.empty();
        }
    }

    private static StatusViews.NodeHealthView view(NodeHealth health) {
        StatusView status = health.status();
        return new StatusViews.NodeHealthView(
                health.url(),
                health.usable(),
                health.state().code(),
                health.reason(),
                status == null ? null : status.name(),
                status == null ? null : status.height(),
                status == null ? null : status.tip(),
                status == null ? null : status.work(),
                status == null ? null : status.mining().miner(),
                status == null ? null : health.seenAtMillis(),
                health.standstill().orElse(null));
    }

    private static StatusViews.NetworkView view(Network network) {
        return new StatusViews.NetworkView(
                network.name(),
                network.hash().toHex(),
                network.addressPrefix(),
                network.coinSymbol(),
                network.development(),
                network.minimumFee().mon());
    }
}
