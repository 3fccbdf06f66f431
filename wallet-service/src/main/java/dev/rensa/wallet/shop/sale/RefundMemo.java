package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The memo of a refund's operations, such as {@code 4712 kept:30 owed:30 9f86…}. It has what a database that went back
 * cannot learn from the operations, so its form must never change. Release 0.4 reads only the last word.
 *
 * @param id of the request
 * @param settles whether it settles a debt
 * @param sums null if nothing of the sale is kept, neither before nor after it
 */
record RefundMemo(String id, boolean settles, @Nullable Sums sums) {

    private static final Pattern FORM = Pattern.compile(
            "\\S+(?<debt> debt)?(?: kept:(?<kept>\\d{1,19}) owed:(?<owed>\\d{1,19}))? (?<id>[0-9a-f]{32})");

    /** The figures of the whole sale after this transaction. */
    record Sums(long kept, long owed) {}

    /** The memo for the next refund of a sale. */
    static String of(Sale sale, SaleRefund next) {
        return sale.terms().order() + " " + details(sale, next);
    }

    /** That memo without its first word. */
    static String details(Sale sale, SaleRefund next) {
        long kept = sale.undone(SaleRefund::kept);
        return (next.isSettlement() ? "debt " : "")
                + (kept == 0 && next.kept() == 0
                        ? ""
                        : "kept:" + Math.max(0, kept + next.kept()) + " owed:" + (sale.owed() + next.owed()) + " ")
                + next.requestId();
    }

    /** Whether an operation has such a memo with this order number. */
    static boolean isFor(String order, AssetOperation operation) {
        String memo = ShopMark.plainMemo(operation);
        return memo.startsWith(order + " ") && FORM.matcher(memo).matches();
    }

    /** Empty unless a till has ordered the operation for this sale. */
    static Optional<RefundMemo> in(AssetOperation operation, Sale sale) {
        Matcher memo = FORM.matcher(ShopMark.plainMemo(operation));
        if (!memo.matches() || !SaleRefund.isOf(sale, memo.group("id"))) {
            return Optional.empty();
        }
        Sums sums = memo.group("kept") == null
                ? null
                : new Sums(Long.parseUnsignedLong(memo.group("kept")), Long.parseUnsignedLong(memo.group("owed")));
        return Optional.of(new RefundMemo(memo.group("id"), memo.group("debt") != null, sums));
    }
}
