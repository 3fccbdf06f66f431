package dev.rensa.client;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.client.view.Received;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The payments of all wallets. */
public final class PaymentJournal {

    private final WalletCalls calls;

    PaymentJournal(WalletCalls calls) {
        this.calls = calls;
    }

    /**
     * Sends up to 1,000 orders of {@code pay(…)} in one request. They can be of any wallets, and are independent of each
     * other. If the whole request fails, this throws what {@link PaymentOrder#send()} does: send all orders again.
     *
     * @return a result for each order, in their order
     */
    @CheckReturnValue
    public List<PaymentResult> sendAll(List<PaymentOrder> orders) {
        return PaymentBatch.send(calls, List.copyOf(orders), Duration.ZERO);
    }

    /** The same, but each result has a final payment or a failure. All orders share the client's wait time. */
    @CheckReturnValue
    public List<PaymentResult> sendAllAndWait(List<PaymentOrder> orders) {
        RetryPauses time = new RetryPauses(calls.waitTime);
        return PaymentBatch.send(calls, List.copyOf(orders), WalletCalls.hold(calls.waitTime)).stream()
                .map(sent -> PaymentResult.of(sent.order(), () -> calls.awaitFinal(sent.payment(), time)))
                .toList();
    }

    /** The present state of a sent payment. */
    public Payment get(String id) {
        return new Payment(calls.http.json(HttpCall.get("transfers", id)));
    }

    /** What the wallets have sent, newest first. */
    public Page<Payment> sent(Where where) {
        return calls.sent(HttpCall.get("transfers"), where);
    }

    /** What the wallets have received, newest first. */
    public Page<Received> received(Where where) {
        return calls.received(HttpCall.get("received"), where);
    }

    /**
     * Returns the payment when it is final.
     *
     * @throws PaymentFailedException if it has ended unpaid
     * @throws NotFinalException if it is still open after this time
     */
    public Payment awaitFinal(Payment payment, Duration limit) {
        return calls.awaitFinal(payment, new RetryPauses(limit));
    }

    /**
     * Returns the payout when every line is final.
     *
     * @param progress is called about once a second
     * @throws PayoutIncompleteException if a line has ended unpaid, or is still open after this time
     */
    public PayoutSummary awaitFinal(PayoutSummary payout, Duration limit, Consumer<PayoutSummary> progress) {
        return calls.awaitFinal(payout, new RetryPauses(limit), progress);
    }

    /** Tries to cancel an open payment. A block may still take it first, so wait for its end. */
    public Payment cancel(Payment payment) {
        return new Payment(calls.http.json(change(payment, "cancel")));
    }

    /** Offers a fee that is at least a tenth higher. The payment is paid once, with either fee. */
    public Payment raiseFee(Payment payment, Coins fee) {
        return new Payment(calls.http.json(change(payment, "fee").body(JsonObject.EMPTY.with("fee", fee.mon()))));
    }

    /** The receipt of a final payment on a quorum network, as JSON. {@code ReceiptVerifier} checks it offline. */
    public String receipt(String id) {
        return new String(calls.http.bytes(HttpCall.get("transfers", id, "receipt")), StandardCharsets.UTF_8);
    }

    /** The same for the id of a received payment, such as a sale at your shop. */
    public String receiptOfReceived(String id) {
        return new String(calls.http.bytes(HttpCall.get("received", id, "receipt")), StandardCharsets.UTF_8);
    }

    private static HttpCall change(Payment payment, String how) {
        return HttpCall.of("POST", "wallets", payment.walletId(), "transfers", payment.id(), how);
    }
}
