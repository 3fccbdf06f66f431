package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.PaymentApproval;

/** The wallet's policy holds a payment until a second person approves it. Do not request it with another key. */
public final class ApprovalPendingException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String approval;

    /** Creates one for the wallet's answer. */
    public ApprovalPendingException(PaymentApproval approval) {
        super("the payment needs a second person: approval " + approval.id() + " is " + approval.state(), null);
        this.approval = approval.json().toJson();
    }

    /** The approval. It names the payment once somebody has approved it. */
    public PaymentApproval approval() {
        return new PaymentApproval(JsonObject.parse(approval));
    }
}
