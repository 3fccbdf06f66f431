package dev.rensa.wallet.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.webhook.Delivery;
import dev.rensa.wallet.webhook.Webhook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for webhooks. */
public final class WebhookViews {

    private WebhookViews() {}

    /** A webhook. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WebhookView(
            String id,
            String label,
            String url,
            List<String> types,
            @Nullable String walletId,
            @Nullable String secret,
            int waiting,
            @Nullable AttemptView last,
            long createdAtMillis,
            String createdBy) {
        @Override
        public String toString() {
            return "WebhookView[" + id + "]";
        }
    }

    /** How an attempt went: {@code delivered}, or a few words why not. */
    public record AttemptView(long sequence, long atMillis, String result) {
        public static AttemptView of(Webhook.Attempt attempt) {
            return new AttemptView(attempt.sequence(), attempt.atMillis(), attempt.result());
        }
    }

    /** All webhooks. */
    public record WebhookList(List<WebhookView> webhooks) {}

    /** A delivery that is waiting or has failed. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record DeliveryView(
            long sequence,
            String state,
            int attempts,
            @Nullable Long nextAtMillis,
            @Nullable Long lastAtMillis,
            @Nullable String lastResult) {
        public static DeliveryView of(Delivery delivery) {
            return new DeliveryView(
                    delivery.sequence(),
                    delivery.state(),
                    delivery.attempts(),
                    delivery.state().equals(Delivery.WAITING) ? delivery.nextAtMillis() : null,
                    delivery.lastAtMillis(),
                    delivery.lastResult());
        }
    }

    /** A page of deliveries, lowest sequence first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record DeliveryPage(
            List<DeliveryView> deliveries, @Nullable Long next) {}

    /** How a test message went. */
    public record TestView(boolean delivered, String result) {}

    /** How many deliveries are tried again. */
    public record RevivedView(int deliveries) {}
}
