package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A sale as it is now. A part whose amount is 0 is {@link SaleStep#DONE}.
 *
 * @param spending all its parts together
 * @param refunds oldest first
 * @param parts the transfers that spend. There are several if the lots do not fit into one transaction
 * @param cancelledBy the actor who ended it while it was waiting
 */
public record Sale(
        Terms terms,
        SaleStep spending,
        SaleStep earning,
        List<SaleRefund> refunds,
        List<Part> parts,
        Optional<String> cancelledBy) {

    public static final Transfer.Reason CANCELLED =
            new Transfer.Reason("cancelled", "the sale was cancelled, and the card keeps its points or gets them back");

    /** The idempotency key of a spending is this, and the sale's id. Further parts add their numbers. */
    public static final String SPENDING_KEY = "sale ";

    /** The same for the earned points. Further attempts add their numbers. */
    public static final String EARNING_KEY = EarningKeys.SINGLE;

    /** A sale that spends with at most one transfer, and was not cancelled. */
    public Sale(Terms terms, SaleStep spending, SaleStep earning, List<SaleRefund> refunds) {
        this(terms, spending, earning, refunds, Part.whole(terms, spending), Optional.empty());
    }

    public boolean cancelled() {
        return cancelledBy.isPresent();
    }

    /** What one transfer spends. */
    public record Part(long units, SaleStep step) {

        public static Part accepted(Transfer transfer) {
            Order.Assets order = (Order.Assets) transfer.order();
            Redeem redeem = (Redeem) order.operations().requested().getFirst();
            return new Part(redeem.amount(), SaleStep.pending(transfer.id()));
        }

        public static List<Part> whole(Terms terms, SaleStep spending) {
            return terms.spent() == 0 ? List.of() : List.of(new Part(terms.spent(), spending));
        }

        /** The state of a spending. It is final only if its parts are final and have its whole amount. */
        public static SaleStep together(Terms terms, List<Part> parts) {
            if (parts.isEmpty()) {
                return SaleStep.DONE;
            }
            List<SaleStep> steps = parts.stream().map(Part::step).toList();
            SaleStep last = parts.stream().mapToLong(Part::units).sum() == terms.spent()
                    ? steps.getLast()
                    : new SaleStep(
                            SaleStep.State.FAILED,
                            steps.getLast().transfer(),
                            new Transfer.Reason("expired", "only a part of the sale reached the ledger"));
            return steps.stream()
                    .filter(SaleStep::isPending)
                    .findFirst()
                    .or(() -> steps.stream().filter(SaleStep::isFailed).findFirst())
                    .orElse(last);
        }
    }

    /**
     * What was agreed at the till. It never changes.
     *
     * @param till see {@link Seller#till}
     * @param holder the account of the card
     * @param day the asset's day by the ledger time
     */
    public record Terms(
            BlockHash network,
            PublicKey shop,
            String till,
            String order,
            WalletId wallet,
            PublicKey holder,
            AssetId asset,
            Day day,
            long atMillis,
            long spent,
            long earned) {

        public String id() {
            return Sale.id(network, shop, order);
        }
    }

    /** Idempotency keys and memos contain the id, so its derivation must never change. */
    public static String id(BlockHash network, PublicKey shop, String order) {
        String text = String.join("\n", network.toHex(), shop.toHex(), order);
        return HexFormat.of().formatHex(Sha256.taggedHash("rensa/sale", text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }

    /** The id of the sale that the memo of an issue names. */
    public static Optional<String> idIn(BlockHash network, AssetOperation line) {
        return ShopMark.in(line)
                .filter(_ -> line instanceof Issue)
                .map(mark -> id(network, mark.shop(), ShopMark.plainMemo(line)));
    }

    /** The part that decides whether the sale took place. */
    public SaleStep outcome() {
        return terms.spent() > 0 ? spending : earning;
    }

    /** What a till is told. A sale that is abandoned is never final, and has failed once nothing is left of it. */
    public SaleStep result() {
        SaleStep outcome = outcome();
        if (!isAbandoned()) {
            return outcome;
        }
        return new SaleStep(
                isEmpty() ? SaleStep.State.FAILED : SaleStep.State.PENDING,
                outcome.transfer(),
                cancelled() ? CANCELLED : outcome.reason());
    }

    /** The undoing of a cancelled sale as one refund, which exists before it is known whether anything was taken. */
    public SaleRefund cancellation() {
        return new SaleRefund(
                terms.id(),
                terms.day(),
                terms.atMillis(),
                null,
                undone(SaleRefund::refunded),
                undone(SaleRefund::takenBack),
                undone(SaleRefund::kept),
                isEmpty() ? SaleStep.DONE : SaleStep.pending(null),
                SaleRefund.Effect.sum(refunds.stream()),
                SaleRefund.Origin.of(null, SaleRefund.Rest.NONE));
    }

    /** Whether the wallet returns it by itself, because it was cancelled or only some of its parts were paid. */
    boolean isAbandoned() {
        return cancelled() || (spending.isFailed() && taken() > 0);
    }

    /** Whether its own transfers have not ended, whatever its refunds do. */
    boolean isWaiting() {
        return spending.isPending() || earning.isPending();
    }

    /** Whether it is paid, and waits only for points that were refused. */
    public boolean isPostponed() {
        return owesPoints() && earning.reason() != null;
    }

    /** Whether the points are to be ordered. A version that gives up refused points may have undone the sale since. */
    boolean owesPoints() {
        return spending.isFinal()
                && earning.isPending()
                && earning.transfer() == null
                && (earning.reason() == null || spentLeft() > 0);
    }

    private boolean isEmpty() {
        return !isPending() && spentLeft() == 0 && earnedLeft() == 0;
    }

    /** What its parts have taken from the card, or may still take. */
    public long taken() {
        return parts.stream()
                .filter(part -> !part.step().isFailed())
                .mapToLong(Part::units)
                .sum();
    }

    /** The transfer that the sale or its last refund waits for. */
    public Optional<TransferId> awaited() {
        return steps().filter(SaleStep::isPending)
                .filter(step -> !(isPostponed() && step.equals(earning)))
                .findFirst()
                .map(SaleStep::transfer);
    }

    boolean isPending() {
        return steps().anyMatch(SaleStep::isPending);
    }

    private Stream<SaleStep> steps() {
        return Stream.concat(Stream.of(spending, earning), requests().stream().map(SaleRefund::step));
    }

    /** The sum of one amount of its final refunds. */
    public long undone(ToLongFunction<SaleRefund> amount) {
        return refunds.stream()
                .filter(each -> each.step().isFinal())
                .mapToLong(amount)
                .sum();
    }

    /** What was spent, and is not returned or being returned. */
    long spentLeft() {
        return left(taken(), SaleRefund::refunded);
    }

    /** What was earned, and no refund has dealt with. */
    long earnedLeft() {
        return left(earning.isFailed() ? 0 : terms.earned(), each -> each.takenBack() + each.kept());
    }

    private long left(long whole, ToLongFunction<SaleRefund> amount) {
        return Math.max(
                0,
                whole
                        - refunds.stream()
                                .filter(each -> !each.step().isFailed())
                                .mapToLong(amount)
                                .sum());
    }

    /** Whether refunds have left nothing of it. */
    public boolean isUndone() {
        return !refunds.isEmpty() && isEmpty();
    }

    /** Whether it has a refund that is final or still on its way. */
    boolean hasRefund() {
        return requests().stream().anyMatch(each -> !each.step().isFailed());
    }

    Sale with(SaleRefund next) {
        return withRefunds(Stream.concat(refunds.stream(), Stream.of(next)).toList());
    }

    public Sale withRefunds(List<SaleRefund> all) {
        return new Sale(terms, spending, earning, all, parts, cancelledBy);
    }

    /** Its refunds as a till sees them: each request is one, however many transactions it takes. */
    public List<SaleRefund> requests() {
        return SaleRefund.byRequest(refunds);
    }

    /** The earned points that the card's next credits have to pay back. */
    public long owed() {
        return earning.isFailed() ? 0 : Math.max(0, undone(SaleRefund::owed));
    }

    public Optional<SaleRefund> refund(String id) {
        return requests().stream().filter(each -> each.id().equals(id)).findFirst();
    }

    public Optional<SaleRefund> refundWithKey(String key) {
        return refund(SaleRefund.id(this, key));
    }
}
