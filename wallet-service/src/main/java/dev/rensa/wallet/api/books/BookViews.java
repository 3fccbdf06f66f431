package dev.rensa.wallet.api.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies of the books. An amount is a signed integer of mon or units, a quantity the same as decimal text. */
public final class BookViews {

    private BookViews() {}

    /**
     * The balance of a wallet or one of its accounts.
     *
     * @param asset its id; absent for coins
     * @param height the last block that counts; absent for a past time
     * @param timeMillis the moment of the balance; earlier than the requested one if that has not come yet
     * @param settled whether the figure can no longer change
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletBalanceView(
            String walletId,
            @Nullable Integer account,
            @Nullable String asset,
            String symbol,
            int decimals,
            long amount,
            String quantity,
            @Nullable Long height,
            long timeMillis,
            boolean settled) {}

    /**
     * A page of a statement. The opening balance and the rows of all pages add up to the closing balance.
     *
     * @param fromMillis the start of the period; absent if it begins with the network
     * @param untilMillis its end, or the present if the end has not come yet
     * @param settled whether the statement can no longer change
     * @param rows oldest first
     * @param next give it as {@code after} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletStatementView(
            String walletId,
            @Nullable Integer account,
            @Nullable String asset,
            String symbol,
            int decimals,
            String zone,
            @Nullable Long fromMillis,
            long untilMillis,
            boolean settled,
            BookAmountView opening,
            BookAmountView closing,
            List<StatementRowView> rows,
            @Nullable String next) {}

    public record BookAmountView(long amount, String quantity) {}

    /**
     * One change of the balance.
     *
     * @param balance after this row
     * @param lastDay of the lot; absent if it does not expire
     * @param height absent for an expiry
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StatementRowView(
            long atMillis,

            @Schema(
                    enumeration = {
                        "allocation",
                        "payment",
                        "fee",
                        "reward",
                        "issue",
                        "transfer",
                        "redeem",
                        "reclaim",
                        "expiry",
                        "refund",
                        "revoke"
                    })
            String kind,

            int account,
            long amount,
            String quantity,
            BookAmountView balance,
            @Nullable String counterparty,
            String memo,
            @Nullable String lastDay,
            @Nullable Long height,
            @Nullable String transactionId) {}
}
