package dev.rensa.wallet.api;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.policy.PolicyRefusalException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists and decides transfers that need a second person's approval. */
@Path("/approvals")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "policies")
public class ApprovalResource {

    private static final int MAX_PAGE = 1000;
    private static final int DEFAULT_PAGE = 100;
    static final Set<String> STATES = Set.of(Approval.WAITING, Approval.APPROVED, Approval.REFUSED);

    private final ApprovalStore approvals;
    private final ApprovalRequests requests;
    private final TransferService service;
    private final AuditLog audit;
    private final Caller caller;
    private final Clock clock;

    public ApprovalResource(
            ApprovalStore approvals,
            ApprovalRequests requests,
            TransferService service,
            AuditLog audit,
            Caller caller,
            Clock clock) {
        this.approvals = approvals;
        this.requests = requests;
        this.service = service;
        this.audit = audit;
        this.caller = caller;
        this.clock = clock;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists approvals, newest first. Without `state`, lists those that are waiting, or "
                    + "approved but not yet sent")
    public PolicyViews.ApprovalList list(
            @QueryParam("state") @Nullable String state,
            @QueryParam("before") @Nullable String before,
            @QueryParam("limit") @Nullable String limit) {
        if (state != null && !STATES.contains(state)) {
            throw ProblemException.malformed("the parameter `state` must be `" + Approval.WAITING + "`, `" + Approval.APPROVED
                    + "` or `" + Approval.REFUSED + "`");
        }
        int size = RequestReader.parameter(limit, "limit", DEFAULT_PAGE, 1, MAX_PAGE);
        List<Approval> page = state == null
                ? approvals.listOpen(clock.millis() - Approval.MAX_AGE.toMillis(), before, size)
                : approvals.list(state, before, size);
        return new PolicyViews.ApprovalList(
                page.stream().map(this::view).toList(),
                page.size() < size ? null : page.getLast().id());
    }

    @GET
    @Compressed
    @Path("{approvalId}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns an approval")
    @APIResponse(responseCode = "200", description = "The approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    public PolicyViews.ApprovalView get(@PathParam("approvalId") String approvalId) {
        return view(find(approvalId));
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
    @APIResponse(responseCode = "422", description = "insufficient-funds, " + PolicyRefusalException.LIMIT_CODES)
    @APIResponse(responseCode = "423", description = "locked")
    public PolicyViews.ApprovalView approve(
            @PathParam("approvalId") String approvalId,
            @Parameter(
                            description =
                                    "Confirms that the original wallet did not pay this request, which was restored from a "
                                            + "backup",
                            schema = @Schema(type = SchemaType.BOOLEAN, defaultValue = "false"))
                    @QueryParam("unpaid")
                    @Nullable
                    String unpaid) {
        boolean isUnpaid = RequestReader.flag(unpaid, "unpaid");
        Approval asked = find(approvalId);
        String actor = caller.actor();
        if (actor.equals(asked.requestedBy())) {
            throw new ProblemException(
                    WalletProblem.SAME_PERSON, "you cannot approve your own transfer: another person must approve it");
        }
        if (asked.transferId() != null) {
            return view(asked);
        }
        service.requirePresent("this approval", BlockHash.fromHex(asked.network()));
        if (clock.millis() - asked.createdAtMillis() > Approval.MAX_AGE.toMillis()) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_EXPIRED,
                    "this request is more than " + Approval.MAX_AGE.toDays() + " days old: request the transfer again");
        }
        if (asked.restored() && !isUnpaid) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_RESTORED,
                    "this request comes from a backup, and the original wallet may have paid it since: "
                            + "check the account's transactions, then approve it with ?unpaid=true or refuse it");
        }
        audit.order(
                actor,
                "transfer-approved",
                "approval " + asked.id() + ", requested by " + asked.requestedBy()
                        + (asked.restored() ? ", confirmed as not paid by the original wallet" : ""),
                () -> approvals.approve(asked.id(), actor, clock.millis()));
        Approval approval = find(approvalId);
        if (!approval.state().equals(Approval.APPROVED)) {
            throw decided(approval);
        }
        Acceptance acceptance = service.approved(service.wallet(approval.wallet()), approval);
        if (acceptance.replayed()) {
            approvals.became(approval.id(), acceptance.transfer().id().value());
        }
        return view(find(approvalId));
    }

    @POST
    @Path("{approvalId}/refuse")
    @RolesAllowed("approver")
    @Operation(summary = "Permanently refuses a transfer that is waiting, or approved but not yet sent")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    public PolicyViews.ApprovalView refuse(@PathParam("approvalId") String approvalId) {
        return refuse(find(approvalId), "transfer-refused");
    }

    @POST
    @Path("{approvalId}/withdraw")
    @RolesAllowed("spender")
    @Operation(summary = "Withdraws the caller's own request before it becomes a transfer")
    @APIResponse(responseCode = "200", description = "The refused approval")
    @APIResponse(responseCode = "403", description = "other-person")
    @APIResponse(responseCode = "404", description = "unknown-approval")
    @APIResponse(responseCode = "409", description = "decided")
    public PolicyViews.ApprovalView withdraw(@PathParam("approvalId") String approvalId) {
        Approval asked = find(approvalId);
        if (!caller.actor().equals(asked.requestedBy())) {
            throw new ProblemException(
                    WalletProblem.OTHER_PERSON, "only the requester can withdraw a transfer; an approver can refuse it");
        }
        return refuse(asked, "transfer-withdrawn");
    }

    private PolicyViews.ApprovalView refuse(Approval asked, String action) {
        String actor = caller.actor();
        boolean refused = audit.order(
                actor,
                action,
                "approval " + asked.id() + ", requested by " + asked.requestedBy(),
                () -> approvals.refuse(asked.id(), actor, clock.millis()));
        Approval now = find(asked.id());
        if (!refused) {
            throw decided(now);
        }
        return view(now);
    }

    private static ProblemException decided(Approval approval) {
        return new ProblemException(
                WalletProblem.DECIDED, "this transfer was already " + approval.state() + " by " + approval.decidedBy());
    }

    private Approval find(String id) {
        return approvals
                .find(id)
                .orElseThrow(
                        () -> new ProblemException(WalletProblem.UNKNOWN_APPROVAL, "no approval has this id: see GET /approvals"));
    }

    private PolicyViews.ApprovalView view(Approval approval) {
        return view(approval, requests);
    }

    static PolicyViews.ApprovalView view(Approval approval, ApprovalRequests requests) {
        return new PolicyViews.ApprovalView(
                approval.id(),
                approval.network(),
                approval.wallet(),
                approval.state(),
                requests.read(approval),
                approval.requestedBy(),
                approval.createdAtMillis(),
                approval.decidedBy(),
                approval.decidedAtMillis(),
                approval.transferId(),
                approval.restored());
    }
}
