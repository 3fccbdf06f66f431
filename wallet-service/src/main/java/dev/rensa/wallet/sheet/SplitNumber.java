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

    private static final Pattern TWO_NUMBERS = Pattern.compile("[0-9][0-9.]*,[0-9][0-9.]*");
    private static final Pattern THOUSANDS = Pattern.compile("[^0-9]*[1-9][0-9]{0,2},[0-9]{3}(\\.[0-9]+)?[^0-9]*");

    private SplitNumber() {}

    /**
     * Says what is ambiguous in a row; null if nothing is. Quotes or a space between the two cells make it certain.
     *
     * @param hasHeadings without them, a number after the amount is never certain
     * @param table the text that the row was parsed from
     */
    static @Nullable String find(
            CSVRecord row, List<Sheet.Column> columns, TableForm form, boolean hasHeadings, String table) {
        for (int i = 1; i < Math.min(row.size(), columns.size()); i++) {
            if (!Columns.NUMBERS.contains(columns.get(i - 1).name())) {
                continue;
            }
            String name = columns.get(i).name();
            // Exports often have small numbers beside the amount. A full row shows that none has moved the others.
            boolean mayHaveMoved = row.size() < columns.size() || i == columns.size() - 1;
            boolean isText = name.equals(Columns.MEMO) || (mayHaveMoved && !Columns.NUMBERS.contains(name));
            Pattern end = isText ? END_IN_MEMO : END_IN_NUMBER;
            String joined = row.get(i - 1) + "," + row.get(i);
            // A balance of whole points has no decimals, so a count of visits or a phone number may follow it.
            boolean isWhole = form.kind() == TableKind.CUSTOMERS && form.decimals() == 0;
            boolean isThousands = THOUSANDS.matcher(Columns.plain(joined)).matches();
            boolean maySpill = BEGINNING.matcher(Columns.plain(row.get(i - 1))).matches()
                    && (end.matcher(Columns.plain(row.get(i))).matches() || (isThousands && name.equals(Columns.FEE)))
                    && (!isWhole || isThousands)
                    && textOf(row, table).contains(joined);
            if (maySpill || (!hasHeadings && TWO_NUMBERS.matcher(joined).matches())) {
                return "`" + joined + "` can be one number or two cells: write the number without groups"
                        + (form.decimals() > 0 ? " and with a decimal point" : "") + ", or put the cell of `"
                        + columns.get(i).heading() + "` in quotes";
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
