package dev.rensa.wallet.sheet;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/** Finds a number such as 1,000 whose comma was taken for a separator, so that its end stands in the next column. */
final class SplitNumber {

    private static final Pattern BEGINNING = Pattern.compile("[^0-9]*[0-9][0-9.]*");

    /** Thousands or decimals, perhaps with a unit. Only a number that begins with 0 is certainly no fee. */
    private static final Pattern END_IN_MEMO = Pattern.compile("[0-9]{1,3}(\\.[0-9]+)?( ?([a-z]{2,12}|円|コイン))?");

    private static final Pattern END_IN_NUMBER = Pattern.compile("0[0-9]+(\\.[0-9]+)?[^0-9]*");

    private SplitNumber() {}

    /**
     * Says what is ambiguous in a row; null if nothing is. Quotes or a space between the two cells make it certain.
     *
     * @param table the text that the row was parsed from
     */
    static @Nullable String find(CSVRecord row, List<String> names, TableKind kind, String table) {
        for (int i = 1; i < Math.min(row.size(), names.size()); i++) {
            // Exports often have small numbers beside the amount. A full row shows that none has moved the others.
            boolean mayHaveMoved = row.size() < names.size() || i == names.size() - 1;
            boolean isText =
                    names.get(i).equals(Columns.MEMO) || (mayHaveMoved && !Columns.NUMBERS.contains(names.get(i)));
            Pattern end = isText ? END_IN_MEMO : END_IN_NUMBER;
            String joined = row.get(i - 1) + "," + row.get(i);
            if (Columns.NUMBERS.contains(names.get(i - 1))
                    && kind.has(names.get(i - 1))
                    && BEGINNING.matcher(Columns.plain(row.get(i - 1))).matches()
                    && end.matcher(Columns.plain(row.get(i))).matches()
                    && textOf(row, table).contains(joined)) {
                return "`" + joined + "` can be one number or two cells: write the number without groups and with a"
                        + " decimal point, or put the " + names.get(i) + " in quotes";
            }
        }
        return null;
    }

    /** The lines of a row as they were written. */
    private static String textOf(CSVRecord row, String table) {
        int start = (int) row.getCharacterPosition();
        int end = Math.min(
                table.length(), start + row.stream().mapToInt(String::length).sum());
        while (end < table.length() && table.charAt(end) != '\n' && table.charAt(end) != '\r') {
            end++;
        }
        return table.substring(start, end);
    }
}
