package dev.rensa.wallet.api.admin;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;

import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerAdoption;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lets an operator give up the wallet's ledger. */
@Path("/ledger")
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "backup")
public class LedgerResource {

    private final LedgerAdoption adoption;
    private final AuditLog audit;
    private final Caller caller;

    LedgerResource(LedgerAdoption adoption, AuditLog audit, Caller caller) {
        this.adoption = adoption;
        this.audit = audit;
        this.caller = caller;
    }

    @POST
    @Path("adopt")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "Follows the nodes' ledger, although it lacks the wallet's final payments")
    @APIResponse(responseCode = "200", description = "Whether the wallet has changed its ledger")
    @APIResponse(responseCode = "503", description = "no-node: a node does not answer; busy: another replica runs")
    @RecoveryNeeds(COMPLETE_HISTORY)
    public AdminViews.AdoptionView adoptLedger(@NotNull @Valid AdminBodies.NewLedger body) {
        boolean adopted = adoption.adopt(
                body.payAgain(), () -> audit.add(caller.actor(), "ledger-adopted", "payAgain: " + body.payAgain()));
        return new AdminViews.AdoptionView(adopted);
    }
}
