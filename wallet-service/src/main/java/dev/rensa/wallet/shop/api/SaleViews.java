package dev.rensa.wallet.shop.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.wallet.api.common.TillAssetView;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for tills, sales and recoveries. */
public final class SaleViews {

    private SaleViews() {}

    /** An amount in the smallest unit, and as a decimal text. */
    public record Figure(long amount, String quantity) {

        static Figure of(AssetDefinition asset, long units) {
            return new Figure(units, asset.toQuantity(units));
        }
    }

    /** What a till's key is for. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TillView(
            String name,
            String shop,
            String shopName,
            List<TillAssetView> assets,
            @Nullable Long lostUntilMillis) {}

    /** A sale as it is now. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SaleView(
            String order,
            String shop,
            @Nullable String till,
            String asset,
            String symbol,
            String day,
            long atMillis,
            boolean repeated,
            boolean earlierDay,
            boolean cancelled,

            @Schema(enumeration = {"pending", "final", "failed"})
            String state,

            @Nullable String reasonCode,
            @Nullable String reason,
            @Nullable String transferId,
            Figure spent,
            Figure earned,
            @Nullable String earnState,
            @Nullable String earnReasonCode,
            Figure refunded,
            Figure takenBack,
            Figure owed,
            boolean undone,
            @Nullable Boolean recovering,
            List<SaleRefundView> refunds) {}

    /** One undoing of a sale, or of a part of it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SaleRefundView(
            String id,

            @Schema(enumeration = {"pending", "final", "failed"})
            String state,

            @Nullable String reasonCode,
            @Nullable String reason,
            long atMillis,
            Figure refunded,
            Figure takenBack,
            Figure kept,
            Figure owed,
            Figure settled,
            Figure expired,
            @Nullable String recipient,
            @Nullable String transferId) {}

    /** A refund with its sale. */
    public record UndoneSale(boolean repeated, SaleRefundView refund, SaleView sale) {}

    /** What is final of a whole day. Each amount counts at the time of its block. */
    public record SaleTotals(
            int sales,
            int pending,
            Figure spent,
            Figure earned,
            int refunds,
            Figure refunded,
            Figure takenBack,
            Figure net,
            Figure kept,
            Figure owed,
            Figure promised) {}

    /** The sales of one day, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SalePage(
            String day,
            int dayBegins,
            long fromMillis,
            long untilMillis,
            String asset,
            String symbol,
            SaleTotals totals,
            List<SaleView> sales,
            @Nullable String next,
            @Nullable Boolean recovering) {}

    /** The freeze of an account, and the reclaims that empty it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RecoveryView(
            String id,
            String asset,
            String symbol,
            String holder,
            String recipient,

            @Schema(enumeration = {"freezing", "moving", "final", "failed"})
            String state,

            Figure moved,
            List<String> transferIds,
            @Nullable String reasonCode,
            @Nullable String reason) {}
}
