package dev.rensa.wallet.shop.api;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.card.CardStore;
import dev.rensa.wallet.shop.customer.BusinessWallets;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lets enrollers serve a customer whom none of them has created. */
@Path("/wallets/{id}/enrollers")
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "cards")
public class EnrollerResource {

    private final CardStore cards;
    private final WalletLookup lookup;
    private final BusinessWallets businesses;
    private final AuditLog audit;
    private final Caller caller;

    EnrollerResource(CardStore cards, WalletLookup lookup, BusinessWallets businesses, AuditLog audit, Caller caller) {
        this.cards = cards;
        this.lookup = lookup;
        this.businesses = businesses;
        this.audit = audit;
        this.caller = caller;
    }

    @POST
    @Operation(summary = "Permits enrollers to create and revoke the cards of a wallet. A card spends its assets")
    @APIResponse(responseCode = "204", description = "Enrollers are permitted")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "not-a-customer")
    @RecoveryNeeds({})
    public Response permitEnrollers(@PathParam("id") String id) {
        Wallet wallet = lookup.wallet(id);
        if (businesses.contains(wallet)) {
            throw new ProblemException(
                    WalletProblem.NOT_A_CUSTOMER,
                    "enrollers may not serve the wallet " + wallet.label() + ", because it is a shop's or an issuer's");
        }
        return set(id, "enrollers-permitted", true);
    }

    @DELETE
    @Operation(summary = "Withdraws the permission for enrollers. A wallet that one has created stays open to them")
    @APIResponse(responseCode = "204", description = "The permission is withdrawn")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @RecoveryNeeds({})
    public Response excludeEnrollers(@PathParam("id") String id) {
        return set(id, "enrollers-excluded", false);
    }

    private Response set(String id, String action, boolean isOpen) {
        WalletId wallet = lookup.wallet(id).id();
        audit.apply(caller.actor(), action, "wallet " + wallet, () -> cards.setOpenToEnrollers(wallet, isOpen));
        return Response.noContent().build();
    }
}
