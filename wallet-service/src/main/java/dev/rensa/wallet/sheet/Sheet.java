package dev.rensa.wallet.sheet;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table that was saved as text, or copied from a spreadsheet. The line that names the columns tells which
 * character separates cells. Titles may stand above that line; empty rows are left out. The wallet's page reads tables by the
 * same rules ({@code csv.js}).
 *
 * @param separator comma, semicolon, tab or vertical bar
 */
public record Sheet(char separator, List<Row> rows) {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    private static final Pattern LINE = Pattern.compile("([^\r\n]*)(\r\n|\r|\n|$)");

    /** The whole of cells that may be halves of one number with a decimal comma. */
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /**
     * A row.
     *
     * @param line its first line in the text, counted from 1
     * @param cells what stands in each named column, without white space around it; empty cells are left out
     * @param problem why the cells cannot be assigned to the columns, if so
     */
    public record Row(
            long line, Map<String, String> cells, @Nullable String problem) {}

    /** The columns that a table may have. */
    public record Columns(String key, Set<String> all, Pattern data) {
        /**
         * Names them.
         *
         * @param key a column that every table has: the line with its name is the one that names the columns
         * @param all the names of all columns, in lower case
         * @param data matches text that stands in rows and never in a title
         */
        public Columns {
            all = Set.copyOf(all);
        }
    }

    /**
     * Reads a table.
     *
     * @param maxRows it stops after one more than these
     * @throws SheetException if no line names the columns, or one is unknown or named twice
     */
    public static Sheet read(String text, Columns columns, int maxRows) {
        Head head = Head.find(text, columns);
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(head.separator)
                .setIgnoreSurroundingSpaces(true)
                .setTrim(true)
                .get();
        long line = head.line;
        try (CSVParser parser = format.parse(new StringReader(text.substring(head.start)))) {
            Iterator<CSVRecord> records = parser.iterator();
            List<String> names = names(records.next(), columns, head.line);
            List<Row> rows = new ArrayList<>();
            while (rows.size() <= maxRows) {
                line = head.line + parser.getCurrentLineNumber();
                if (!records.hasNext()) {
                    break;
                }
                CSVRecord cells = records.next();
                if (!cells.stream().allMatch(Sheet::isEmpty)) {
                    rows.add(row(line, cells, names, head.separator));
                }
            }
            return new Sheet(head.separator, rows);
        } catch (IOException | UncheckedIOException e) {
            throw new SheetException("the quotes of the cell that begins in line " + line
                    + " do not match: a cell in quotes ends with one, and a quote inside it is written twice");
        }
    }

    private static List<String> names(CSVRecord head, Columns columns, long line) {
        List<String> names = head.stream().map(Sheet::name).toList();
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!name.isEmpty() && !columns.all.contains(name)) {
                throw new SheetException("line " + line + " names the unknown column `" + name
                        + "`: remove it, or give it" + " one of the names "
                        + columns.all.stream().sorted().toList());
            }
            if (!name.isEmpty() && !seen.add(name)) {
                throw new SheetException("line " + line + " names a column twice: found " + names);
            }
        }
        return names;
    }

    private static Row row(long line, CSVRecord record, List<String> names, char separator) {
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < record.size(); i++) {
            String name = i < names.size() ? names.get(i) : "";
            String cell = record.get(i);
            boolean isHalf = separator == ',' && i >= names.size() && hasHalves(record);
            if (isHalf || (name.isEmpty() && !isEmpty(cell))) {
                return new Row(line, Map.of(), tooLong(record, names, separator));
            }
            if (!isEmpty(cell)) {
                cells.put(name, cell);
            }
        }
        return new Row(line, Map.copyOf(cells), null);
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

    private static String name(String cell) {
        return Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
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

        static Head find(String text, Columns columns) {
            long number = 0;
            long data = 0;
            Matcher line = LINE.matcher(text);
            while (line.find()) {
                number++;
                for (char separator : SEPARATORS) {
                    if (isHead(line.group(1), separator, columns)) {
                        if (data > 0) {
                            throw new SheetException("line " + data + " is above line " + number
                                    + ", which names the columns: move that line to the top");
                        }
                        return new Head(separator, number, line.start());
                    }
                }
                if (data == 0 && columns.data.matcher(line.group(1)).find()) {
                    data = number;
                }
            }
            throw new SheetException("no line names the columns: the first line must name " + columns.key
                    + " and others out of " + columns.all.stream().sorted().toList()
                    + ", separated by commas, semicolons or"
                    + " tabs");
        }

        private static boolean isHead(String line, char separator, Columns columns) {
            String[] cells = line.split(Pattern.quote(String.valueOf(separator)), -1);
            if (cells.length < 2) {
                return false;
            }
            for (String cell : cells) {
                if (name(cell.replace("\"", "")).equals(columns.key)) {
                    return true;
                }
            }
            return false;
        }
    }
}
