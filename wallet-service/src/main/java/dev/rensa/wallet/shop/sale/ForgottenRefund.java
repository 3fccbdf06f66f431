package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.shop.sale.SaleRefund.Effect;
import dev.rensa.wallet.shop.sale.SaleRefund.Origin;
import dev.rensa.wallet.shop.sale.SaleRefund.Rest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in a block that has undone something of a sale, and that the sale does not show yet.
 *
 * @param operations all of the transaction; none if neither a node nor the database has it
 */
record ForgottenRefund(
        TransactionId id, Day day, long atMillis, long refunded, long revoked, List<AssetOperation> operations) {

    /** The ids of stored refunds derive from it, so it must never change. */
    private static final String UNREAD = "unread ";

    /** Whether a refund was stored without its operations, which alone name its request. */
    static boolean wasUnread(Sale sale, SaleRefund refund) {
        return refund.origin().forgottenTransaction() != null
                && IntStream.range(0, sale.refunds().size())
                        .anyMatch(number -> refund.id().equals(SaleRefund.id(sale, UNREAD + number)));
    }

    /**
     * Reads it as the next refund of a sale.
     *
     * @param accounts those that count as the card's
     * @param cardShift see {@link RefundLots}
     */
    SaleRefund of(Sale sale, SaleTransfers transfers, List<PublicKey> accounts, LotSums cardShift) {
        Set<TransactionId> ids = transfers.ids();
        List<Reversal> own = SaleTransfers.only(Reversal.class, operations).stream()
                .filter(each -> each.asset().equals(sale.terms().asset()) && ids.contains(each.sale()))
                .toList();
        RefundMemo memo = memo(sale, ids).orElse(null);
        List<Refund> refunds = SaleTransfers.only(Refund.class, own);
        LotSums taken = LotSums.of(SaleTransfers.only(Revoke.class, own).stream()
                .filter(each -> accounts.contains(each.holder()))
                .toList());
        long takenBack = own.isEmpty() ? revoked : Math.min(revoked, taken.total());
        RefundMemo.Sums after = sumsAfter(sale, memo, takenBack);
        long owed = after.owed() - sale.owed();
        long kept = after.kept() - sale.undone(SaleRefund::kept);
        LotSums shift = own.isEmpty()
                ? LotSums.of(transfers.earnedDay(), owed)
                : LotSums.of(transfers.earnedDay(), takenBack + owed).minus(taken.earliest(takenBack));
        Effect effect = new Effect(owed, 0, 0, shift, LotSums.of(transfers.earnedDay(), owed - kept));
        if (memo != null && refunded > 0) {
            LotSums earned = LotSums.of(transfers.earnedDay(), takenBack + owed);
            effect = effect.plus(returned(sale, transfers, LotSums.of(refunds), earned, cardShift));
        }
        PublicKey stranger = refunds.stream()
                .map(Refund::recipient)
                .filter(each -> !accounts.contains(each))
                .findFirst()
                .orElse(null);
        return blank(sale, memo, stranger).moving(refunded, takenBack, kept, effect);
    }

    /** The memo of the first operation that names one of a sale's transactions. */
    Optional<RefundMemo> memo(Sale sale, Set<TransactionId> ids) {
        return operations.stream()
                .filter(each -> each.asset().equals(sale.terms().asset()))
                .filter(each -> NamedSale.in(each).filter(ids::contains).isPresent())
                .findFirst()
                .flatMap(first -> RefundMemo.in(first, sale));
    }

    /** Whether a till has taken back or kept earned points of a sale. The ledger then has its earning too. */
    boolean undoesEarning(Sale sale) {
        return operations.stream()
                .anyMatch(each -> RefundMemo.in(each, sale)
                        .filter(memo -> each instanceof Revoke || memo.sums() != null)
                        .isPresent());
    }

    /** A revocation settles the debt first. A memo cannot make the card owe more than the sale has given. */
    private static RefundMemo.Sums sumsAfter(Sale sale, @Nullable RefundMemo memo, long takenBack) {
        RefundMemo.Sums told = memo == null ? null : memo.sums();
        if (told == null) {
            long paid = Math.min(takenBack, sale.owed());
            return new RefundMemo.Sums(sale.undone(SaleRefund::kept) - paid, sale.owed() - paid);
        }
        long most = Math.max(0, sale.terms().earned() - sale.undone(SaleRefund::takenBack) - takenBack);
        long kept = Math.clamp(told.kept(), 0, most);
        return new RefundMemo.Sums(kept, Math.clamp(told.owed(), 0, kept));
    }

    /** Compares the lots that a till's refund has returned with those that were spent. */
    private Effect returned(Sale sale, SaleTransfers transfers, LotSums actual, LotSums earned, LotSums cardShift) {
        LotSums spent = transfers.spendings().stream()
                .map(SaleTransfers::lotsOf)
                .reduce(LotSums.NONE, LotSums::plus)
                .earliest(sale.spentLeft())
                .latest(actual.total());
        long expired = LotSums.of(SaleTransfers.only(Reclaim.class, operations)).total();
        long settled = LotSums.of(SaleTransfers.only(Revoke.class, operations)).total() - revoked;
        // Operations name no expired lot, so the till's choice is made again. What the card held was revoked first.
        List<AssetOperation> first =
                operations.stream().takeWhile(each -> !(each instanceof Refund)).toList();
        LotSums held = LotSums.of(SaleTransfers.only(Revoke.class, first));
        LotSums chosen = RefundLots.choose(held, cardShift, earned, spent, settled + revoked, day)
                .lapsed(day);
        LotSums lapsed = chosen.total() == expired ? chosen : spent.before(day).earliest(expired);
        LotSums shift = actual.minus(lapsed.living(day)).minus(spent.minus(lapsed));
        return new Effect(0, settled, expired, shift, lapsed);
    }

    /** It keeps the id of its request, so that a repetition of that request finds it. */
    private SaleRefund blank(Sale sale, @Nullable RefundMemo memo, @Nullable PublicKey stranger) {
        boolean isNew = memo != null
                && sale.refunds().stream().noneMatch(each -> each.id().equals(memo.id()));
        String kind = operations.isEmpty() ? UNREAD : "found ";
        String name = memo != null && isNew
                ? memo.id()
                : SaleRefund.id(sale, kind + sale.refunds().size());
        Origin origin = Optional.ofNullable(memo)
                .flatMap(it -> sale.refund(it.id()))
                .filter(request -> !request.step().isFailed())
                .map(request -> new Origin(request.id(), request.origin().rest(), id, stranger))
                .orElseGet(() -> new Origin(memo != null && memo.settles() ? name : null, Rest.NONE, id, stranger));
        return SaleRefund.blank(name, day, atMillis, null, origin);
    }
}
