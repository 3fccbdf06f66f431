package dev.rensa.wallet.api.asset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.service.http.NullRefusal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.asset.Validity;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for assets. */
public final class AssetBodies {

    private AssetBodies() {}

    /** Operations of one account that succeed together or not at all. */
    public record NewOperations(
            @Schema(implementation = Integer.class, minimum = "0", maximum = "999") @Nullable
            JsonNode account,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST_FEE) @Nullable
            JsonNode fee,

            @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST) @Nullable
            JsonNode validUntilMillis,

            @Schema(required = true, minItems = 1, maxItems = AssetBody.MAX_OPERATIONS) @Nullable
            List<@Nullable NewOperation> operations,

            @Nullable String reference,
            @Nullable Map<String, @Nullable String> metadata)
            implements NotedBody {}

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

            @Schema(pattern = WalletInputs.ASSET, examples = "POINT") @Nullable
            String asset,

            @Schema(pattern = TextFormats.ADDRESS) @Nullable String recipient,

            @Schema(pattern = TextFormats.ADDRESS) @Nullable String holder,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode amount,

            @Schema(implementation = String.class, pattern = "^[0-9]{1,19}([.][0-9]{1,8})?$", examples = "120")
            @Nullable
            JsonNode quantity,

            @Schema(pattern = WalletInputs.LAST_DAY, examples = "2027-03-31") @Nullable
            String lastDay,

            @Schema(format = "date") @Nullable String day,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,
            @Nullable NewDefinition definition,
            @Nullable NewValidity validity,

            @Schema(pattern = TextFormats.HASH) @Nullable String sale) {}

    /** What never changes about an asset. */
    public record NewDefinition(
            @Schema(required = true, pattern = AssetDefinition.SYMBOL_PATTERN, examples = "POINT") @Nullable
            String symbol,

            @Schema(minLength = 1, maxLength = AssetDefinition.MAX_NAME_BYTES) @Nullable
            String name,

            @Schema(minimum = "0", maximum = "8") @Nullable Integer decimals,

            @Schema(minimum = "-720", maximum = "840", examples = "540") @Nullable
            Integer utcOffsetMinutes,

            @JsonDeserialize(using = NullRefusal.class) @Schema(minimum = "1") @Nullable
            Long cap,

            @Nullable Boolean transferable,

            @Nullable Boolean membersOnly,
            @Nullable Boolean controllable) {}

    /** How long issued lots last. The day of the issue is the first day. Without any field they never expire. */
    public record NewValidity(
            @Schema(minimum = "1", maximum = "240", examples = "6") @Nullable
            Integer months,

            @Schema(minimum = "1", maximum = "7305") @Nullable
            Integer days,

            @Nullable Boolean monthEnd) {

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
