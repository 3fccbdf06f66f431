package dev.rensa.wallet.shop.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for the settlement of a shop. */
public final class SettlementViews {

    private SettlementViews() {}

    /** What a shop has received in a period. */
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

    /** A sale, or a refund with a negative amount. */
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
