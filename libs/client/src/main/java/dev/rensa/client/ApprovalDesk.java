package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.PaymentApproval;
import java.util.Objects;

/** Payments of coins and operations on assets that a policy holds for a second person. */
public final class ApprovalDesk {

    private final WalletCalls calls;

    ApprovalDesk(WalletCalls calls) {
        this.calls = calls;
    }

    /** The approvals that wait for a decision, or that are approved but could not be paid yet. Newest first. */
    public Page<PaymentApproval> waiting() {
        return calls.page(
                HttpCall.get("approvals").query("asset", "all"),
                JsonObject.EMPTY,
                "before",
                "approvals",
                PaymentApproval::new);
    }

    /** The approvals that were requested with this idempotency key, in any state. Newest first. */
    public Page<PaymentApproval> withKey(String idempotencyKey) {
        JsonObject query = JsonObject.EMPTY.with("idempotencyKey", Objects.requireNonNull(idempotencyKey));
        return calls.page(HttpCall.get("approvals"), query, "before", "approvals", PaymentApproval::new);
    }

    /** The present state of an approval. */
    public PaymentApproval get(String id) {
        return new PaymentApproval(calls.http.json(HttpCall.get("approvals", id)));
    }

    /** Approves somebody else's request, which then becomes a payment. It needs the role approver. */
    public PaymentApproval approve(String id) {
        return approve(id, "assets");
    }

    /**
     * The same for a request whose operation has a {@code hold()}. The wallet refuses {@link #approve} for it, because a
     * program that reads only recipients and quantities does not see what a hold or its price pays.
     */
    public PaymentApproval approveHold(String id) {
        return approve(id, "holds");
    }

    /** Refuses a request. It needs the role approver. */
    public PaymentApproval refuse(String id) {
        return decide(id, "refuse");
    }

    /** Withdraws one's own request. */
    public PaymentApproval withdraw(String id) {
        return decide(id, "withdraw");
    }

    private PaymentApproval approve(String id, String kind) {
        return new PaymentApproval(
                calls.http.json(HttpCall.of("POST", "approvals", id, "approve").query("kind", kind)));
    }

    private PaymentApproval decide(String id, String decision) {
        return new PaymentApproval(calls.http.json(HttpCall.of("POST", "approvals", id, decision)));
    }
}
