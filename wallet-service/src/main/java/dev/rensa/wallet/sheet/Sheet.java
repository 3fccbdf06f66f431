package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.Columns.Heading;
import dev.rensa.wallet.sheet.TableFault.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a workbook, or of a table that was saved as text or copied from a spreadsheet. Titles may stand above the
 * line that names the columns; empty rows are left out.
 *
 * @param pointIsDecimal whether a single point certainly stands before decimals
 */
public record Sheet(TableForm form, boolean pointIsDecimal, List<Column> columns, List<Row> rows, List<Title> titles) {

    /** The whole of cells that may be halves of one number with a decimal comma. */
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /** Messages quote at most this many characters of a cell. */
    private static final int MAX_QUOTED = 30;

    private static final Set<String> TOTALS =
            Set.of("total", "grand total", "subtotal", "sum", "合計", "総計", "小計", "集計", "計");

    /**
     * A column of the file.
     *
     * @param heading as it is written
     * @param name one of {@link Columns}; empty if nothing reads it
     * @param unit what its heading has in brackets
     */
    public record Column(String heading, String name, String unit) {}

    /** A line above the headings. Its cells are those of every possible separator. */
    public record Title(long line, List<String> cells) {}

    /**
     * A row.
     *
     * @param line its first line in a text, or its row in a workbook, counted from 1
     * @param cells what stands in each named column, without white space around it; empty cells are left out
     * @param isTotal whether it has a word for the total in place of a recipient
     * @param problem why the cells cannot be assigned to the columns, or which one has a spreadsheet's error
     */
    public record Row(
            long line,
            Map<String, String> cells,
            boolean isTotal,
            @Nullable TableFault problem) {}

    /**
     * Reads a table.
     *
     * @param charset name of its encoding, if the sender gave one
     * @param maxRows it stops after one more than these
     * @throws SheetException if its text or its columns are not certain
     */
    public static Sheet read(byte[] file, @Nullable String charset, int maxRows, TableForm form) {
        boolean isWorkbook = Workbook.isOne(file);
        String text = isWorkbook ? Workbook.text(file, form) : SavedText.decode(file, charset, form.sender());
        HeadingLine head = HeadingLine.find(text, form);
        String table = text.substring(head.start());
        long first = isWorkbook ? Workbook.rowAt(text, head.start()) : Math.max(1, head.line());
        long line = first;
        try (CSVParser parser = HeadingLine.parser(table, head.separator())) {
            Iterator<CSVRecord> records = parser.iterator();
            List<String> headings = head.exists()
                    ? records.next().toList()
                    : List.of(Columns.RECIPIENT, form.kind().nameOf(Columns.COINS), Columns.MEMO);
            List<Column> columns = columns(headings, form, first);
            List<Row> rows = new ArrayList<>();
            while (rows.size() <= maxRows) {
                line = first + (isWorkbook ? parser.getRecordNumber() : parser.getCurrentLineNumber());
                if (!records.hasNext()) {
                    break;
                }
                CSVRecord cells = records.next();
                if (!cells.stream().allMatch(Sheet::isEmpty)) {
                    String problem = problemOf(cells, columns, form, head, table);
                    rows.add(
                            problem == null
                                    ? row(line, cells, columns)
                                    : new Row(line, Map.of(), false, Kind.CELLS.fault(problem)));
                }
            }
            // A person may write 25.000 for thousands. A program writes three decimals only for a unit that has them.
            boolean pointIsDecimal =
                    head.separator() == ',' && form.sender() == TableForm.Sender.PROGRAM && form.decimals() >= 3;
            return new Sheet(form, pointIsDecimal, columns, rows, head.titles());
        } catch (IOException | UncheckedIOException e) {
            throw Kind.QUOTES.refusal(
                    "the quotes of the cell that begins in line " + line
                            + " do not match: a cell in quotes ends with one, and a quote inside it is written twice",
                    line);
        }
    }

    /** The headings of the columns that nothing reads. */
    public List<String> ignored() {
        return headingsOf("", columns);
    }

    /** The file's own heading of a column. */
    public String heading(String name) {
        List<String> headings = headingsOf(name, columns);
        return headings.isEmpty() ? form.kind().nameOf(name) : String.join(" + ", headings);
    }

    /** The column that has the amount of a row, or should have it. */
    public String amountColumn(Row row) {
        return row.cells.containsKey(Columns.AMOUNT)
                        || headingsOf(Columns.COINS, columns).isEmpty()
                ? Columns.AMOUNT
                : Columns.COINS;
    }

    /**
     * The amount in a cell; null if the cell is empty.
     *
     * @throws SheetException if it is not certain
     */
    public @Nullable WrittenAmount amount(Row row, String name) {
        return cell(row, name, text -> {
            Column column = columns.stream()
                    .filter(each -> each.name.equals(name))
                    .findFirst()
                    .orElseThrow();
            return WrittenAmount.read(text, column, form, pointIsDecimal);
        });
    }

    /** What a reader makes of a cell; null if the cell is empty. Its {@link SheetException} gets the heading. */
    public <T> @Nullable T cell(Row row, String name, Function<String, T> reader) {
        String text = row.cells.get(name);
        try {
            return text == null ? null : reader.apply(text);
        } catch (SheetException e) {
            throw new SheetException(e.fault().under(heading(name)));
        }
    }

    private static List<String> headingsOf(String name, List<Column> columns) {
        return columns.stream()
                .filter(column -> column.name.equals(name) && !isEmpty(column.heading))
                .map(Column::heading)
                .toList();
    }

    private static List<Column> columns(List<String> cells, TableForm form, long line) {
        if (cells.size() > SheetScan.MAX_COLUMNS) {
            throw new SheetException("line " + line + " has more than " + SheetScan.MAX_COLUMNS + " columns");
        }
        List<String> written =
                cells.stream().map(cell -> cell.replaceAll("\\R", " ")).toList();
        List<Column> columns = new ArrayList<>();
        for (Heading heading : form.headings(written, line)) {
            String name = form.kind().has(heading.column()) ? heading.column() : "";
            columns.add(new Column(written.get(columns.size()), name, heading.unit()));
            // A name can have several parts.
            if (!name.isEmpty()
                    && !name.equals(Columns.NAME)
                    && headingsOf(name, columns).size() > 1) {
                throw Kind.COLUMN_TWICE.refusal("line " + line + " names a column twice: keep one of "
                        + Columns.quoted(headingsOf(name, columns)));
            }
        }
        List<String> ignored = headingsOf("", columns);
        if (form.sender() == TableForm.Sender.PROGRAM && !ignored.isEmpty()) {
            throw new SheetException("line " + line + " names the unknown column `" + ignored.getFirst()
                    + "`: remove it, or give it one of the names " + form.kind().names());
        }
        return columns;
    }

    private static Row row(long line, CSVRecord record, List<Column> columns) {
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < Math.min(record.size(), columns.size()); i++) {
            if (!isEmpty(record.get(i)) && !columns.get(i).name.isEmpty()) {
                cells.merge(columns.get(i).name, record.get(i), (part, next) -> part + " " + next);
            }
        }
        String recipient = cells.get(Columns.RECIPIENT);
        boolean isTotal = (recipient == null ? record.stream() : Stream.of(recipient))
                .anyMatch(label -> TOTALS.contains(Columns.plain(label).replace(":", "")));
        TableFault error = errorIn(record, columns);
        return new Row(line, Map.copyOf(cells), isTotal && error == null, error);
    }

    /** An error in a column that nothing reads counts too, because the row's other cells may depend on it. */
    private static @Nullable TableFault errorIn(CSVRecord record, List<Column> columns) {
        for (int i = 0; i < Math.min(record.size(), columns.size()); i++) {
            Column column = columns.get(i);
            if (ErrorValues.isError(record.get(i), column.name.equals(Columns.RECIPIENT))) {
                String error = record.get(i).strip();
                String shown = error.substring(0, Math.min(error.length(), MAX_QUOTED));
                return Kind.ERROR_VALUE
                        .fault(
                                "`" + shown
                                        + "` is a spreadsheet's error: correct the formula, or widen the column, and save again",
                                shown)
                        .under(column.heading);
            }
        }
        return null;
    }

    private static @Nullable String problemOf(
            CSVRecord record, List<Column> columns, TableForm form, HeadingLine head, String table) {
        boolean hasCommas = head.separator() == ',';
        boolean isTooLong = (hasCommas && record.size() > columns.size() && hasHalves(record))
                || IntStream.range(0, record.size())
                        .anyMatch(i ->
                                !isEmpty(record.get(i)) && (i >= columns.size() || isEmpty(columns.get(i).heading)));
        if (isTooLong) {
            long named = columns.stream().filter(each -> !isEmpty(each.heading)).count();
            return "the row has " + record.size() + " cells for " + named + " named columns: "
                    + (hasCommas && form.decimals() > 0 ? "write decimals with a point, " : "")
                    + "give each column a heading, and put a cell that holds "
                    + (hasCommas ? "a comma" : "the separator") + " in quotes";
        }
        return hasCommas ? SplitNumber.find(record, columns, form, head.exists(), table) : null;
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

    /** Whether a cell is blank. Web pages and spreadsheets put no-break spaces into empty cells. */
    private static boolean isEmpty(String cell) {
        return cell.chars()
                .allMatch(character -> Character.isWhitespace(character) || Character.isSpaceChar(character));
    }
}
