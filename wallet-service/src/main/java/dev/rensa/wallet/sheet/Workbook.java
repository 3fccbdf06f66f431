package dev.rensa.wallet.sheet;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.SheetVisibility;

/**
 * Turns a workbook (.xlsx) into a text that {@link Sheet} reads and the wallet's page shows. The separator is a semicolon, so
 * that a text such as 1.000 in a cell stays ambiguous. Each line has the number of its row, unless cells have line breaks.
 */
public final class Workbook {

    /** The first bytes of ZIP (.xlsx, .ods) and OLE 2 (.xls, and workbooks with a password). */
    private static final List<String> BEGINNINGS = List.of("PK\u0003\u0004", "\u00d0\u00cf\u0011\u00e0");

    /** Longest text in characters, as for a payout that is sent as text. */
    private static final int MAX_CHARACTERS = 6 << 20;

    /** Most cells of a sheet, counting the empty ones between them. */
    private static final int MAX_CELLS = 2_000_000;

    /** Longest number format in characters, four times what Excel allows. It is parsed for each cell. */
    private static final int MAX_FORMAT = 1_020;

    private static final Pattern THREE_DECIMALS = Pattern.compile("(\\.[0-9]{3})(?![0-9])");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[;,|\t\"\r\n]");

    private final TableForm form;
    private final SheetScan scan;
    private final MergedCells merged;

    /** The columns with amounts, counted from 1. */
    private final BitSet amounts = new BitSet();

    private boolean isBelowHeadings;

    /** Each sheet has its own instance. */
    private Workbook(SheetScan scan, TableForm form) {
        this.form = form;
        this.scan = scan;
        this.merged = scan.mergedCells();
    }

    /** Whether a file comes from a spreadsheet program and is no text. */
    public static boolean isOne(byte[] file) {
        return BEGINNINGS.contains(new String(file, 0, Math.min(file.length, 4), StandardCharsets.ISO_8859_1));
    }

    /**
     * The text of the only visible sheet that has content.
     *
     * @throws SheetException if the file is no .xlsx, or it is not certain what is to be paid
     */
    public static String text(byte[] file) {
        // Payouts of coins and of assets have their amounts under the same headings.
        return text(file, TableForm.ofCoins("", TableForm.Sender.PAGE));
    }

    static String text(byte[] file, TableForm form) {
        try {
            WorkbookScan scan = WorkbookScan.of(file);
            try (ReadableWorkbook workbook =
                    new ReadableWorkbook(new ByteArrayInputStream(file), new ReadingOptions(scan.hasStyles(), false))) {
                return onlySheet(workbook, scan, form);
            }
        } catch (SheetException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The library reports damage with many kinds of exceptions.
            throw new SheetException(
                    "this workbook cannot be read: save it as .xlsx without a password, or as `CSV UTF-8`");
        }
    }

    /** The row that begins at a position of the text. Line breaks inside cells do not count. */
    static long rowAt(String text, int position) {
        return text.substring(0, position).replaceAll("\"[^\"]*\"", "").lines().count() + 1;
    }

    private static String onlySheet(ReadableWorkbook workbook, WorkbookScan scan, TableForm form) throws IOException {
        WorkbookScan.requireSmall(!scan.hasStyles()
                || workbook.getNumFmtIdToFormat().values().stream().allMatch(code -> code.length() <= MAX_FORMAT));
        String found = "";
        for (var sheet : workbook.getSheets().toList()) {
            if (sheet.getVisibility() != SheetVisibility.VISIBLE) {
                continue;
            }
            SheetScan scanned = scan.sheet(sheet.getId());
            scanned.requireClear(scan.asksForCalculation(), style -> formatOf(workbook, style));
            try (Stream<Row> rows = sheet.openStream()) {
                String text = new Workbook(scanned, form).lines(rows.iterator());
                if (!found.isEmpty() && !text.isEmpty()) {
                    throw new SheetException(
                            "the workbook has several sheets with content: keep only the one that is to be paid");
                }
                found += text;
            }
        }
        return found;
    }

    private static String formatOf(ReadableWorkbook workbook, int style) {
        List<String> ids = workbook.getFormats();
        return style < ids.size() ? workbook.getNumFmtIdToFormat().getOrDefault(ids.get(style), "") : "";
    }

    private String lines(Iterator<Row> rows) {
        StringBuilder text = new StringBuilder();
        int lines = 0;
        int number = 0;
        long cells = 0;
        while (rows.hasNext()) {
            Row row = rows.next();
            cells += row.getCellCount();
            WorkbookScan.requireSmall(cells <= MAX_CELLS && row.getRowNum() <= MAX_CELLS);
            // A row need not state its number.
            number = Math.max(number + 1, row.getRowNum());
            String line = line(row, number, MAX_CHARACTERS - text.length());
            if (line.isEmpty()) {
                continue;
            }
            int empty = Math.max(0, number - 1 - lines);
            text.repeat('\n', empty).append(line).append('\n');
            lines += empty + 1;
        }
        return text.toString();
    }

    /**
     * The cells of a row, without the empty ones at its end.
     *
     * @param room how many characters the line may have
     */
    private String line(Row row, int number, int room) {

        List<String> cells = new ArrayList<>();
        int left = room;
        for (Cell cell : row) {
            int column = cells.size() + 1;
            String text = scan.textWithoutReading(number, column)
                    .map(CellText::unescaped)
                    .orElseGet(() -> CellText.of(cell));
            if (!text.isEmpty()) {
                merged.requireClear(number, column, isBelowHeadings);
            }
            left -= text.length() + 1;
            WorkbookScan.requireSmall(left >= 0);
            if (!isBelowHeadings) {
                amounts.set(column, form.namesNumbers(text));
            } else if (amounts.get(column) && cell != null && cell.getValue() instanceof BigDecimal) {
                // A number of the workbook is certain, and a fourth decimal says so in the text.
                text = THREE_DECIMALS.matcher(text).replaceFirst("$10");
            }
            cells.add(text);
        }
        isBelowHeadings = isBelowHeadings || form.isHead(cells);
        while (!cells.isEmpty() && cells.getLast().isEmpty()) {
            cells.removeLast();
        }
        return cells.stream()
                .map(text -> NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text)
                .collect(Collectors.joining(";"));
    }
}
