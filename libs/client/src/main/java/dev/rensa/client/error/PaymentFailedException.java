package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;

/** A payment was accepted and has ended unpaid. A new attempt needs a new idempotency key. */
public final class PaymentFailedException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String payment;

    /** Creates one for a payment that has ended. */
    public PaymentFailedException(Payment payment) {
        super(
                "payment " + payment.id() + " ended unpaid as " + payment.json().text("state")
                        + payment.reason().map(reason -> ": " + reason).orElse(""),
                null);
        this.payment = payment.json().toJson();
    }

    /** The payment with its state and reason. */
    public Payment payment() {
        return new Payment(JsonObject.parse(payment));
    }

    /** The cause as a constant, such as {@link RefusalReason#ACCOUNT_FROZEN}. */
    public RefusalReason reason() {
        return RefusalReason.of(payment().reasonCode().orElse(""));
    }
}
