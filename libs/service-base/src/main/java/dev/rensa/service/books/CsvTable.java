package dev.rensa.service.books;

import java.io.BufferedWriter;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes a table (RFC 4180) that a spreadsheet opens correctly. A row is a chain of cells that ends with {@link
 * #endRow()}. The caller flushes the table and closes the stream.
 */
public final class CsvTable implements Flushable {

    public static final String MEDIA_TYPE = "text/csv; charset=utf-8";

    /** Maximum number of rows, within the limit of spreadsheets. Callers refuse a period with more. */
    public static final int MAX_ROWS = 1_000_000;

    /** Without it, Excel reads UTF-8 in the system's legacy encoding. */
    private static final char BYTE_ORDER_MARK = 0xfeff;

    /** Japanese spreadsheets also begin a formula with the full-width signs. */
    private static final String FORMULA_SIGNS = "=+-@＝＋－＠";

    /** Spreadsheets read this form as a time, but not the form of RFC 3339. */
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final Writer writer;
    private boolean rowHasCell;

    /** Writes the byte order mark and the row of column names. */
    public CsvTable(OutputStream out, String... columns) throws IOException {
        writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        writer.write(BYTE_ORDER_MARK);
        for (String column : columns) {
            cell(column.matches("[a-z_]+") ? column : quoted(column));
        }
        endRow();
    }

    /** The value of {@code Content-Disposition} that saves the table as {@code name.csv}. */
    public static String attachment(String name) {
        return "attachment; filename=\"" + name.replaceAll("[^A-Za-z0-9._-]", "_") + ".csv\"";
    }

    /** Any text, in quotes. Null and the empty text give an empty cell. */
    public static String quoted(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return "";
        }
        // A leading apostrophe prevents spreadsheets from evaluating the cell.
        return "\"" + (beginsFormula(text) ? "'" : "") + text.replace("\"", "\"\"") + "\"";
    }

    private static boolean beginsFormula(String text) {
        String visible = text.stripLeading();
        return Character.isISOControl(text.charAt(0))
                || (!visible.isEmpty() && FORMULA_SIGNS.indexOf(visible.charAt(0)) >= 0);
    }

    /** Signed units as people write them: {@code -1.5}, without needless zeros, grouping or an exponent. */
    public static String decimal(long units, int decimals) {
        return BigDecimal.valueOf(units, decimals).stripTrailingZeros().toPlainString();
    }

    public CsvTable text(@Nullable String text) throws IOException {
        return cell(quoted(text));
    }

    /** A whole number; an empty cell for null. */
    public CsvTable number(@Nullable Long number) throws IOException {
        return cell(number == null ? "" : number.toString());
    }

    public CsvTable amount(long units, int decimals) throws IOException {
        return cell(decimal(units, decimals));
    }

    /** The time on the clocks of a zone, in whole seconds. */
    public CsvTable time(long timeMillis, ZoneId zone) throws IOException {
        return cell(LOCAL_TIME.format(Instant.ofEpochMilli(timeMillis).atZone(zone)));
    }

    public CsvTable empty(int cells) throws IOException {
        for (int i = 0; i < cells; i++) {
            cell("");
        }
        return this;
    }

    public void endRow() throws IOException {
        writer.write("\r\n");
        rowHasCell = false;
    }

    @Override
    public void flush() throws IOException {
        writer.flush();
    }

    private CsvTable cell(String content) throws IOException {
        if (rowHasCell) {
            writer.write(',');
        }
        writer.write(content);
        rowHasCell = true;
        return this;
    }
}
