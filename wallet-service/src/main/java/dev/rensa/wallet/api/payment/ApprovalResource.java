package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.BookInputs;
import dev.rensa.wallet.api.common.WalletInputs.IdCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.listing.BoundedPage;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists and decides transfers that need a second person's approval. */
@Path("/approvals")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "policies")
@Watched
public class ApprovalResource {

    private final Approvals approvals;
    private final WalletLookup lookup;
    private final CoinReader coinReader;
    private final AssetLookup assets;
    private final AssetRequestReader assetReader;
    private final ApprovalPresenter presenter;
    private final ApprovalBodies bodies;
    private final Caller caller;

    ApprovalResource(
            Approvals approvals,
            WalletLookup lookup,
            CoinReader coinReader,
            AssetLookup assets,
            AssetRequestReader assetReader,
            ApprovalPresenter presenter,
            ApprovalBodies bodies,
            Caller caller) {
        this.approvals = approvals;
        this.lookup = lookup;
        this.coinReader = coinReader;
        this.assets = assets;
        this.assetReader = assetReader;
        this.presenter = presenter;
        this.bodies = bodies;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists approvals, newest first. Without `state`, lists those that are waiting, or "
                    + "approved but not yet sent",
            description = "With `idempotencyKey`, the default is all states and all assets.")
    @RecoveryNeeds({})
    public PaymentViews.ApprovalList listApprovals(
            @QueryParam("state")
                    @Pattern(
                            regexp = Approval.APPROVED + "|" + Approval.WAITING + "|" + Approval.REFUSED + "|"
                                    + Approvals.EXPIRED)
                    @Schema(
                            description =
                                    "Filter by state. `expired` selects those that were still open after 7 days, which keep their last `state`")
                    @Nullable
                    String state,
            @QueryParam("asset") @AssetLookup.ListedAssets @Nullable String asset,
            @QueryParam("before") @IdCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit,
            @QueryParam("idempotencyKey") @BookInputs.ByRequestKey @Nullable String idempotencyKey) {
        if (idempotencyKey != null && Approvals.EXPIRED.equals(state)) {
            throw ProblemException.malformed("`state=expired` cannot be combined with `idempotencyKey`");
        }
        List<String> wallets = caller.scope().sorted();
        AssetChoice choice = idempotencyKey != null && asset == null ? AssetChoice.EVERYTHING : assets.choice(asset);
        BoundedPage<Approval> page = BoundedPage.read(
                limit,
                approval -> approval.operations() == null
                        ? 0
                        : approval.operations().list().requested().size(),
                (previous, wanted) -> {
                    String below = previous == null ? before : previous.id();
                    return idempotencyKey == null
                            ? approvals.list(state, wallets, choice, below, wanted)
                            : approvals.withKey(idempotencyKey, state, wallets, choice, below, wanted);
                });
        return new PaymentViews.ApprovalList(
                page.entries().stream().map(presenter::view).toList(),
                page.last().map(Approval::id).orElse(null));
    }

    @GET
    @Compressed
    @Path("{approvalId}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns an approval")
    @APIResponse(responseCode = "200", description = "The approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @RecoveryNeeds({})
    public PaymentViews.ApprovalView getApproval(@PathParam("approvalId") String approvalId) {
        return presenter.view(approvals.get(approvalId));
    }

    @POST
    @Path("{approvalId}/approve")
    @RolesAllowed("approver")
    @Operation(
            summary = "Approves another person's transfer. If the transfer cannot be accepted now, it stays "
                    + "approved; repeat this call to retry")
    @APIResponse(responseCode = "200", description = "The approval, with the new transfer in `transferId`")
    @APIResponse(responseCode = "403", description = "same-person")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(
            responseCode = "409",
            description = "decided, approval-expired, other-network, approval-restored or approval-of-assets")
    @APIResponse(
            responseCode = "422",
            description =
                    "insufficient-funds, expired, last-day-passed, asset-not-allowed, " + WalletProblem.LIMIT_CODES)
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public PaymentViews.ApprovalView approveTransfer(
            @PathParam("approvalId") String approvalId,
            @QueryParam("unpaid")
                    @DefaultValue("false")
                    @Schema(
                            description = "Confirms that the original wallet did not pay this request, which was "
                                    + "restored from a backup")
                    boolean unpaid,
            @QueryParam("kind")
                    @Pattern(regexp = "(assets|holds)")
                    @Schema(
                            description =
                                    "Confirms that the caller has seen the `operations`. Assets need `assets`, and a hold or a price needs `holds`")
                    @Nullable
                    String kind) {

        Approvals.Expected expected =
                kind == null ? Approvals.Expected.COINS : Approvals.Expected.valueOf(kind.toUpperCase(Locale.ROOT));
        return presenter.view(approvals.approve(approvalId, caller.actor(), unpaid, expected, this::prepare));
    }

    private PreparedTransfer prepare(Approval approval) {
        Wallet wallet = lookup.wallet(approval.wallet());
        PaymentBodies.NewTransfer stored = bodies.read(approval);
        return approval.operations() == null
                ? coinReader.approved(wallet, approval, stored)
                : assetReader.approved(wallet, approval, stored);
    }

    @POST
    @Path("{approvalId}/refuse")
    @RolesAllowed("approver")
    @Operation(summary = "Permanently refuses a transfer that is waiting, or approved but not yet sent")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    @RecoveryNeeds({})
    public PaymentViews.ApprovalView refuseTransfer(@PathParam("approvalId") String approvalId) {
        return presenter.view(approvals.refuse(approvalId, caller.actor()));
    }

    @POST
    @Path("{approvalId}/withdraw")
    @RolesAllowed("spender")
    @Operation(summary = "Withdraws the caller's own request before it becomes a transfer")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "403", description = "other-person")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    @RecoveryNeeds({})
    public PaymentViews.ApprovalView withdrawTransfer(@PathParam("approvalId") String approvalId) {
        return presenter.view(approvals.withdraw(approvalId, caller.actor()));
    }
}
