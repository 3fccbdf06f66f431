package dev.rensa.wallet.api.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies of the books. An amount is a signed integer of mon or units, a quantity the same as decimal text. */
public final class BookViews {

    private BookViews() {}

    /** The balance of a wallet or one of its accounts. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletBalanceView(
            String walletId,
            @Nullable Integer account,
            @Nullable String asset,
            String symbol,
            int decimals,
            long amount,
            String quantity,
            BookAmountView held,
            @Nullable Long height,
            long timeMillis,
            boolean settled) {}

    /** A page of a statement. The opening balance and the rows of all pages add up to the closing balance. */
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
            BookAmountView openingHeld,
            BookAmountView closingHeld,
            List<StatementRowView> rows,
            @Nullable String next) {}

    public record BookAmountView(long amount, String quantity) {}

    /** One change of the balance. */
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
                        "revoke",
                        "hold",
                        "take",
                        "release",
                        "price"
                    })
            String kind,

            int account,
            long amount,
            String quantity,
            BookAmountView balance,
            String heldQuantity,
            BookAmountView held,
            String netQuantity,
            @Nullable String counterparty,
            String memo,
            @Nullable String lastDay,
            @Nullable Long height,
            @Nullable String transactionId,
            @Nullable String hold,
            String shownAs,
            String shownMemo) {}
}
