package dev.rensa.explorer.web;

import dev.rensa.protocol.api.asset.AssetDaysView;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The charts of an asset's page. Amounts are in the asset's smallest unit.
 *
 * @param curve the days on which the outstanding amount changed, and today
 * @param dues what expires, by day, or by month where there are many days
 * @param later what expires after the listed ones
 * @param never what does not expire
 */
public record AssetSheet(List<DayRow> curve, List<Due> dues, long later, long never) {

    /** Rows of the list of expiries. */
    private static final int MAX_DUES = 8;

    private static final int MONTH_CHARACTERS = 7;

    /**
     * One day.
     *
     * @param outstanding at its end; for today, now
     */
    public record DayRow(String day, long issued, long redeemed, long expired, long outstanding) {

        /** The day as a time in UTC, for the chart. */
        public long millis() {
            return LocalDate.parse(day).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        }
    }

    /** What expires on a day or in a month. */
    public record Due(String when, long amount) {}

    static AssetSheet of(AssetDaysView days) {
        List<DayRow> curve = curve(days);
        List<AssetDaysView.DayFigures> future = days.days().stream()
                .filter(day -> day.due() > 0 && day.day().compareTo(days.today()) >= 0)
                .toList();
        Map<String, Long> sums = new TreeMap<>();
        future.forEach(day -> sums.merge(
                future.size() > MAX_DUES ? day.day().substring(0, MONTH_CHARACTERS) : day.day(), day.due(), Long::sum));
        return new AssetSheet(
                curve,
                sums.entrySet().stream()
                        .limit(MAX_DUES)
                        .map(it -> new Due(it.getKey(), it.getValue()))
                        .toList(),
                sums.values().stream().skip(MAX_DUES).mapToLong(Long::longValue).sum(),
                curve.getLast().outstanding()
                        - future.stream()
                                .mapToLong(AssetDaysView.DayFigures::due)
                                .sum());
    }

    private static List<DayRow> curve(AssetDaysView days) {
        List<DayRow> rows = new ArrayList<>();
        long outstanding = days.opening().outstanding();
        for (AssetDaysView.DayFigures day : days.days()) {
            int sinceToday = day.day().compareTo(days.today());
            if (sinceToday <= 0) {
                long expired = sinceToday < 0 ? day.due() : 0;
                outstanding += day.issued() - day.redeemed() - expired;
                rows.add(new DayRow(day.day(), day.issued(), day.redeemed(), expired, outstanding));
            }
        }
        if (rows.isEmpty() || !rows.getLast().day().equals(days.today())) {
            rows.add(new DayRow(days.today(), 0, 0, 0, outstanding));
        }
        // A line needs a start, also on an asset's first day.
        rows.addFirst(new DayRow(
                LocalDate.parse(rows.getFirst().day()).minusDays(1).toString(),
                0,
                0,
                0,
                days.opening().outstanding()));
        return rows;
    }
}
