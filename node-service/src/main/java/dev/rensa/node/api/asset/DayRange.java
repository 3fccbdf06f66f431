package dev.rensa.node.api.asset;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.service.http.ProblemException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A period of an asset's days, both included.
 *
 * @param to not before {@code from}
 */
record DayRange(Day from, Day to) {

    /** The period of a statement. By default it ends today, and begins on the first day of its last month. */
    static DayRange ofStatement(@Nullable String from, @Nullable String to, Day today) {
        return of(
                from,
                to,
                today,
                last -> Day.of(LocalDate.ofEpochDay(last.number()).withDayOfMonth(1)));
    }

    /** By default all days on which a lot can have ended, or can end. */
    static DayRange ofCalendar(@Nullable String from, @Nullable String to, Day today) {
        Day furthest = new Day(Math.min(today.number() + OperationRules.MAX_DAYS_AHEAD, Day.LAST.number()));
        return of(from, to, furthest, _ -> new Day(0));
    }

    private static DayRange of(
            @Nullable String from, @Nullable String to, Day usualEnd, Function<Day, Day> usualStart) {
        if (from == null) {
            Day last = to == null ? usualEnd : day("to", to);
            return new DayRange(usualStart.apply(last), last);
        }
        Day first = day("from", from);
        if (to == null) {
            return new DayRange(first, usualEnd.isBefore(first) ? first : usualEnd);
        }
        Day last = day("to", to);
        if (last.isBefore(first)) {
            throw ProblemException.malformed(
                    "the period ends before it begins: `to` is " + last + ", `from` is " + first);
        }
        return new DayRange(first, last);
    }

    /** Reads a parameter such as {@code 2027-03-31}. */
    static Day day(String parameter, String text) {
        try {
            return Day.of(LocalDate.parse(text));
        } catch (DateTimeException | MalformedException _) {
            throw ProblemException.malformed(
                    "`" + parameter + "` must be a day that exists in the years 1970 to 9999, written like 2027-03-31");
        }
    }
}
