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
    public record TillView(String name, String shop, String shopName, List<TillAssetView> assets) {}

    /**
     * A sale as it is now.
     *
     * @param till absent if an administrator made it
     * @param day of the block that made it final; until then, the day that accepted it
     * @param repeated whether an earlier request made it
     * @param earlierDay whether this request repeats the order of an earlier day, and so pays no new purchase
     * @param cancelled whether it was undone while it waited. It then never becomes final
     * @param state that of the spending, or of the earning if nothing is spent
     * @param earnState absent if nothing is earned
     * @param owed earned points that the card's next credits have to pay back
     * @param undone whether refunds have left nothing of it
     */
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
            List<SaleRefundView> refunds) {}

    /**
     * One undoing of a sale, or of a part of it.
     *
     * @param kept earned points that could not be taken back
     * @param owed the part of {@code kept} that later credits settle
     * @param settled what the card has lost at the same time for the debts of other sales
     * @param expired the part of {@code refunded} that the card does not get, because its last day has passed
     * @param recipient who got the refunded points; absent if the card did
     */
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

    /**
     * What is final of a whole day. Each amount counts at the time of its block.
     *
     * @param pending sales and refunds whose result is not known yet
     * @param net what was spent, minus what was refunded
     * @param kept earned points that refunds could not take back, less the debts that were settled
     * @param owed what cards still owe, from sales of any day
     * @param promised points that paid sales of any day have not given yet
     */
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

    /**
     * The sales of one day, newest first.
     *
     * @param untilMillis the first millisecond after the day
     * @param next give it as {@code before} to get the next page; absent on the last page
     */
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
            @Nullable String next) {}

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
