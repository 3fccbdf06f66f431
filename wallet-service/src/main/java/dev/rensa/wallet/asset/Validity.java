package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.Day;
import java.time.LocalDate;

/**
 * How long the lots of an asset last if an issue names no last day. The day of the issue counts as the first day.
 *
 * @param months 0 if it is counted in days, or has no end
 * @param days 0 if it is counted in months, or has no end
 * @param monthEnd whether the last day is rounded down to the end of a month
 */
public record Validity(int months, int days, boolean monthEnd) {

    public static final Validity FOREVER = new Validity(0, 0, false);

    /** Twenty years, like the protocol's limit for a last day. */
    public static final int MAX_MONTHS = 240;

    /** The last day of a lot that is issued on a day. */
    public Day lastDay(Day issued) {
        LocalDate first = issued.date().orElseThrow();
        if (months == 0) {
            return days == 0 ? Day.NEVER : Day.of(first.plusDays(days - 1L));
        }
        LocalDate later = first.plusMonths(months);
        // A month that lacks the day of the issue counts up to its end.
        LocalDate last = later.getDayOfMonth() < first.getDayOfMonth() ? later : later.minusDays(1);
        return Day.of(monthEnd ? last.plusDays(1).withDayOfMonth(1).minusDays(1) : last);
    }

    /** In words, for the audit log. */
    public String describe() {
        if (months == 0) {
            return days == 0 ? "no end" : days + " days";
        }
        return months + " months" + (monthEnd ? ", rounded down to the end of a month" : "");
    }
}
