package dev.rensa.wallet.shop.api;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.api.waiting.Waits;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.lostkey.LostKeyRecoveries;
import dev.rensa.wallet.shop.lostkey.LostKeyRecovery;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Moves the lots of an account whose key is lost or stolen. */
@Path("/assets/{asset}/recoveries")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "cards")
@Watched
public class LostKeyResource {

    private final LostKeyRecoveries recoveries;
    private final AssetLookup lookup;
    private final Presenter presenter;
    private final Waits waits;
    private final Caller caller;

    LostKeyResource(LostKeyRecoveries recoveries, AssetLookup lookup, Presenter presenter, Waits waits, Caller caller) {
        this.recoveries = recoveries;
        this.lookup = lookup;
        this.presenter = presenter;
        this.waits = waits;
        this.caller = caller;
    }

    @POST
    @RolesAllowed("admin")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Freezes an account, and then moves all its lots in as many transactions as that takes")
    @APIResponseSchema(value = SaleViews.RecoveryView.class, responseCode = "202", responseDescription = "The recovery")
    @APIResponse(responseCode = "409", description = "issuer-elsewhere, recovery-open or no-assets")
    @APIResponse(responseCode = "422", description = "not-controllable, account-frozen or not-member")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createRecovery(
            @PathParam("asset") @NodeParameters.AssetName String asset,
            @NotNull TillBodies.NewRecovery body,
            @Context HttpServerRequest request) {
        AssetDefinition definition = lookup.definition(asset);
        LostKeyRecoveries.Progress started = recoveries.start(
                definition,
                RequestReader.address(body.holder(), "holder", presenter.prefix()),
                RequestReader.address(body.recipient(), "recipient", presenter.prefix()),
                caller.actor());
        return Response.accepted(view(definition, started, request)).build();
    }

    @GET
    @Path("{recoveryId}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns the progress of a recovery")
    @APIResponse(responseCode = "200", description = "The recovery")
    @APIResponse(responseCode = "404", description = "unknown-asset or unknown-recovery")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public SaleViews.RecoveryView getRecovery(
            @PathParam("asset") @NodeParameters.AssetName String asset,
            @PathParam("recoveryId") String recoveryId,
            @Context HttpServerRequest request) {
        AssetDefinition definition = lookup.definition(asset);
        LostKeyRecoveries.Progress found = recoveries
                .find(recoveryId)
                .filter(each -> each.recovery().asset().equals(definition.id()))
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.UNKNOWN_RECOVERY, "this asset has no recovery with this id"));
        return view(definition, found, request);
    }

    private SaleViews.RecoveryView view(
            AssetDefinition asset, LostKeyRecoveries.Progress first, HttpServerRequest request) {
        LostKeyRecoveries.Progress progress = waits.follow(
                request,
                first,
                LostKeyRecoveries.Progress::awaited,
                last -> recoveries.advance(last.recovery().id()));
        LostKeyRecovery recovery = progress.recovery();
        Transfer.Reason failure = recovery.failure();
        return new SaleViews.RecoveryView(
                recovery.id(),
                recovery.asset().toHex(),
                asset.symbol(),
                presenter.address(recovery.holder()),
                presenter.address(recovery.recipient()),
                progress.state(),
                SaleViews.Figure.of(asset, progress.moved()),
                progress.transfers().stream().map(each -> each.id().value()).toList(),
                failure == null ? null : failure.code(),
                failure == null ? null : failure.detail());
    }
}
