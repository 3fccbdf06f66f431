package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The idempotency key or the order number of an order. Any process may have sent the caller's own key before, so its
 * refusal counts only if the wallet says that it is certain. Thread-safe.
 */
final class OrderKey {

    final String text;

    private final AtomicBoolean mayBeUsed;

    private OrderKey(String text, boolean mayBeUsed) {
        this.text = text;
        this.mayBeUsed = new AtomicBoolean(mayBeUsed);
    }

    static OrderKey random() {
        return new OrderKey(UUID.randomUUID().toString(), false);
    }

    static OrderKey of(String text) {
        return new OrderKey(text, true);
    }

    /** Runs the call that sends the order. */
    <T> T send(Supplier<T> call) {
        boolean mayRepeat = use();
        try {
            return call.get();
        } catch (RefusalException refusal) {
            throw meaningOf(refusal, mayRepeat);
        }
    }

    /** Notes that the order is sent, and returns whether it may have been sent before. */
    boolean use() {
        return mayBeUsed.getAndSet(true);
    }

    RensaException meaningOf(RefusalException refusal, boolean mayRepeat) {
        return mayRepeat && !refusal.isCertain() ? new UnknownOutcomeException(refusal, text) : refusal;
    }
}
