package dev.rensa.protocol.execution;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.CalendarKey;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import java.util.ArrayList;
import java.util.List;

/**
 * The totals of an asset by day. Each issue and redemption is added to sums over 1, 32 and 1,024 days. The totals at
 * the end of any day then take about 80 entries, and the end of a day changes no entry.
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
        long expired = atStartOf(asset.definition().dayAt(timeMillis), asset.id(), state)
                .expired();
        return AssetTotals.of(asset.issued(), asset.redeemed(), expired);
    }

    /** The figures of one day. */
    public static CalendarSum on(Day day, AssetId asset, StateReader state) {
        return (CalendarSum) state.entry(CalendarKey.covering(asset, 0, day));
    }

    private static AssetTotals before(int dayNumber, AssetId asset, StateReader state) {
        List<StateKey> keys = new ArrayList<>();
        int first = 0;
        for (int level = CalendarKey.LEVELS - 1; level >= 0; level--) {
            int end = dayNumber >> (CalendarKey.LEVEL_BITS * level);
            for (int index = first; index < end; index++) {
                keys.add(new CalendarKey(asset, level, index));
            }
            first = end << CalendarKey.LEVEL_BITS;
        }
        long issued = 0;
        long redeemed = 0;
        long expired = 0;
        for (StateEntry entry : state.entries(keys)) {
            CalendarSum sum = (CalendarSum) entry;
            issued += sum.issued();
            redeemed += sum.redeemed();
            expired += sum.due();
        }
        return AssetTotals.of(issued, redeemed, expired);
    }

    /** R-A13: records an issue or a redemption of today, which changes what is due on the lot's last day. */
    static void add(AssetState asset, Day today, Day lastDay, long issued, long redeemed, StateOverlay state) {
        state.put(asset.plus(issued, redeemed));
        for (int level = 0; level < CalendarKey.LEVELS; level++) {
            state.put(sum(asset, level, today, state).plus(issued, redeemed, 0));
            if (!lastDay.isNever()) {
                state.put(sum(asset, level, lastDay, state).plus(0, 0, issued - redeemed));
            }
        }
    }

    private static CalendarSum sum(AssetState asset, int level, Day day, StateReader state) {
        return (CalendarSum) state.entry(CalendarKey.covering(asset.id(), level, day));
    }
}
