package dev.rensa.wallet.shop.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for the settlement of a shop. */
public final class SettlementViews {

    private SettlementViews() {}

    /**
     * What a shop has received in a period.
     *
     * @param height the last block that counts
     * @param complete false while the wallet may lack sales or refunds of the period
     * @param differsFromNode whether a node reports other sums
     * @param owed sold less refunded, also less the doubtful refunds
     * @param doubtful the sum of the marked refunds
     * @param issued what the shop has given, less {@code revoked}. Both are a node's sums, and have no rows
     * @param issuesComplete whether that node has all issues and revocations of the period
     * @param rowCount of the whole period
     * @param rows the newest ones, up to the limit
     * @param doubtfulRows the newest marked refunds, up to the limit
     */
    public record SettlementView(
            String shop,
            String asset,
            String symbol,
            String from,
            String to,
            long height,
            boolean closed,
            boolean complete,
            boolean differsFromNode,
            SaleViews.Figure sold,
            SaleViews.Figure refunded,
            SaleViews.Figure owed,
            SaleViews.Figure doubtful,
            SaleViews.Figure issued,
            SaleViews.Figure revoked,
            boolean issuesComplete,
            long rowCount,
            List<SettlementRowView> rows,
            List<SettlementRowView> doubtfulRows) {}

    /**
     * A sale, or a refund with a negative amount.
     *
     * @param id of the received payment, which has a receipt
     * @param sale the transaction that a refund names
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SettlementRowView(
            String id,
            String kind,
            long atMillis,
            long amount,
            String quantity,
            String memo,
            String customer,
            List<String> marks,
            long height,
            String transactionId,
            @Nullable String sale) {}
}
