package dev.rensa.wallet.api.event;

import static dev.rensa.wallet.api.common.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.service.http.NullRefusal;
import dev.rensa.wallet.api.common.WalletInputs.DisplayName;
import dev.rensa.wallet.webhook.Webhook;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for webhooks. */
public final class WebhookBodies {

    private WebhookBodies() {}

    /** A webhook to be made. */
    public record NewWebhook(
            @DisplayName @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "shop")
            String label,

            @Schema(
                    required = true,
                    format = "uri",
                    maxLength = Webhook.MAX_URL_LENGTH,
                    examples = "https://shop.example/rensa")
            @Nullable
            String url,

            @JsonDeserialize(using = NullRefusal.class)
            @Schema(examples = "[\"received.final\",\"transfer.final\",\"transfer.failed\"]")
            @Nullable
            List<String> types,

            @JsonDeserialize(using = NullRefusal.class) @Nullable
            String walletId) {}

    /** Another URL for a webhook. */
    public record NewWebhookUrl(
            @Schema(
                    required = true,
                    format = "uri",
                    maxLength = Webhook.MAX_URL_LENGTH,
                    examples = "https://shop.example/rensa")
            @Nullable
            String url) {}
}
