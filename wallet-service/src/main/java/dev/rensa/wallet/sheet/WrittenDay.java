package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.TableFault.Kind;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Last days as people and spreadsheets write them. */
public final class WrittenDay {

    private static final String NEVER = "never";

    /** Databases that need a date in every row use the last possible one for "never". */
    private static final LocalDate END_OF_TIME = LocalDate.of(9999, 12, 31);

    private static final Set<String> NO_END = Set.of(NEVER, "無期限");

    /** The beginning or the end of a day, as exports add it. Any other time may belong to another zone. */
    private static final Pattern WHOLE_DAY =
            Pattern.compile("[ t](0?0:00(:00(\\.0+)?)?|23:59(:59(\\.[0-9]+)?)?) ?(z|utc|[+-][0-9]{2}(:?[0-9]{2})?)?$");

    private static final Pattern YEAR_FIRST = Pattern.compile("([0-9]{4})[-/.年]([0-9]{1,2})[-/.月]([0-9]{1,2})日?");
    private static final Pattern COMPACT = Pattern.compile("([0-9]{4})([0-9]{2})([0-9]{2})");
    private static final Pattern YEAR_LAST = Pattern.compile("([0-9]{1,2})([-/.])([0-9]{1,2})\\2([0-9]{4})");

    private static final int MONTHS = 12;

    /** Messages quote at most so many characters. */
    private static final int MAX_QUOTED = 40;

    private WrittenDay() {}

    /**
     * A date such as {@code 2027-03-31}, or {@code never}.
     *
     * @throws SheetException if the text is no date, or could be two
     */
    public static String read(String cell) {
        String text = WHOLE_DAY.matcher(Columns.plain(cell)).replaceFirst("");
        if (NO_END.contains(text)) {
            return NEVER;
        }
        try {
            LocalDate day = yearFirst(text).or(() -> yearLast(text)).orElseThrow(() -> unreadable(cell));
            return day.equals(END_OF_TIME) ? NEVER : day.toString();
        } catch (DateTimeException e) {
            throw unreadable(cell);
        }
    }

    private static Optional<LocalDate> yearFirst(String text) {
        return Stream.of(YEAR_FIRST.matcher(text), COMPACT.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .map(parts -> LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3)));
    }

    /** With points the day comes first everywhere. With other signs it depends on the country. */
    private static Optional<LocalDate> yearLast(String text) {
        Matcher parts = YEAR_LAST.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = number(parts, 1);
        int second = number(parts, 3);
        int year = number(parts, 4);
        if (parts.group(2).equals(".") || first > MONTHS || first == second) {
            return Optional.of(LocalDate.of(year, second, first));
        }
        if (second > MONTHS) {
            return Optional.of(LocalDate.of(year, first, second));
        }
        LocalDate monthFirst = LocalDate.of(year, first, second);
        LocalDate dayFirst = LocalDate.of(year, second, first);
        throw Kind.AMBIGUOUS_DAY.refusal(
                "`" + text + "` can mean " + monthFirst + " or " + dayFirst + ": write the year first",
                text,
                monthFirst,
                dayFirst);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }

    private static SheetException unreadable(String cell) {
        String quoted = cell.substring(0, Math.min(cell.length(), MAX_QUOTED));
        return Kind.WRONG_DAY.refusal("`" + quoted + "` is not an expiry date such as 2027-03-31 or never", quoted);
    }
}
