package dev.rensa.wallet.api;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.view.Presenter;
import dev.rensa.wallet.api.view.Views;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.Faucet;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The wallet at a glance. */
@Path("/status")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "status")
public class StatusResource {

    private final Nodes nodes;
    private final TransferWriter writer;
    private final Tracker tracker;
    private final Faucet faucet;
    private final Presenter presenter;
    private final Tracker.Settings settings;
    private final KeyRing ring;
    private final Caller caller;
    private final Clock clock;

    public StatusResource(
            Nodes nodes,
            TransferWriter writer,
            Tracker tracker,
            Faucet faucet,
            Presenter presenter,
            Tracker.Settings settings,
            KeyRing ring,
            Caller caller,
            Clock clock) {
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
    public Views.WalletStatusView getStatus() {
        Optional<StatusView.LedgerView> ledger = nodes.ledger();
        boolean isLimited = caller.scope().isLimited();
        Views.ReconciliationView reconciliation = Views.ReconciliationView.of(tracker.reconciliation());
        return new Views.WalletStatusView(
                nodes.network().isPresent() && !nodes.usable().isEmpty(),
                nodes.network().map(presenter::network).orElse(null),
                nodes.health().stream().map(presenter::node).toList(),
                isLimited ? 0 : writer.openCount(),
                presenter.followedHeight(),
                nodes.network()
                        .map(network -> network.confirmations(settings.confirmations()))
                        .orElse(settings.confirmations()),
                faucet.wallet()
                        .filter(_ -> !isLimited)
                        .map(wallet ->
                                presenter.address(wallet.accounts().getFirst().key()))
                        .orElse(null),
                ring.isOpen() ? "loopback" : "keys",
                caller.actor(),
                clock.millis(),
                isLimited ? new Views.ReconciliationView(0, reconciliation.missingBlocks(), null) : reconciliation,
                ledger.map(StatusView.LedgerView::rules).orElse(null),
                ledger.map(StatusView.LedgerView::timeMillis).orElse(null),
                isLimited ? true : null);
    }
}
