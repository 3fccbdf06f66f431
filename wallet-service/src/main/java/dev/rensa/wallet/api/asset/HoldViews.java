package dev.rensa.wallet.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for holds. */
public final class HoldViews {

    private HoldViews() {}

    /** An amount of coins, or of one asset with one expiry date. Only coins have {@code coins}, and only assets {@code asset}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletLegView(
            long amount,
            @Schema(examples = "1.5") @Nullable String coins,
            @Nullable String asset,
            @Schema(examples = "POINT") @Nullable String symbol,
            @Nullable Integer decimals,
            @Nullable String quantity,
            @Schema(examples = "2027-03-31") @Nullable String lastDay) {}

    /** The terms of a hold. One that is requested and not signed yet lacks what the wallet decides. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletHoldView(
            @Nullable String id,
            String payer,
            String payee,
            WalletLegView held,
            @Nullable WalletLegView price,
            @Nullable Long deadlineMillis,
            @Nullable Long seconds,
            String memo) {}

    /** Open holds of one account. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletHoldPage(
            List<WalletHoldView> holds, @Nullable String next, long timeMillis) {}
}
