package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.Columns.Heading;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table that was saved as text, or copied from a spreadsheet. The line that names the columns tells which
 * character separates cells. Titles may stand above that line; empty rows are left out. The wallet's page reads tables by the
 * same rules ({@code csv.js}).
 *
 * @param pointIsDecimal whether a single point certainly stands before decimals, as it does between commas
 * @param units by column, what its heading has in brackets
 * @param ignored the headings of the columns that this kind of table does not have, as they are written
 * @param headLine the line that names the columns, counted from 1
 */
public record Sheet(
        boolean pointIsDecimal, Map<String, String> units, List<Row> rows, List<String> ignored, long headLine) {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    private static final Pattern LINE = Pattern.compile("([^\r\n]*)(\r\n|\r|\n|$)");

    /** The whole of cells that may be halves of one number with a decimal comma. */
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /** Text that stands in rows and never in a title: an address. */
    private static final Pattern DATA =
            Pattern.compile("\\b[a-z]{1,30}1[02-9ac-hj-np-z]{50,}", Pattern.CASE_INSENSITIVE);

    private static final Set<String> TOTALS = Set.of("total", "grand total", "sum", "合計", "総計", "集計", "計");

    /**
     * A row.
     *
     * @param line its first line in the text, counted from 1
     * @param cells what stands in each named column, without white space around it; empty cells are left out
     * @param problem why the cells cannot be assigned to the columns, if so
     */
    public record Row(
            long line, Map<String, String> cells, @Nullable String problem) {

        /** Whether it has a word for the total in place of a recipient. */
        public boolean isTotal() {
            String label = cells.getOrDefault(Columns.RECIPIENT, cells.getOrDefault(Columns.MEMO, ""));
            return TOTALS.contains(Columns.plain(label).replace(":", ""));
        }
    }

    /**
     * Reads a table.
     *
     * @param maxRows it stops after one more than these
     * @throws SheetException if no line names the columns, or one is named twice
     */
    public static Sheet read(String text, int maxRows, TableKind kind) {
        Head head = Head.find(text, kind);
        String table = text.substring(head.start);
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(head.separator)
                .setIgnoreSurroundingSpaces(true)
                .setTrim(true)
                .get();
        long line = head.line;
        try (CSVParser parser = format.parse(new StringReader(table))) {
            Iterator<CSVRecord> records = parser.iterator();
            List<String> written = records.next().toList();
            List<Heading> headings = written.stream().map(kind::heading).toList();
            List<String> names = names(headings, kind, head.line);
            List<Row> rows = new ArrayList<>();
            while (rows.size() <= maxRows) {
                line = head.line + parser.getCurrentLineNumber();
                if (!records.hasNext()) {
                    break;
                }
                CSVRecord cells = records.next();
                if (!cells.stream().allMatch(Sheet::isEmpty)) {
                    rows.add(row(line, cells, names, kind, head.separator, table));
                }
            }
            List<String> ignored = written.stream()
                    .filter(cell ->
                            !isEmpty(cell) && !kind.has(kind.heading(cell).column()))
                    .toList();
            return new Sheet(head.separator == ',', units(headings, kind), rows, ignored, head.line);
        } catch (IOException | UncheckedIOException e) {
            throw new SheetException("the quotes of the cell that begins in line " + line
                    + " do not match: a cell in quotes ends with one, and a quote inside it is written twice");
        }
    }

    /** The same table, in which a number such as 25.000 has two meanings. */
    public Sheet doubtingPoints() {
        return new Sheet(false, units, rows, ignored, headLine);
    }

    /** Refuses a table with a column that nothing reads. Only a preview can say that it leaves one out. */
    public void requireNothingIgnored(TableKind kind) {
        if (!ignored.isEmpty()) {
            throw new SheetException("line " + headLine + " names the unknown column `"
                    + Heading.of(ignored.getFirst()).column() + "`: remove it, or give it one of the names "
                    + kind.names());
        }
    }

    /**
     * The amount in a cell; null if the cell is empty.
     *
     * @param symbol of the network's coin
     * @throws SheetException if it is not certain
     */
    public @Nullable WrittenAmount amount(Row row, String column, String symbol) {
        String cell = row.cells.get(column);
        String unit = units.getOrDefault(column, WrittenAmount.unitOf(column));
        return cell == null ? null : WrittenAmount.read(cell, unit, symbol, pointIsDecimal);
    }

    private static Map<String, String> units(List<Heading> headings, TableKind kind) {
        return headings.stream()
                .filter(heading -> kind.has(heading.column()))
                .filter(heading -> Columns.NUMBERS.contains(heading.column())
                        && !heading.unit().isEmpty())
                .collect(Collectors.toUnmodifiableMap(Heading::column, Heading::unit));
    }

    private static List<String> names(List<Heading> headings, TableKind kind, long line) {
        List<String> names = headings.stream().map(Heading::column).toList();
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (kind.has(name) && !seen.add(name)) {
                throw new SheetException("line " + line + " names a column twice: found " + names);
            }
        }
        return names;
    }

    private static Row row(
            long line, CSVRecord record, List<String> names, TableKind kind, char separator, String table) {
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < record.size(); i++) {
            String name = i < names.size() ? names.get(i) : "";
            String cell = record.get(i);
            boolean isHalf = separator == ',' && i >= names.size() && hasHalves(record);
            if (isHalf || (name.isEmpty() && !isEmpty(cell))) {
                return new Row(line, Map.of(), tooLong(record, names, separator));
            }
            if (!isEmpty(cell) && kind.has(name)) {
                cells.put(name, cell);
            }
        }
        String split = separator == ',' ? SplitNumber.find(record, names, kind, table) : null;
        return new Row(line, split == null ? Map.copyOf(cells) : Map.of(), split);
    }

    /** Whether two neighbours may be one number with a decimal comma. */
    private static boolean hasHalves(CSVRecord record) {
        for (int i = 1; i < record.size(); i++) {
            if (DIGITS.matcher(record.get(i - 1)).matches()
                    && DIGITS.matcher(record.get(i)).matches()) {
                return true;
            }
        }
        return false;
    }

    private static String tooLong(CSVRecord record, List<String> names, char separator) {
        long named = names.stream().filter(name -> !name.isEmpty()).count();
        return "the row has " + record.size() + " cells for " + named + " named columns: "
                + (separator == ','
                        ? "write decimals with a point, and put a cell that holds a comma in quotes"
                        : "put a cell that holds the separator in quotes");
    }

    /** Whether a cell is blank. Web pages and spreadsheets put no-break spaces into empty cells. */
    private static boolean isEmpty(String cell) {
        return cell.chars()
                .allMatch(character -> Character.isWhitespace(character) || Character.isSpaceChar(character));
    }

    /**
     * The line that names the columns.
     *
     * @param line its number, counted from 1
     * @param start where it begins in the text
     */
    private record Head(char separator, long line, int start) {

        static Head find(String text, TableKind kind) {
            long number = 0;
            long data = 0;
            Matcher line = LINE.matcher(text);
            while (line.find()) {
                number++;
                for (char separator : SEPARATORS) {
                    if (isHead(line.group(1), separator, kind)) {
                        if (data > 0) {
                            throw new SheetException("line " + data + " is above line " + number
                                    + ", which names the columns: move that line to the top");
                        }
                        return new Head(separator, number, line.start());
                    }
                }
                if (data == 0 && DATA.matcher(line.group(1)).find()) {
                    data = number;
                }
            }
            throw new SheetException("no line names the columns: the first line must name " + kind.key()
                    + " and others out of " + kind.names() + ", separated by commas, semicolons or tabs");
        }

        private static boolean isHead(String line, char separator, TableKind kind) {
            String[] cells = line.replace("\"", "").split(Pattern.quote(String.valueOf(separator)), -1);
            return cells.length > 1 && kind.isHead(List.of(cells));
        }
    }
}
