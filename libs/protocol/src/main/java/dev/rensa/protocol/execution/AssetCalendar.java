package dev.rensa.protocol.execution;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.CalendarKey;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.ReversalKey;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import java.util.ArrayList;
import java.util.List;

/**
 * The totals of an asset by day. Each issue and redemption is added to sums over 1, 32 and 1,024 days. The totals at
 * the end of any day then take about 80 entries, and the end of a day changes no entry. Refunds and revocations have
 * sums of their own, which the totals subtract. Those double the entries of an asset that has any.
 */
public final class AssetCalendar {

    private AssetCalendar() {}

    /**
     * The totals at the end of a day, when the lots with this last day have expired. They never change once the day is
     * over. For a later day they assume that nothing else happens.
     */
    public static AssetTotals atEndOf(Day day, AssetId asset, StateReader state) {
        return before(Math.min(day.number(), Day.LAST.number()) + 1, asset, state);
    }

    /** The totals when a day begins. */
    public static AssetTotals atStartOf(Day day, AssetId asset, StateReader state) {
        return before(Math.min(day.number(), Day.LAST.number()), asset, state);
    }

    /** The totals at a time that is not before the state's block. */
    public static AssetTotals at(long timeMillis, AssetState asset, StateReader state) {
        long expired = 0;
        for (StateEntry entry : state.entries(
                List.copyOf(daysBefore(asset.definition().dayAt(timeMillis).number(), asset.id())))) {
            expired += ((CalendarSum) entry).due();
        }
        ReversalSum reversed = state.reversed(asset.id());
        return AssetTotals.of(asset.issued() - reversed.revoked(), asset.redeemed() - reversed.refunded(), expired);
    }

    /** What was refunded and revoked in a period, both days included. The result has the key of the total. */
    public static ReversalSum reversed(Day from, Day to, AssetId asset, StateReader state) {
        ReversalSum earlier = reversed(daysBefore(from.number(), asset), asset, state);
        return reversed(daysBefore(to.number() + 1, asset), asset, state).plus(-earlier.refunded(), -earlier.revoked());
    }

    private static ReversalSum reversed(List<CalendarKey> days, AssetId asset, StateReader state) {
        ReversalSum all = ReversalKey.total(asset).absent();
        if (!state.reversed(asset).isEmpty()) {
            for (StateEntry entry :
                    state.entries(days.stream().<StateKey>map(ReversalKey::new).toList())) {
                ReversalSum sum = (ReversalSum) entry;
                all = all.plus(sum.refunded(), sum.revoked());
            }
        }
        return all;
    }

    private static AssetTotals before(int dayNumber, AssetId asset, StateReader state) {
        List<CalendarKey> days = daysBefore(dayNumber, asset);
        long issued = 0;
        long redeemed = 0;
        long expired = 0;
        for (StateEntry entry : state.entries(List.copyOf(days))) {
            CalendarSum sum = (CalendarSum) entry;
            issued += sum.issued();
            redeemed += sum.redeemed();
            expired += sum.due();
        }
        ReversalSum reversed = reversed(days, asset, state);
        return AssetTotals.of(issued - reversed.revoked(), redeemed - reversed.refunded(), expired);
    }

    private static List<CalendarKey> daysBefore(int dayNumber, AssetId asset) {
        List<CalendarKey> keys = new ArrayList<>();
        int first = 0;
        for (int level = CalendarKey.LEVELS - 1; level >= 0; level--) {
            int end = dayNumber >> (CalendarKey.LEVEL_BITS * level);
            for (int index = first; index < end; index++) {
                keys.add(new CalendarKey(asset, level, index));
            }
            first = end << CalendarKey.LEVEL_BITS;
        }
        return keys;
    }

    /** R-A13: records an issue or a redemption of today, which changes what is due on the lot's last day. */
    static void add(AssetState asset, Day today, Day lastDay, long issued, long redeemed, StateOverlay state) {
        state.put(asset.plus(issued, redeemed));
        for (int level = 0; level < CalendarKey.LEVELS; level++) {
            state.put(sum(asset.id(), level, today, state).plus(issued, redeemed, 0));
        }
        addDue(asset.id(), lastDay, issued - redeemed, state);
    }

    /** R-A19: records a refund or a revocation of today in the same way. */
    static void reverse(AssetId asset, Day today, Day lastDay, long refunded, long revoked, StateOverlay state) {
        state.put(state.reversed(asset).plus(refunded, revoked));
        for (int level = 0; level < CalendarKey.LEVELS; level++) {
            ReversalSum sum = (ReversalSum) state.entry(new ReversalKey(CalendarKey.covering(asset, level, today)));
            state.put(sum.plus(refunded, revoked));
        }
        addDue(asset, lastDay, refunded - revoked, state);
    }

    private static void addDue(AssetId asset, Day lastDay, long amount, StateOverlay state) {
        for (int level = 0; level < CalendarKey.LEVELS && !lastDay.isNever(); level++) {
            state.put(sum(asset, level, lastDay, state).plus(0, 0, amount));
        }
    }

    private static CalendarSum sum(AssetId asset, int level, Day day, StateReader state) {
        return (CalendarSum) state.entry(CalendarKey.covering(asset, level, day));
    }
}
