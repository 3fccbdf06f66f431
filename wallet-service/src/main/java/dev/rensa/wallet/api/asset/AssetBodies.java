package dev.rensa.wallet.api.asset;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.asset.Validity;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for assets. */
public final class AssetBodies {

    private AssetBodies() {}

    /**
     * Operations of one account that succeed together or not at all.
     *
     * @param account index of the sending account; 0 when left out
     * @param memo of the request, and of each operation without its own
     * @param fee in mon; by the nodes' advice when left out, with one coin more for each definition
     * @param validUntilMillis the latest ledger time at which it may be mined, 0 for always; in an hour when left out
     */
    public record NewOperations(
            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST) @Nullable
            JsonNode validUntilMillis,

            @Schema(required = true, minItems = 1, maxItems = AssetBody.MAX_OPERATIONS) @Nullable
            List<@Nullable NewOperation> operations) {}

    /** One operation. A field that its kind does not have is refused. */
    public record NewOperation(
            @Schema(
                    required = true,
                    enumeration = {
                        "define",
                        "issue",
                        "transfer",
                        "redeem",
                        "admit",
                        "freeze",
                        "unfreeze",
                        "reclaim",
                        "hand-over",
                        "certify",
                        "refund",
                        "revoke",
                        "appoint"
                    })
            @Nullable
            String kind,

            @Schema(
                    description = "Symbol or id; for every kind except define",
                    pattern = WalletInputs.ASSET,
                    examples = "POINT")
            @Nullable
            String asset,

            @Schema(
                    description =
                            "Who receives, the shop of a redemption, the new issuer, or the guardian. A refund goes to its sale's payer when left out",
                    pattern = TextFormats.ADDRESS)
            @Nullable
            String recipient,

            @Schema(description = "For admit, freeze, unfreeze, reclaim and revoke", pattern = TextFormats.ADDRESS)
            @Nullable
            String holder,

            @Schema(
                    description =
                            "In the smallest unit. A reclaim without it takes everything, and a refund the whole sale",
                    implementation = Long.class,
                    minimum = "1",
                    maximum = WalletInputs.MOST)
            @Nullable
            JsonNode amount,

            @Schema(
                    description = "A decimal text, instead of `amount`",
                    implementation = String.class,
                    pattern = "^[0-9]{1,19}([.][0-9]{1,8})?$",
                    examples = "120")
            @Nullable
            JsonNode quantity,

            @Schema(
                    description = "For issue; by the asset's default validity when left out. For revoke: the lot",
                    pattern = WalletInputs.LAST_DAY,
                    examples = "2027-03-31")
            @Nullable
            String lastDay,

            @Schema(description = "For certify: the day whose totals are stated", format = "date") @Nullable
            String day,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,
            @Nullable NewDefinition definition,
            @Nullable NewValidity validity,

            @Schema(
                    description =
                            "The id of the transaction that is undone: a redemption for refund, and optionally an issue for revoke",
                    pattern = TextFormats.HASH)
            @Nullable
            String sale) {}

    /** What never changes about an asset. */
    public record NewDefinition(
            @Schema(required = true, pattern = AssetDefinition.SYMBOL_PATTERN, examples = "POINT") @Nullable
            String symbol,

            @Schema(description = "The symbol when left out", minLength = 1, maxLength = AssetDefinition.MAX_NAME_BYTES)
            @Nullable
            String name,

            @Schema(description = "0 when left out", minimum = "0", maximum = "8") @Nullable
            Integer decimals,

            @Schema(
                    description = "Its days begin at midnight in this offset; 0 when left out",
                    minimum = "-720",
                    maximum = "840",
                    examples = "540")
            @Nullable
            Integer utcOffsetMinutes,

            @Schema(description = "Limit of the outstanding amount, in the smallest unit", minimum = "1") @Nullable
            Long cap,

            @Schema(description = "True when left out") @Nullable
            Boolean transferable,

            @Nullable Boolean membersOnly,
            @Nullable Boolean controllable) {}

    /** How long issued lots last. The day of the issue is the first day. Without any field they never expire. */
    public record NewValidity(
            @Schema(minimum = "1", maximum = "240", examples = "6") @Nullable
            Integer months,

            @Schema(description = "Instead of `months`", minimum = "1", maximum = "7305") @Nullable
            Integer days,

            @Schema(description = "With `months`: rounds the expiry date down to the end of a month") @Nullable
            Boolean monthEnd) {

        /** Checks the fields. */
        public Validity toValidity() {
            boolean rounds = Boolean.TRUE.equals(monthEnd);
            if ((months != null && days != null) || (rounds && months == null)) {
                throw ProblemException.malformed("a validity has either `months`, perhaps with `monthEnd`, or `days`");
            }
            return new Validity(
                    count(months, "months", Validity.MAX_MONTHS),
                    count(days, "days", OperationRules.MAX_DAYS_AHEAD),
                    rounds);
        }

        private static int count(@Nullable Integer value, String field, int most) {
            if (value != null && (value < 1 || value > most)) {
                throw ProblemException.malformed("the field `" + field + "` must be between 1 and " + most);
            }
            return value == null ? 0 : value;
        }
    }
}
