package dev.rensa.wallet.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.wallet.asset.Validity;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for assets. {@code amount} is an integer of the smallest unit, and {@code quantity} the same as decimal text. */
public final class AssetViews {

    private AssetViews() {}

    /** An operation of a transfer or of a received payment. Only the fields of its kind are present. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletOperationView(
            @Schema(examples = "redeem") String kind,
            String asset,
            @Schema(examples = "POINT") String symbol,
            int decimals,
            @Nullable String holder,
            @Nullable String recipient,
            @Nullable Long amount,
            @Nullable String quantity,
            @Nullable Long change,
            @Nullable String lastDay,
            @Nullable List<WalletLotView> lots,
            @Nullable DefinitionView definition,
            @Nullable String day,
            @Nullable TotalsView totals,
            String memo,
            @Nullable Integer line,
            @Nullable String reasonCode,
            @Nullable String reason,
            @Nullable String shop,
            @Nullable String sale,
            @Schema(examples = "sale") String shownAs,
            String shownMemo,
            @Nullable String earnedAt,
            boolean secondary,
            HoldViews.@Nullable WalletHoldView hold,
            HoldViews.@Nullable WalletLegView taken) {}

    /** An amount with one last day. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletLotView(
            @Schema(examples = "2027-03-31") @Nullable String lastDay, long amount, String quantity) {}

    /** What an account has of one asset. */
    public record HoldingView(
            int account,
            String asset,
            String symbol,
            String name,
            int decimals,
            long amount,
            String quantity,
            long available,
            boolean frozen,
            boolean member,
            List<WalletLotView> lots,
            long held,
            String heldQuantity) {}

    /** The assets of a wallet, by account and symbol. */
    public record HoldingList(List<HoldingView> assets, boolean complete) {}

    /** How long issued lots last by default. Without any field they never expire. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ValidityView(
            @Nullable Integer months,
            @Nullable Integer days,
            @Nullable Boolean monthEnd) {

        public static ValidityView of(Validity validity) {
            boolean inMonths = validity.months() != 0;
            return new ValidityView(
                    inMonths ? validity.months() : null,
                    validity.days() == 0 ? null : validity.days(),
                    inMonths ? validity.monthEnd() : null);
        }
    }

    /** An asset and its totals now. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletAssetView(
            String id,
            DefinitionView definition,
            String issuer,
            TotalsView totals,
            String today,
            long height,
            long timeMillis,
            ValidityView validity,
            @Nullable String issuerWalletId,
            @Nullable Integer issuerAccount,
            @Nullable String guardian) {}

    /** Assets in the order of their symbols. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletAssetPage(
            List<WalletAssetView> assets, @Nullable String next) {}
}
