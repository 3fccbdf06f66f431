package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.request.Where;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The days that a list or a statement covers. */
public final class PeriodOptions {

    public static final String NOT_OVER = "The period is not over, so the figures can still change.";

    @Option(names = "--month", paramLabel = "MONTH", description = "a month such as 2026-11, or this, or last")
    @Nullable
    String month;

    @Option(names = "--from", paramLabel = "DAY", description = "the first day, such as 2026-11-01")
    @Nullable
    LocalDate from;

    @Option(names = "--to", paramLabel = "DAY", description = "the last day")
    @Nullable
    LocalDate to;

    /** Both days are included. */
    public record Days(LocalDate first, LocalDate last) {

        @Override
        public String toString() {
            return first + " to " + last;
        }
    }

    /** The chosen days. By default they end today, and begin with the month of their end. */
    public Days days(LocalDate today) {
        if (month != null) {
            if (from != null || to != null) {
                throw CommandFailure.usage("Give either --month, or --from and --to.");
            }
            YearMonth chosen = switch (month) {
                case "this" -> YearMonth.from(today);
                case "last" -> YearMonth.from(today).minusMonths(1);
                default -> ArgumentTypes.parse(month, YearMonth::parse, "a month such as 2026-11");
            };
            return new Days(chosen.atDay(1), chosen.atEndOfMonth());
        }
        LocalDate last = to == null ? today : to;
        LocalDate first = from == null ? last.withDayOfMonth(1) : from;
        if (first.isAfter(last)) {
            throw CommandFailure.usage(
                    "The first day, " + first + ", is after the last, " + last + ". Check --from and --to.");
        }
        return new Days(first, last);
    }

    /** Whether the user has named a bound. */
    public boolean isGiven() {
        return month != null || from != null || to != null;
    }

    /** Limits a list by the bounds that were given, without defaults. */
    public Where limit(Where where, LocalDate today, ZoneId zone) {
        if (month != null || (from != null && to != null)) {
            Days days = days(today);
            return where.days(days.first(), days.last(), zone);
        }
        if (from != null) {
            return where.with("from", from.toString()).zone(zone);
        }
        return to == null ? where : where.with("to", to.toString()).zone(zone);
    }
}
