package dev.rensa.wallet.sheet;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The line that names the columns. It tells which character separates cells.
 *
 * @param line its number, counted from 1; 0 if the table has none
 * @param start where it begins in the text
 * @param titles the lines above it that have a number, and so may be meant as rows
 */
record HeadingLine(char separator, long line, int start, List<Sheet.Title> titles) {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final Pattern LINE = Pattern.compile("([^\r\n]*)(\r\n|\r|\n|$)");
    private static final Pattern NUMBER = Pattern.compile("[0-9].*");

    /** Text that stands in rows and never in a title: an address. */
    private static final Pattern DATA =
            Pattern.compile("\\b[a-z]{1,30}1[02-9ac-hj-np-z]{50,}", Pattern.CASE_INSENSITIVE);

    /** So many lines are examined closely. Later ones are only split, which keeps a long table cheap. */
    private static final int FIRST_LINES = 100;

    /** Headings with line breaks reach at most so many characters beyond their first line. */
    private static final int MAX_WRAPPED = 8_192;

    static HeadingLine find(String text, TableForm form) {
        List<Sheet.Title> titles = new ArrayList<>();
        HeadingLine widest = null;
        long mostCells = 1;
        long data = 0;
        Matcher line = LINE.matcher(text);
        for (long number = 1; line.find(); number++) {
            Set<String> all = new LinkedHashSet<>();
            for (char separator : SEPARATORS) {
                List<String> cells = number <= FIRST_LINES ? parsed(text, line, separator) : split(line, separator);
                if (cells.size() > 1 && form.isHead(cells)) {
                    requireNoRowAbove(data, number);
                    return new HeadingLine(separator, number, line.start(), titles);
                }
                long filled = cells.stream().filter(cell -> !cell.isBlank()).count();
                if (filled > mostCells && number <= FIRST_LINES) {
                    mostCells = filled;
                    widest = new HeadingLine(separator, number, line.start(), List.of());
                }
                all.addAll(filled > 1 ? cells : List.of());
            }
            if (titles.size() < FIRST_LINES && all.stream().map(Columns::plain).anyMatch(NUMBER.asMatchPredicate())) {
                titles.add(new Sheet.Title(number, List.copyOf(all)));
            }
            if (data == 0 && DATA.matcher(line.group(1)).find()) {
                data = number;
            }
        }
        // The refusal of these headings names the column that is missing.
        return form.kind() == TableKind.CUSTOMERS && widest != null ? widest : none(text, form);
    }

    boolean exists() {
        return line > 0;
    }

    static CSVParser parser(String text, char separator) throws IOException {
        return CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .setTrim(true)
                .get()
                .parse(new StringReader(text));
    }

    private static HeadingLine none(String text, TableForm form) {
        if (form.sender() != TableForm.Sender.PAGE) {
            throw new SheetException("no line names the columns: the first line must name "
                    + form.kind().nameOf(Columns.RECIPIENT) + " and "
                    + form.kind().nameOf(Columns.COINS)
                    + ", separated by commas, semicolons or tabs");
        }
        int first = text.replaceAll("\"[^\"]*\"", "")
                .chars()
                .filter(sign -> SEPARATORS.contains((char) sign))
                .findFirst()
                .orElse(',');
        return new HeadingLine(text.contains("\t") ? '\t' : (char) first, 0, 0, List.of());
    }

    private static void requireNoRowAbove(long row, long line) {
        if (row > 0) {
            throw TableFault.Kind.ROW_ABOVE_HEADINGS.refusal(
                    "line " + row + " is above line " + line + ", which names the columns: move that line to the top",
                    row);
        }
    }

    private static List<String> parsed(String text, Matcher line, char separator) {
        String rest = text.substring(line.start(), Math.min(text.length(), line.end() + MAX_WRAPPED));
        try (CSVParser parser = parser(rest, separator)) {
            return parser.stream().findFirst().map(CSVRecord::toList).orElse(List.of());
        } catch (IOException | UncheckedIOException e) {
            return split(line, separator);
        }
    }

    private static List<String> split(Matcher line, char separator) {
        return List.of(line.group(1).replace("\"", "").split("\\" + separator, -1));
    }
}
