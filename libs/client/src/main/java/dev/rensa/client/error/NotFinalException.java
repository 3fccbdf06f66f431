package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import org.jspecify.annotations.Nullable;

/** A payment was accepted, but the wait for it ended first. It may still be paid: wait again, or cancel it. */
public final class NotFinalException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String payment;

    /**
     * Creates one.
     *
     * @param cause why the wallet could not be asked any more; null if the time ran out
     */
    public NotFinalException(Payment payment, @Nullable Throwable cause) {
        super(
                "payment " + payment.id() + " is not final yet, and may still be paid. Its last known state is "
                        + payment.json().text("state")
                        + payment.reason().map(reason -> ": " + reason).orElse(""),
                cause);
        this.payment = payment.json().toJson();
    }

    /** The payment as it was last seen. */
    public Payment payment() {
        return new Payment(JsonObject.parse(payment));
    }
}
