package dev.rensa.wallet.api;

import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.request.PaymentReader;
import dev.rensa.wallet.api.request.WalletInputs.PageCursor;
import dev.rensa.wallet.api.request.WalletInputs.PageLimit;
import dev.rensa.wallet.api.request.WalletLookup;
import dev.rensa.wallet.api.view.PolicyViews;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.problem.WalletProblem;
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
public class ApprovalResource {

    private final Approvals approvals;
    private final WalletLookup lookup;
    private final PaymentReader reader;
    private final Caller caller;

    ApprovalResource(Approvals approvals, WalletLookup lookup, PaymentReader reader, Caller caller) {
        this.approvals = approvals;
        this.lookup = lookup;
        this.reader = reader;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists approvals, newest first. Without `state`, lists those that are waiting, or "
                    + "approved but not yet sent")
    public PolicyViews.ApprovalList listApprovals(
            @QueryParam("state")
                    @Pattern(regexp = Approval.APPROVED + "|" + Approval.WAITING + "|" + Approval.REFUSED)
                    @Schema(description = "Filter by state")
                    @Nullable
                    String state,
            @QueryParam("before") @PageCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {

        List<Approval> page = approvals.list(state, caller.scope().sorted(), before, limit);
        return new PolicyViews.ApprovalList(
                page.stream().map(this::view).toList(),
                page.size() < limit ? null : page.getLast().id());
    }

    @GET
    @Compressed
    @Path("{approvalId}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns an approval")
    @APIResponse(responseCode = "200", description = "The approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    public PolicyViews.ApprovalView getApproval(@PathParam("approvalId") String approvalId) {
        return view(approvals.get(approvalId));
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
    @APIResponse(responseCode = "409", description = "decided, approval-expired, other-network or approval-restored")
    @APIResponse(responseCode = "422", description = "insufficient-funds, " + WalletProblem.LIMIT_CODES)
    @APIResponse(responseCode = "423", description = "locked")
    public PolicyViews.ApprovalView approveTransfer(
            @PathParam("approvalId") String approvalId,
            @QueryParam("unpaid")
                    @DefaultValue("false")
                    @Schema(
                            description = "Confirms that the original wallet did not pay this request, which was "
                                    + "restored from a backup")
                    boolean unpaid) {

        return view(approvals.approve(
                approvalId,
                caller.actor(),
                unpaid,
                approval -> reader.transfer(lookup.wallet(approval.wallet()), approval)));
    }

    @POST
    @Path("{approvalId}/refuse")
    @RolesAllowed("approver")
    @Operation(summary = "Permanently refuses a transfer that is waiting, or approved but not yet sent")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    public PolicyViews.ApprovalView refuseTransfer(@PathParam("approvalId") String approvalId) {
        return view(approvals.refuse(approvalId, caller.actor()));
    }

    @POST
    @Path("{approvalId}/withdraw")
    @RolesAllowed("spender")
    @Operation(summary = "Withdraws the caller's own request before it becomes a transfer")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "403", description = "other-person")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    public PolicyViews.ApprovalView withdrawTransfer(@PathParam("approvalId") String approvalId) {
        return view(approvals.withdraw(approvalId, caller.actor()));
    }

    private PolicyViews.ApprovalView view(Approval approval) {
        return view(approval, reader);
    }

    static PolicyViews.ApprovalView view(Approval approval, PaymentReader reader) {
        return new PolicyViews.ApprovalView(
                approval.id(),
                approval.network(),
                approval.wallet(),
                approval.state(),
                reader.body(approval),
                approval.requestedBy(),
                approval.createdAtMillis(),
                approval.decidedBy(),
                approval.decidedAtMillis(),
                approval.transferId(),
                approval.restored());
    }
}
