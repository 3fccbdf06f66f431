package dev.rensa.wallet.shop.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.shop.sale.totals.SaleCount;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.shop.sale.totals.TotalsStore;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of hourly sums, and the text in which a sale remembers its part of them. */
final class HourRows {

    private static final List<String> FIGURES =
            List.of("sales", "spent", "earned", "refunds", "refunded", "taken_back", "kept", "owed");

    private static final String KEY = "network, shop, asset, hour, till";

    /** Like {@link DayTotals#plus}, it stops at the largest number. */
    private static final String ADDITION = "# = CASE WHEN excluded.# <= 0 THEN till_hour.# + excluded.#"
            + " WHEN till_hour.# > " + Long.MAX_VALUE + " - excluded.# THEN " + Long.MAX_VALUE
            + " ELSE till_hour.# + excluded.# END";

    private static final String ADD = Sql.insert("till_hour", KEY + ", " + String.join(", ", FIGURES))
            + " ON CONFLICT (" + KEY + ") DO UPDATE SET "
            + FIGURES.stream().map(name -> ADDITION.replace("#", name)).collect(Collectors.joining(", "));

    private HourRows() {}

    /** Adds the differences between the new counts of some sales and their earlier ones. */
    static void replace(Sql sql, List<Map.Entry<TotalsStore.Uncounted, SaleCount>> counts) throws SQLException {
        Map<List<Object>, DayTotals> sums = new HashMap<>();
        for (Map.Entry<TotalsStore.Uncounted, SaleCount> each : counts) {
            Sale.Terms terms = each.getKey().sale().terms();
            SaleCount before = each.getKey().counted();
            SaleCount now = each.getValue();
            before.byHour().forEach((hour, it) -> sums.merge(key(terms, before, hour), it.negated(), DayTotals::plus));
            now.byHour().forEach((hour, it) -> sums.merge(key(terms, now, hour), it, DayTotals::plus));
        }
        // Replicas lock the rows in the same order.
        List<Map.Entry<List<Object>, DayTotals>> rows = sums.entrySet().stream()
                .sorted(Comparator.comparing(row -> row.getKey().toString()))
                .toList();
        sql.batch(ADD, rows, row -> Sql.values(row.getKey(), figures(row.getValue())));
    }

    private static List<Object> key(Sale.Terms terms, SaleCount count, int hour) {
        return List.of(
                terms.network().toHex(), terms.shop().toHex(), terms.asset().toHex(), hour, count.till());
    }

    /** The sums of some hours by till. */
    static Map<String, DayTotals> read(Sql sql, TillDay day, int firstHour, int lastHour) throws SQLException {
        Seller seller = day.seller();
        Map<String, DayTotals> sums = new HashMap<>();
        sql.forEach(
                "SELECT till, " + String.join(", ", FIGURES) + " FROM till_hour WHERE network = ? AND shop = ?"
                        + " AND asset = ? AND hour BETWEEN ? AND ?" + (seller.isTill() ? " AND till = ?" : ""),
                row -> {
                    long[] figures = new long[FIGURES.size()];
                    for (int index = 0; index < figures.length; index++) {
                        figures[index] = row.getLong(FIGURES.get(index));
                    }
                    sums.merge(row.getString("till"), totals(figures), DayTotals::plus);
                },
                day.network().toHex(),
                seller.shop().toHex(),
                day.asset().id().toHex(),
                firstHour,
                lastHour,
                seller.isTill() ? List.of(seller.till()) : List.of());
        return sums;
    }

    /** {@code hour figures,hour figures;till}. */
    static String encode(SaleCount count) {
        return count.byHour().entrySet().stream()
                .map(each -> figures(each.getValue()).stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ", each.getKey() + " ", "")))
                .collect(Collectors.joining(",", "", ";" + count.till()));
    }

    static SaleCount decode(@Nullable String text, int hour) {
        if (text == null) {
            return SaleCount.NONE;
        }
        int end = text.indexOf(';');
        Map<Integer, DayTotals> byHour = new HashMap<>();
        for (String entry : text.substring(0, end).split(",", -1)) {
            long[] numbers =
                    Stream.of(entry.split(" ", -1)).mapToLong(Long::parseLong).toArray();
            byHour.put((int) numbers[0], totals(Arrays.copyOfRange(numbers, 1, numbers.length)));
        }
        return new SaleCount(text.substring(end + 1), hour, byHour);
    }

    /** Only sales that have ended are counted, so nothing is pending or promised. */
    private static List<Long> figures(DayTotals it) {
        return List.of(
                (long) it.sales(),
                it.spent(),
                it.earned(),
                (long) it.refunds(),
                it.refunded(),
                it.takenBack(),
                it.kept(),
                it.owed());
    }

    private static DayTotals totals(long[] it) {
        return new DayTotals((int) it[0], 0, it[1], it[2], (int) it[3], it[4], it[5], it[6], it[7], 0);
    }
}
