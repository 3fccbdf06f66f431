package dev.rensa.wallet.webhook;

import org.jspecify.annotations.Nullable;

/**
 * The delivery of an event to a webhook, either waiting or failed.
 *
 * @param sequence the step's number
 * @param state {@link #WAITING} or {@link #DEAD}
 * @param attempts so far
 * @param nextAtMillis earliest time of the next attempt
 * @param lastAtMillis time of the last attempt
 * @param lastResult how it went, in a few words
 */
public record Delivery(
        String webhook,
        long sequence,
        String state,
        int attempts,
        long nextAtMillis,
        @Nullable Long lastAtMillis,
        @Nullable String lastResult) {

    public static final String WAITING = "waiting";
    public static final String DEAD = "dead";

    /** Maximum number of waiting deliveries per webhook. Further events wait in the audit log. */
    public static final int MAX_WAITING = 10_000;

    /** Maximum number of failed deliveries kept per webhook. The oldest are deleted. */
    public static final int MAX_DEAD = 10_000;
}
