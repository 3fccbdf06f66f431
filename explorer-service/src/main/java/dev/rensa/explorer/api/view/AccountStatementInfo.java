package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An account's coins, or one of its assets, over a period. The opening balance and the changes of all rows add up to
 * the closing balance. Amounts are in mon, or in the asset's smallest unit.
 *
 * @param asset its id; absent for the coin
 * @param decimals digits after the point when an amount is written for people
 * @param fromMillis the first millisecond of the period; absent if it has no start
 * @param untilMillis the first millisecond after the period; absent if it has no end
 * @param closed whether the index has a block after the period. Otherwise the statement ends at {@code height}
 * @param height of the last block that counts; −1 if the period ends before the network began
 * @param rows oldest first
 * @param next {@code after} of the following rows; absent if these are the last ones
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
        @Nullable String next) {

    /**
     * One change of the balance.
     *
     * @param kind for the coin {@code in}, {@code out}, {@code self}, {@code reward} or {@code fee} (of operations on
     *     assets); for an asset {@code issue}, {@code transfer}, {@code redeem}, {@code reclaim}, {@code refund},
     *     {@code revoke} or {@code expiry}; for both {@code genesis}
     * @param timeMillis of the block; for an expiry the last millisecond of the last day
     * @param height absent for an expiry
     * @param lastDay of the lot; absent if it never expires
     * @param change signed, including the fee
     * @param fee the coins that the account paid as a fee
     * @param balance after this row
     */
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
            long balance) {}

    /**
     * An account's coins, or one of its assets, after a block.
     *
     * @param asset its id; absent for the coin
     * @param amount in mon, or in the asset's smallest unit without expired lots
     * @param quantity the same as a decimal number
     * @param height of the last block that counts; −1 before the network began
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PastBalanceInfo(
            String address, @Nullable String asset, String symbol, long amount, String quantity, long height) {}
}
