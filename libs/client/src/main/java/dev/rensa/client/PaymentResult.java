package dev.rensa.client;

import dev.rensa.client.error.RensaException;
import dev.rensa.client.view.Payment;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What has become of one order of a batch. */
public final class PaymentResult {

    private final PaymentOrder order;
    private final @Nullable Payment payment;
    private final @Nullable RensaException failure;

    private PaymentResult(PaymentOrder order, @Nullable Payment payment, @Nullable RensaException failure) {
        this.order = order;
        this.payment = payment;
        this.failure = failure;
    }

    static PaymentResult of(PaymentOrder order, Supplier<Payment> outcome) {
        try {
            return new PaymentResult(order, outcome.get(), null);
        } catch (RensaException e) {
            return new PaymentResult(order, null, e);
        }
    }

    /** The order, which can be sent again alone or in another batch. */
    public PaymentOrder order() {
        return order;
    }

    /** Returns or throws what sending the order alone would, except that a busy wallet is not asked again. */
    public Payment payment() {
        if (failure != null) {
            throw failure;
        }
        return Objects.requireNonNull(payment);
    }

    /** What {@link #payment()} throws, if it does. */
    public Optional<RensaException> failure() {
        return Optional.ofNullable(failure);
    }
}
