package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.PaymentApproval;

/** Payments of coins and operations on assets that a policy holds for a second person. */
public final class ApprovalDesk {

    private final WalletCalls calls;

    ApprovalDesk(WalletCalls calls) {
        this.calls = calls;
    }

    /** The approvals that wait for a decision, newest first. */
    public Page<PaymentApproval> waiting() {
        return list(JsonObject.EMPTY.with("state", "awaiting-approval"));
    }

    /** All approvals, newest first. */
    public Page<PaymentApproval> list() {
        return list(JsonObject.EMPTY);
    }

    /** The present state of an approval. */
    public PaymentApproval get(String id) {
        return new PaymentApproval(calls.http.json(HttpCall.get("approvals", id)));
    }

    /** Approves somebody else's request, which then becomes a payment. It needs the role approver. */
    public PaymentApproval approve(String id) {
        return new PaymentApproval(
                calls.http.json(HttpCall.of("POST", "approvals", id, "approve").query("kind", "assets")));
    }

    /** Refuses a request. It needs the role approver. */
    public PaymentApproval refuse(String id) {
        return decide(id, "refuse");
    }

    /** Withdraws one's own request. */
    public PaymentApproval withdraw(String id) {
        return decide(id, "withdraw");
    }

    private Page<PaymentApproval> list(JsonObject query) {
        return calls.page(
                HttpCall.get("approvals").query("asset", "all"), query, "before", "approvals", PaymentApproval::new);
    }

    private PaymentApproval decide(String id, String decision) {
        return new PaymentApproval(calls.http.json(HttpCall.of("POST", "approvals", id, decision)));
    }
}
