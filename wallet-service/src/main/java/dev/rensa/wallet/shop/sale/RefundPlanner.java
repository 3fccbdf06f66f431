package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.EmptyReversal;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.shop.sale.RefundStore.Addition;
import dev.rensa.wallet.shop.sale.SaleRefund.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Plans the next transaction that returns points to a card, or takes earned points from it. It reads nothing itself. */
final class RefundPlanner {

    /** Gets returned points whose last day has passed. It is no point of the curve, so nobody can sign for it. */
    private static final PublicKey NOBODY = PublicKey.ZERO;

    /**
     * A card between two transactions.
     *
     * @param held its lots that have not expired
     * @param shift see {@link RefundLots}
     */
    record Position(AssetDefinition asset, PublicKey account, Day today, LotSums held, LotSums shift) {}

    /**
     * A sale whose earned points may be taken.
     *
     * @param blank becomes its next refund
     */
    record Claim(Sale sale, SaleRefund blank, TransactionId earning) {}

    /**
     * What a request still wants.
     *
     * @param spent the lots to return of the transaction {@code spending}
     * @param earned the points to take back
     * @param forgiven the earned points that are neither taken back nor owed
     */
    record Wish(Claim claim, TransactionId spending, LotSums spent, LotSums earned, LotSums forgiven) {}

    /** Operations with their lots, and one refund for each sale that they concern. That of the wish is the first. */
    record Plan(List<AssetOperation> operations, List<Addition> refunds) {}

    private final Position card;
    private final Wish wish;
    private final List<Claim> debtors;
    private final long ownClaim;
    private final long wanted;

    /** Takes the other sales for which the card owes points, the oldest first. */
    RefundPlanner(Position card, Wish wish, List<Claim> debtors) {
        this.card = card;
        this.wish = wish;
        this.debtors = debtors;
        this.ownClaim = wish.earned().total() + wish.claim().sale().owed();
        this.wanted =
                ownClaim + debtors.stream().mapToLong(it -> it.sale().owed()).sum();
    }

    /** Plans as much as fits into a transaction of a size, whose amounts add up to at most a limit. */
    Plan plan(int maxBytes, long maxUnits) {
        long tooMany = Math.max(wanted, wish.spent().total());
        Plan whole = upTo(tooMany);
        if (fits(whole, maxBytes, maxUnits)) {
            return whole;
        }
        long units = 1;
        while (tooMany - units > 1) {
            long middle = units + (tooMany - units) / 2;
            if (fits(upTo(middle), maxBytes, maxUnits)) {
                units = middle;
            } else {
                tooMany = middle;
            }
        }
        return upTo(units);
    }

    private static boolean fits(Plan plan, int maxBytes, long maxUnits) {
        int bytes = plan.operations().stream().mapToInt(AssetOperation::size).sum();
        long units = LotSums.of(SaleTransfers.only(Movement.class, plan.operations()))
                .total();
        return plan.operations().size() <= AssetBody.MAX_OPERATIONS
                && Transaction.SMALLEST_BYTES + bytes <= maxBytes
                && units <= maxUnits;
    }

    /** Returns at most so many units, and takes at most so many. */
    private Plan upTo(long units) {
        LotSums spent = wish.spent().latest(units);
        RefundLots lots = RefundLots.choose(
                card.held(), card.shift(), wish.earned(), spent, Math.min(units, wanted), card.today());
        Map<Claim, SaleRefund> refunds = new LinkedHashMap<>();
        SaleRefund own = own(lots, spent, units);
        refunds.put(wish.claim(), own);
        long left = own.effect().settled();
        for (Claim debtor : debtors) {
            long paid = Math.min(left, debtor.sale().owed());
            if (paid > 0) {
                refunds.put(debtor, debtor.blank().moving(0, paid, -paid, Effect.owing(-paid)));
            }
            left -= paid;
        }
        return new Plan(
                operations(lots, own, refunds),
                refunds.entrySet().stream()
                        .map(each -> new Addition(each.getKey().sale(), each.getValue()))
                        .toList());
    }

    /** What cannot be taken becomes a debt only in the last transaction of a request. */
    private SaleRefund own(RefundLots lots, LotSums spent, long units) {
        SaleRefund blank = wish.claim().blank();
        long all = lots.taken().total();
        long taken = Math.min(all, ownClaim);
        boolean isLast = spent.total() == blank.origin().rest().spent() && taken < units;
        LotSums earned = isLast ? wish.earned() : wish.earned().earliest(taken);
        long owed = earned.total() - taken;
        LotSums lapsed = lots.lapsed(card.today());
        LotSums shift = earned.plus(lots.returned()).minus(spent).minus(lots.taken());
        Effect effect = card.asset().is(AssetFlag.CONTROLLABLE)
                ? new Effect(owed, all - taken, lapsed.total(), shift, lapsed.minus(wish.forgiven()))
                : Effect.NONE;
        return blank.moving(spent.total(), taken, owed + wish.forgiven().total(), effect);
    }

    /** What the card has already is revoked first. That makes room for the refund below the asset's cap. */
    private List<AssetOperation> operations(RefundLots lots, SaleRefund own, Map<Claim, SaleRefund> refunds) {
        List<AssetOperation> operations = new ArrayList<>();
        List<AssetOperation> afterwards = new ArrayList<>();
        LotSums held = lots.fromHeld();
        LotSums returned = lots.fromReturned().living(card.today());
        for (Map.Entry<Claim, SaleRefund> each : refunds.entrySet()) {
            LotSums first = held.earliest(each.getValue().takenBack());
            LotSums second = returned.earliest(each.getValue().takenBack() - first.total());
            operations.addAll(revokes(each.getKey(), each.getValue(), first));
            afterwards.addAll(revokes(each.getKey(), each.getValue(), second));
            held = held.minus(first);
            returned = returned.minus(second);
        }
        AssetId asset = card.asset().id();
        PublicKey shop = wish.claim().sale().terms().shop();
        String memo = RefundMemo.of(wish.claim().sale(), own);
        lots.returned()
                .living(card.today())
                .amounts()
                .forEach((day, units) ->
                        operations.add(new Refund(asset, card.account(), shop, wish.spending(), day, units, memo)));
        operations.addAll(afterwards);
        if (own.expired() > 0) {
            if (card.asset().is(AssetFlag.MEMBERS_ONLY)) {
                operations.add(new SetStanding(OperationKind.ADMIT, asset, NOBODY, memo));
            }
            // A reclaim takes the earliest lot, which is today's.
            operations.add(new Reclaim(asset, card.account(), NOBODY, Placeholders.NO_LOT, own.expired(), memo));
        }
        if (own.kept() > 0 && own.refunded() == 0 && own.takenBack() == 0) {
            EmptyReversal empty =
                    new EmptyReversal(asset, card.account(), wish.claim().earning());
            operations.add(empty.operation(RefundMemo.details(wish.claim().sale(), own)));
        }
        return operations;
    }

    private List<Revoke> revokes(Claim claim, SaleRefund refund, LotSums lots) {
        Sale.Terms terms = claim.sale().terms();
        String memo = ShopMark.of(terms.shop(), terms.till()).on(RefundMemo.of(claim.sale(), refund));
        return lots.amounts().entrySet().stream()
                .map(lot ->
                        new Revoke(terms.asset(), card.account(), claim.earning(), lot.getKey(), lot.getValue(), memo))
                .toList();
    }
}
