package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.RequiredAddress;
import dev.rensa.wallet.transfer.Payout;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for payments. Numbers are kept as written, because a payout reports all wrong lines at once. */
public final class PaymentBodies {

    private PaymentBodies() {}

    /** Maximum amount, in mon. Its sum with the maximum fee cannot overflow. */
    static final String MOST_AMOUNT = "9000000000000000000";

    /** A decimal text of coins, up to the same amount. */
    static final String COINS = "^([0-9]{1,10}|[1-8][0-9]{10})([.][0-9]{1,8})?$";

    /** A transfer to be made. Only the line of a payout has {@code lastDay}. */
    @Schema(
            description =
                    "A payment of `quantity` of an `asset`. It has exactly one of `quantity`, `amount` and `coins`")
    public record NewTransfer(
            @RequiredAddress @Nullable String recipient,

            @Schema(implementation = Long.class, minimum = "1", maximum = MOST_AMOUNT, examples = "100000000") @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = COINS, examples = "1.5") @Nullable
            JsonNode coins,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Schema(enumeration = {"next", "soon", "relaxed"}) @Nullable
            String urgency,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST) @Nullable
            JsonNode validUntil,

            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "1.5")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            JsonNode quantity,

            @Schema(hidden = true) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String lastDay,

            @Schema(pattern = WalletInputs.ASSET, examples = "RNS") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String asset,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST)
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            JsonNode validUntilMillis,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String reference,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Map<String, @Nullable String> metadata)
            implements NotedBody {

        public static NewTransfer of(@Nullable String recipient, @Nullable JsonNode amount, @Nullable JsonNode coins) {
            return of(recipient, amount, coins, null, null);
        }

        static NewTransfer of(
                @Nullable String recipient,
                @Nullable JsonNode amount,
                @Nullable JsonNode coins,
                @Nullable JsonNode fee,
                @Nullable String memo) {
            return released(recipient, amount, coins, fee, null, memo, null, null);
        }

        /** A body with the fields of release 0.8. An approval stores only those. */
        static NewTransfer released(
                @Nullable String recipient,
                @Nullable JsonNode amount,
                @Nullable JsonNode coins,
                @Nullable JsonNode fee,
                @Nullable String urgency,
                @Nullable String memo,
                @Nullable JsonNode validUntil,
                @Nullable JsonNode account) {
            return new NewTransfer(
                    recipient,
                    amount,
                    coins,
                    fee,
                    urgency,
                    memo,
                    validUntil,
                    account,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);
        }

        /** The same request for the coin, with its {@code quantity} as {@code coins}. */
        NewTransfer ofCoin() {
            return new NewTransfer(
                    recipient,
                    amount,
                    RequestReader.asCoins(quantity, coins),
                    fee,
                    urgency,
                    memo,
                    validUntil,
                    account,
                    null,
                    lastDay,
                    null,
                    validUntilMillis,
                    reference,
                    metadata);
        }

        /** A row of a table as a line of an asset, whose decimal number is its quantity. */
        NewTransfer ofAsset(@Nullable String day) {
            return new NewTransfer(
                    recipient,
                    amount,
                    null,
                    fee,
                    urgency,
                    memo,
                    validUntil,
                    account,
                    coins,
                    day,
                    null,
                    null,
                    null,
                    null);
        }
    }

    /** Many transfers of one account, accepted as one. */
    public record NewPayout(
            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(required = true, minItems = 1, maxItems = Payout.MAX_LINES) @Nullable
            List<@Nullable NewTransfer> lines,

            @Schema(pattern = WalletInputs.ASSET) @Nullable String asset,

            @Schema(enumeration = {"transfer", "issue"}) @Nullable
            String kind,

            @Schema(pattern = WalletInputs.LAST_DAY) @Nullable
            String lastDay) {}

    /** A higher fee for a transfer that is not mined yet. */
    public record NewFee(
            @Schema(implementation = Long.class, required = true, minimum = "0", maximum = WalletInputs.MOST_FEE)
            @Nullable
            JsonNode fee) {}

    /** Coins asked from the faucet; exactly one of {@code amount} and {@code coins}. */
    public record NewDrip(
            @RequiredAddress @Nullable String address,

            @Schema(implementation = Long.class, minimum = "1", maximum = MOST_AMOUNT, examples = "100000000") @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = COINS, examples = "1.5") @Nullable
            JsonNode coins) {}
}
