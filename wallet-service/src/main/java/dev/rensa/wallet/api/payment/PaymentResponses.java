package dev.rensa.wallet.api.payment;

import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.Acceptance;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The responses to requests that may become a transfer. */
@Singleton
final class PaymentResponses {

    /** Header that marks a replayed response. */
    static final String REPLAYED = "Idempotency-Replayed";

    private final TransferPresenter transfers;
    private final ApprovalPresenter approvals;

    PaymentResponses(TransferPresenter transfers, ApprovalPresenter approvals) {
        this.transfers = transfers;
        this.approvals = approvals;
    }

    /** The response to a request that a policy may hold for approval. */
    Response of(TransferSubmitter.Result result) {
        return switch (result) {
            case TransferSubmitter.Result.Accepted(Acceptance acceptance) -> of(acceptance);
            case TransferSubmitter.Result.NeedsApproval(Approval approval) ->
                Response.accepted(approvals.view(approval))
                        .header("Location", "/approvals/" + approval.id())
                        .build();
        };
    }

    /** Sets the media type explicitly, to avoid content negotiation on every request. */
    private Response of(Acceptance acceptance) {
        return Response.accepted(transfers.accepted(acceptance.transfer()))
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header("Location", "/transfers/" + acceptance.transfer().id())
                .header(REPLAYED, acceptance.replayed())
                .build();
    }
}
