package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.asset.LotSums;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The lots that one transaction returns to a card and takes from it.
 *
 * <p>Earned points that are spent are taken from other lots, or stay owed. The card's <i>shift</i> remembers both: it is
 * positive for the lot that should have paid, and negative for one that has paid instead. Points that return to a lot
 * with a positive shift settle the debt, or go to the lot that has paid. So the order of refunds changes no last day.
 *
 * @param fromHeld taken from what the card has already
 * @param fromReturned taken from {@code returned}
 */
record RefundLots(LotSums returned, LotSums fromHeld, LotSums fromReturned) {

    /**
     * Chooses the lots.
     *
     * @param held the card's lots that have not expired
     * @param earned the points that this refund takes back. The shift does not contain them yet
     * @param spent the points that it returns, in the lots from which they were spent
     * @param wanted the most to take, for this refund and for debts
     */
    static RefundLots choose(LotSums held, LotSums shift, LotSums earned, LotSums spent, long wanted, Day today) {
        LotSums fromHeld = held.within(earned).earliest(wanted);
        LotSums due = shift.plus(earned);
        fromHeld =
                fromHeld.plus(held.minus(fromHeld).within(due.minus(fromHeld)).earliest(wanted - fromHeld.total()));
        LotSums excess = spent.within(due.minus(fromHeld));
        LotSums fromReturned = excess.earliest(wanted - fromHeld.total());
        LotSums returned = spent.plus(exchange(excess.minus(fromReturned), fromHeld.minus(due), today));

        fromHeld = fromHeld.plus(held.minus(fromHeld).earliest(wanted - fromHeld.total() - fromReturned.total()));
        LotSums free = returned.minus(fromReturned);
        LotSums others = free.minus(free.before(today)).earliest(wanted - fromHeld.total() - fromReturned.total());
        return new RefundLots(returned, fromHeld, fromReturned.plus(others));
    }

    /**
     * The part of a card's shift that concerns one sale. A sale cannot have spent points that were missing before it.
     *
     * @param since how each refund since that sale has changed the shift
     */
    static LotSums shiftFor(LotSums shift, List<LotSums> since) {
        NavigableMap<Day, Long> lots = new TreeMap<>(shift.amounts());
        lots.replaceAll((day, units) -> Math.min(
                units,
                since.stream().mapToLong(each -> Math.max(0, each.get(day))).sum()));
        return new LotSums(lots);
    }

    /** Replaces points by those that have paid for them. Expired points get the earliest of these. */
    private static LotSums exchange(LotSums excess, LotSums paid, Day today) {
        long expired = excess.before(today).total();
        LotSums back = paid.latest(excess.total() - expired);
        back = back.plus(paid.minus(back).earliest(expired));
        return back.minus(excess.latest(back.total()));
    }

    LotSums taken() {
        return fromHeld.plus(fromReturned);
    }

    /** The returned points whose last day has passed, and that settle nothing. */
    LotSums lapsed(Day today) {
        return returned.minus(fromReturned).before(today);
    }
}
