package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.http.NullRefusal;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.WalletInputs;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for holds. An amount is {@code asset} with {@code quantity} or {@code amount}, or {@code coins}. */
public final class HoldBodies {

    private HoldBodies() {}

    /** A hold, or with a price the offer of an exchange. */
    public record NewHold(
            @WalletInputs.RequiredAddress @Nullable String recipient,

            @Schema(pattern = WalletInputs.ASSET, examples = "POINT") @Nullable
            String asset,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "1.5") @Nullable
            JsonNode coins,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "120") @Nullable
            JsonNode quantity,

            @Schema(pattern = WalletInputs.LAST_DAY, examples = "2027-03-31") @Nullable
            String lastDay,

            @JsonDeserialize(using = NullRefusal.class) @Nullable
            NewPrice price,

            @Schema(
                    implementation = Long.class,
                    minimum = "1",
                    maximum = "" + HoldReader.MAX_SECONDS,
                    examples = "3600")
            @Nullable
            JsonNode seconds,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode deadlineMillis,

            @Schema(maxLength = HoldTerms.MAX_MEMO_BYTES) @Nullable
            String memo,

            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Nullable String reference,
            @Nullable Map<String, @Nullable String> metadata)
            implements NotedBody {}

    /** What the payee must pay for all that is held. */
    public record NewPrice(
            @Schema(pattern = WalletInputs.ASSET, examples = "POINT") @Nullable
            String asset,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "1.5") @Nullable
            JsonNode coins,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "120") @Nullable
            JsonNode quantity,

            @Schema(pattern = WalletInputs.LAST_DAY, examples = "2027-03-31") @Nullable
            String lastDay) {}

    /** What the payee takes. Without an amount it takes everything. */
    public record NewTake(
            @Schema(pattern = WalletInputs.ASSET, examples = "POINT") @Nullable
            String asset,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "1.5") @Nullable
            JsonNode coins,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "120") @Nullable
            JsonNode quantity,

            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Nullable String reference,
            @Nullable Map<String, @Nullable String> metadata)
            implements NotedBody {}

    /** Who accepts or releases a hold. */
    public record NewAnswer(
            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Nullable String reference,
            @Nullable Map<String, @Nullable String> metadata)
            implements NotedBody {}
}
