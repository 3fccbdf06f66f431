package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An account's coins, or one of its assets, over a period. The opening balance and the changes of all rows add up to
 * the closing balance. Amounts are in mon, or in the asset's smallest unit.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountStatementInfo(
        String address,
        @Nullable String asset,
        String symbol,
        int decimals,
        @Nullable Long fromMillis,
        @Nullable Long untilMillis,
        String zone,
        boolean closed,
        long height,
        long opening,
        long closing,
        List<StatementRowInfo> rows,
        @Nullable String next,
        @Nullable Long openingHeld,
        @Nullable Long closingHeld) {

    /** One change of the balance, or of what is on hold. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StatementRowInfo(
            String kind,
            long timeMillis,
            @Nullable Long height,
            @Nullable String transaction,
            @Nullable String counterparty,
            String memo,
            @Nullable String lastDay,
            long change,
            long fee,
            long balance,
            HoldInfo.@Nullable HoldTermsInfo hold,
            long heldChange,
            String shownAs,
            String shownMemo) {}

    /** An account's coins, or one of its assets, after a block. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PastBalanceInfo(
            String address, @Nullable String asset, String symbol, long amount, String quantity, long height) {}
}
