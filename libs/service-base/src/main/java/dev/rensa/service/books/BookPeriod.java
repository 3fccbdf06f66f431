package dev.rensa.service.books;

import dev.rensa.service.http.ProblemException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The period that the parameters {@code from}, {@code to} and {@code zone} name. Each end is a month, a date or a time.
 * A month or a date belongs to the period completely. Every parser throws the problem {@code malformed-request}.
 *
 * @param fromMillis the first millisecond; {@link #NO_START} without {@code from}
 * @param untilMillis the first millisecond after the period; {@link #NO_END} without {@code to}
 */
public record BookPeriod(long fromMillis, long untilMillis, ZoneId zone) {

    public static final long NO_START = Long.MIN_VALUE;
    public static final long NO_END = Long.MAX_VALUE;
    public static final BookPeriod ALWAYS = new BookPeriod(NO_START, NO_END, ZoneOffset.UTC);

    /** Descriptions of the parameters, for OpenAPI documents. */
    public static final String FROM = "Start of the period: a date (`2027-03-01`), a month, or a time (RFC 3339)";

    public static final String TO = "End of the period: its last date (`2027-03-31`) or month, or the time after it";
    public static final String AT = "The end of this date (`2027-03-31`) or month, or just before this time (RFC 3339)";
    public static final String ZONE = "Time zone of dates, such as `Asia/Tokyo` or `+09:00`. Default: UTC";

    private static final Pattern MONTH = Pattern.compile("[0-9]{4}-[0-9]{2}");
    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern LOCAL_TIME = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9:.]{5,18}");
    private static final Pattern TIME = Pattern.compile(LOCAL_TIME.pattern() + "([Zz]|[+-][0-9:]{2,8})");

    public static BookPeriod parse(@Nullable String from, @Nullable String to, @Nullable String zone) {
        ZoneId place = parseZone(zone);
        long start = from == null ? NO_START : millis("from", from, place, 0);
        long end = to == null ? NO_END : millis("to", to, place, 1);
        if (start >= end) {
            throw ProblemException.malformed("`from` must not be after `to`");
        }
        return new BookPeriod(start, end, place);
    }

    /** The first millisecond that a balance {@code at} leaves out. It is the end of a period with {@code to=at}. */
    public static long parseAt(String at, ZoneId zone) {
        return millis("at", at, zone, 1);
    }

    /** A region or an offset; UTC for null. */
    public static ZoneId parseZone(@Nullable String zone) {
        try {
            return zone == null ? ZoneOffset.UTC : ZoneId.of(withPlus(zone));
        } catch (DateTimeException e) {
            throw ProblemException.malformed("`zone` must be a time zone such as `Asia/Tokyo`, `UTC` or `+09:00`");
        }
    }

    /** @param after 0 for the start of a date or month, 1 for the start of the next one */
    private static long millis(String name, String given, ZoneId zone, int after) {
        String text = withPlus(given);
        try {
            if (MONTH.matcher(text).matches()) {
                return startOf(YearMonth.parse(text).plusMonths(after).atDay(1), zone);
            }
            if (DATE.matcher(text).matches()) {
                return startOf(LocalDate.parse(text).plusDays(after), zone);
            }
            if (LOCAL_TIME.matcher(text).matches()) {
                return roundedUp(LocalDateTime.parse(text).atZone(zone).toInstant());
            }
            if (TIME.matcher(text).matches()) {
                return roundedUp(OffsetDateTime.parse(text).toInstant());
            }
        } catch (DateTimeException e) {
            // A date that does not exist is refused like any other invalid text.
        }
        throw ProblemException.malformed(
                "`" + name
                        + "` must be a date such as 2027-03-31, a month such as 2027-03, or a time such as 2027-03-31T09:00:00Z");
    }

    /** A plus sign that a client did not encode arrives as a space. */
    private static String withPlus(String text) {
        return text.replace(' ', '+');
    }

    private static long startOf(LocalDate date, ZoneId zone) {
        return date.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /** Times of payments are whole milliseconds, so the next one divides them in the same way. */
    private static long roundedUp(Instant time) {
        return time.plusNanos(999_999).toEpochMilli();
    }

    public boolean hasStart() {
        return fromMillis != NO_START;
    }

    public boolean hasEnd() {
        return untilMillis != NO_END;
    }

    public boolean contains(long timeMillis) {
        return timeMillis >= fromMillis && timeMillis < untilMillis;
    }
}
