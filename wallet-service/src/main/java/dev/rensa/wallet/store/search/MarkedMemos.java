package dev.rensa.wallet.store.search;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.database.Dialect;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.record.SearchTerm;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.Optional;

/**
 * Finds payments that show a memo in another form than their rows have it. A refund is stored with {@code 4712 9f86…},
 * and shows {@code 4712}. An earning is stored with {@code 4712}, and its operation also shows {@code 4712 shop:…}.
 *
 * <p>SQL selects the few memos that look like these. Only the kind of an operation tells whether its memo has marks, so
 * {@link OperationLabel} then decides.
 */
final class MarkedMemos {
    /** The condition of the indexes {@code sent_by_marked_memo} and {@code received_by_marked_memo}. */
    private static final String LOOKS_MARKED =
            "asset IS NOT NULL AND (substr(memo, length(memo) - 32, 1) = ' ' OR memo LIKE '% part % of %')";

    private final String memo;
    private final String withoutShop;

    private MarkedMemos(String memo) {
        this.memo = memo;
        this.withoutShop = OperationLabel.of("issue", memo).memo();
    }

    /** Empty if no marked memo can match. An order number has no space. */
    static Optional<MarkedMemos> of(PaymentFilter filter) {
        return Optional.ofNullable(filter.memo())
                .filter(_ -> filter.assets().withAssets())
                .map(MarkedMemos::new)
                .filter(marked -> marked.namesShop() || !marked.memo.contains(" "));
    }

    private boolean namesShop() {
        return !withoutShop.equals(memo);
    }

    /** The index that {@link #ofColumn} needs. */
    String index(String table) {
        return table + (namesShop() ? "_by_memo" : "_by_marked_memo");
    }

    /** Selects the candidates by the column {@code memo}. */
    Conditions ofColumn(Dialect dialect) {
        return namesShop()
                ? IndexReader.indexed(SearchTerm.MEMO, withoutShop)
                : new Conditions()
                        .and(
                                LOOKS_MARKED + " AND %1$s >= ? AND %1$s < ?".formatted(dialect.bytewise("memo")),
                                memo + " ",
                                memo + "!");
    }

    /** Selects the candidates in a table of further terms. */
    Conditions ofTerms() {
        Conditions where = new Conditions().and("id = payment");
        if (namesShop()) {
            return where.and("term = ?", term(withoutShop));
        }
        return where.and("term >= ? AND term < ?", term(memo + " "), term(memo + "!"))
                .and(
                        "(substr(term, length(term) - 32, 1) = ? OR (term >= ? AND term < ?))",
                        new byte[] {' '},
                        term(memo + " part "),
                        term(memo + " part!"));
    }

    private static byte[] term(String text) {
        return SearchTerm.MEMO.of(text);
    }

    boolean isShownBy(Transfer transfer) {
        if (!(transfer.order() instanceof Order.Assets assets)) {
            return false;
        }
        List<AssetOperation> operations = assets.operations().requested();
        // A refund that moves no points has its order number only in the memo of its request.
        boolean isRefund = operations.stream()
                .anyMatch(each -> OperationLabel.of(each).name().equals("refund"));
        return isShownBy(operations)
                || (isRefund
                        && OperationLabel.of("refund", assets.memo()).memo().equals(memo));
    }

    boolean isShownBy(ReceivedPayment payment) {
        ReceivedAssets assets = payment.assets();
        return assets != null && isShownBy(assets.operations());
    }

    private boolean isShownBy(List<AssetOperation> operations) {
        return operations.stream()
                .anyMatch(each -> each.memo().equals(memo)
                        || OperationLabel.of(each).memo().equals(memo));
    }
}
