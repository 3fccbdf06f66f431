package dev.rensa.protocol.transaction;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How pages and commands name an operation. A wallet service adds marks to the memos of sales and refunds, so that it
 * can restore them from the ledger. A label leaves these marks out. The signer chooses the memo, so approvals and proofs
 * show the operation itself.
 *
 * @param name {@code sale}, {@code earning}, {@code refund}, {@code take-back} of an earning, or the operation's kind
 * @param memo without the marks; for a till's operation, the order number
 * @param secondary whether a summary of the transaction should prefer its other operations
 */
public record OperationLabel(String name, String memo, boolean secondary) {

    /**
     * The last number is the amount of the whole sale. A wallet divides a sale that needs over {@link
     * AssetBody#MAX_OPERATIONS} lots, so {@code Sofa part 1 of 3} is a person's own memo.
     */
    private static final Pattern PART_OF_SALE = Pattern.compile("(\\S++) part [1-9]\\d*+ of (?!100$)[1-9]\\d{2,}+");

    private static final Pattern PART_OF_REFUND =
            Pattern.compile("(\\S++)(?: debt)?(?: kept:\\d++ owed:\\d++)? [0-9a-f]{32}");

    /** A refund that moves no points names its holder and its sale instead of an order. */
    private static final Pattern HOLDER_AND_SALE = Pattern.compile("[0-9a-f]{64}:[0-9a-f]{64}");

    public static OperationLabel of(AssetOperation operation) {
        return of(operation.kind().code(), operation.memo());
    }

    /** Takes the {@code kind} and the {@code memo} of an operation, or of a statement's row, as the APIs give them. */
    public static OperationLabel of(String kind, String memo) {
        return switch (kind) {
            case "redeem", "sale" -> new OperationLabel("sale", orderIn(memo, PART_OF_SALE), false);
            case "issue" -> {
                String order = ShopMark.removeFrom(memo);
                yield new OperationLabel(order.equals(memo) ? kind : "earning", order, false);
            }
            case "refund" -> new OperationLabel(kind, orderIn(memo, PART_OF_REFUND), false);
            case "revoke" -> {
                String order = orderIn(ShopMark.removeFrom(memo), PART_OF_REFUND);
                boolean isMarked = !order.equals(memo);
                yield new OperationLabel(isMarked ? "take-back" : kind, order, isMarked);
            }
            case "reclaim" -> {
                String order = orderIn(memo, PART_OF_REFUND);
                yield new OperationLabel(kind, order, !order.equals(memo));
            }
            case "admit" -> ofAdmission(memo);
            default -> new OperationLabel(kind, memo, kind.equals("clear"));
        };
    }

    private static OperationLabel ofAdmission(String memo) {
        String order = orderIn(memo, PART_OF_REFUND);
        return HOLDER_AND_SALE.matcher(order).matches()
                ? new OperationLabel("refund", "", true)
                : new OperationLabel("admit", order, !order.equals(memo) || memo.equals("forwarded"));
    }

    private static String orderIn(String memo, Pattern form) {
        Matcher marked = form.matcher(memo);
        return marked.matches() ? marked.group(1) : memo;
    }
}
