package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Amounts by last days, the earliest first. An amount may be negative, and is never 0. */
public record LotSums(NavigableMap<Day, Long> amounts) {

    public static final LotSums NONE = new LotSums(new TreeMap<>());

    public LotSums {
        NavigableMap<Day, Long> copy = new TreeMap<>(amounts);
        copy.values().removeIf(units -> units == 0);
        amounts = Collections.unmodifiableNavigableMap(copy);
    }

    public static LotSums of(Day day, long units) {
        return new LotSums(new TreeMap<>(Map.of(day, units)));
    }

    public static LotSums of(List<? extends Movement> operations) {
        NavigableMap<Day, Long> sums = new TreeMap<>();
        operations.forEach(each -> sums.merge(each.lastDay(), each.amount(), Long::sum));
        return new LotSums(sums);
    }

    public long get(Day day) {
        return amounts.getOrDefault(day, 0L);
    }

    public long total() {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    public LotSums plus(LotSums other) {
        return combined(other, 1);
    }

    public LotSums minus(LotSums other) {
        return combined(other, -1);
    }

    private LotSums combined(LotSums other, int sign) {
        NavigableMap<Day, Long> sums = new TreeMap<>(amounts);
        other.amounts.forEach((day, units) -> sums.merge(day, sign * units, Long::sum));
        return new LotSums(sums);
    }

    public LotSums before(Day day) {
        return new LotSums(amounts.headMap(day, false));
    }

    /** Up to so many units of the positive amounts, the earliest first. */
    public LotSums earliest(long units) {
        return first(amounts, units);
    }

    /** The same, the latest first. */
    public LotSums latest(long units) {
        return first(amounts.descendingMap(), units);
    }

    private static LotSums first(Map<Day, Long> ordered, long units) {
        NavigableMap<Day, Long> chosen = new TreeMap<>();
        long left = Math.max(0, units);
        for (Map.Entry<Day, Long> lot : ordered.entrySet()) {
            long taken = Math.clamp(lot.getValue(), 0, left);
            chosen.put(lot.getKey(), taken);
            left -= taken;
        }
        return new LotSums(chosen);
    }

    /** For each day the smaller amount, where both are positive. */
    public LotSums within(LotSums other) {
        NavigableMap<Day, Long> common = new TreeMap<>(amounts);
        common.replaceAll((day, units) -> Math.max(0, Math.min(units, other.get(day))));
        return new LotSums(common);
    }

    /** Moves the amounts of earlier days to today, because an operation cannot name a lot that has expired. */
    public LotSums living(Day today) {
        LotSums expired = before(today);
        return minus(expired).plus(of(today, expired.total()));
    }

    /** The stored form, such as {@code 20517:-5 20697:5}. */
    public String toText() {
        return amounts.entrySet().stream()
                .map(lot -> lot.getKey().number() + ":" + lot.getValue())
                .collect(Collectors.joining(" "));
    }

    public static LotSums fromText(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        NavigableMap<Day, Long> sums = new TreeMap<>();
        for (String lot : text.split(" ", -1)) {
            String[] fields = lot.split(":", 2);
            sums.put(new Day(Integer.parseInt(fields[0])), Long.parseLong(fields[1]));
        }
        return new LotSums(sums);
    }
}
