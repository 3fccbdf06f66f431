package dev.rensa.client.joint;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** One account's standing and valid lots of one asset. Mutable, for the thread that makes a proposal. */
final class Holding {

    private final NavigableMap<Day, Long> lots = new TreeMap<>();

    boolean isMember;
    boolean isFrozen;

    /** A proposal with a later nonce can spend what the ledger does not have yet, so a lot may become negative. */
    void add(Day lastDay, long units) {
        lots.merge(lastDay, units, Long::sum);
    }

    long units(Day lastDay) {
        return lots.getOrDefault(lastDay, 0L);
    }

    long total() {
        return lots.values().stream().mapToLong(units -> Math.max(0, units)).sum();
    }

    /**
     * Chooses the lots that expire first. It changes nothing.
     *
     * @param earliest skips lots that expire before this day
     * @param leastUnits skips smaller lots. A hold needs its whole amount from one lot
     * @return units by last day; empty if the lots do not cover the amount
     */
    NavigableMap<Day, Long> choose(long units, Day earliest, long leastUnits) {
        NavigableMap<Day, Long> chosen = new TreeMap<>();
        long missing = units;
        for (Map.Entry<Day, Long> lot : lots.tailMap(earliest, true).entrySet()) {
            if (missing > 0 && lot.getValue() >= leastUnits) {
                long part = Math.min(missing, lot.getValue());
                chosen.put(lot.getKey(), part);
                missing -= part;
            }
        }
        return missing == 0 ? chosen : new TreeMap<>();
    }
}
