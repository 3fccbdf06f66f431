package dev.rensa.wallet.sheet;

import static dev.rensa.wallet.sheet.WorkbookScan.attribute;
import static dev.rensa.wallet.sheet.WorkbookScan.isSet;
import static dev.rensa.wallet.sheet.WorkbookScan.requireSmall;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the library does not tell about one sheet. Only a sheet that is too large is refused during the scan.
 * Other faults count when the sheet is read, so a hidden sheet may have them. Rows and columns count from 1.
 */
final class SheetScan {

    /** The last cell of a spreadsheet is XFD1048576. */
    static final int MAX_COLUMNS = 16_384;

    private static final int MAX_ROWS = 1 << 20;

    /** Limit of the number of formulas times the longest one. The library copies a shared formula for each cell. */
    private static final long MAX_FORMULA_CHARACTERS = 16 << 20;

    /** A lower row or a narrower column shows no character. Heights are in points, and widths in digits. */
    private static final double MIN_HEIGHT = 3;

    private static final double MIN_WIDTH = 0.5;

    private final BitSet hiddenColumns = new BitSet(0);
    private final List<String> merged = new ArrayList<>();

    /** For each style of a text, the first cell that has it. */
    private final Map<Integer, String> textStyles = new LinkedHashMap<>();

    /** The texts that have a reading (furigana), without it. The library appends it to a text inside a cell. */
    private final Map<String, String> withoutReading = new HashMap<>();

    private @Nullable String problem;
    private @Nullable String firstZeroResult;

    private int depth;
    private int rowDepth = -1;
    private int row;
    private boolean isRowHidden;
    private int cellsInRow;
    private long formulas;
    private int longestFormula;

    private int column;
    private String type = "";
    private String style = "";
    private boolean isFormula;
    private boolean isInReading;
    private final StringBuilder inlineText = new StringBuilder();

    /**
     * Throws {@link SheetException} if the sheet hides a value, or has one that cannot be read.
     *
     * @param isUncalculated whether a result of 0 may stand for one that nobody has calculated
     * @param formats the number format of each style
     */
    void requireClear(boolean isUncalculated, IntFunction<String> formats) {
        if (problem != null) {
            throw new SheetException(problem);
        }
        if (isUncalculated && firstZeroResult != null) {
            throw new SheetException(CellText.uncalculated(firstZeroResult));
        }
        textStyles.forEach((number, cell) -> CellText.requireTextShown(formats.apply(number), cell));
    }

    MergedCells mergedCells() {
        return new MergedCells(merged);
    }

    /** The text of a cell, if the library would add its reading to it. */
    Optional<String> textWithoutReading(int rowNumber, int columnNumber) {
        return withoutReading.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(withoutReading.get(address(rowNumber, columnNumber)));
    }

    boolean isInRow() {
        return rowDepth >= 0;
    }

    void start(XMLStreamReader xml) throws XMLStreamException {
        depth++;
        // Other parts, such as charts, have elements with the names of those in a row.
        if (isInRow()) {
            startInRow(xml);
            return;
        }
        switch (xml.getLocalName()) {
            case "col" -> {
                if (isSet(xml, "hidden") || isBelow(xml, "width", MIN_WIDTH)) {
                    hiddenColumns.set(columnNumber(xml, "min"), columnNumber(xml, "max") + 1);
                }
            }
            case "row" -> row(xml);
            case "mergeCell" -> merged.add(attribute(xml, "ref"));
            default -> {}
        }
    }

    void end(XMLStreamReader xml) {
        if (isInReading && xml.getLocalName().equals("rPh")) {
            isInReading = false;
            withoutReading.putIfAbsent(address(row, column), inlineText.toString());
        }
        if (depth-- == rowDepth) {
            rowDepth = -1;
        }
    }

    private void row(XMLStreamReader xml) {
        String number = attribute(xml, "r");
        row = Math.max(row + 1, number.isEmpty() ? 0 : Math.clamp(Long.parseLong(number), 1, MAX_ROWS));
        isRowHidden = isSet(xml, "hidden") || isBelow(xml, "ht", MIN_HEIGHT);
        rowDepth = depth;
        column = 0;
        cellsInRow = 0;
    }

    private void startInRow(XMLStreamReader xml) throws XMLStreamException {
        switch (xml.getLocalName()) {
            case "c" -> cell(xml);
            case "f" -> {
                isFormula = true;
                longestFormula = Math.max(longestFormula, xml.getElementText().length());
                requireSmall(++formulas * longestFormula <= MAX_FORMULA_CHARACTERS);
            }
            case "v" -> value(xml.getElementText());
            case "rPh" -> isInReading = true;
            case "t" -> {
                if (!isInReading) {
                    String text = xml.getElementText();
                    inlineText.append(text);
                    value(text);
                }
            }
            default -> {}
        }
    }

    private void cell(XMLStreamReader xml) {
        String address = attribute(xml, "r");
        type = attribute(xml, "t");
        style = attribute(xml, "s");
        isFormula = false;
        inlineText.setLength(0);
        int named = 0;
        for (int i = 0; i < address.length(); i++) {
            char letter = address.charAt(i);
            if (letter != '$' && (letter < '0' || letter > '9')) {
                requireSmall(letter >= 'A' && letter <= 'Z');
                named = named * 26 + letter - 'A' + 1;
                requireSmall(named <= MAX_COLUMNS);
            }
        }
        column = named > 0 ? named : column + 1;
        requireSmall(++cellsInRow <= MAX_COLUMNS);
    }

    private void value(String value) {
        boolean isText = type.equals("s") || type.equals("str") || type.equals("inlineStr");
        if (isFormula && firstZeroResult == null && value.equals("0") && !type.equals("s")) {
            firstZeroResult = address(row, column);
        }
        if (isText && !value.isEmpty() && !style.isEmpty()) {
            textStyles.computeIfAbsent(Integer.valueOf(style), _ -> address(row, column));
        }
        if (problem == null) {
            problem = problemOf(value, isText);
        }
    }

    private @Nullable String problemOf(String value, boolean isText) {
        if (value.isEmpty()) {
            return isFormula && !isText ? CellText.uncalculated(address(row, column)) : null;
        }
        if (hiddenColumns.get(column)) {
            return "column " + CellAddress.convertNumToColString(column - 1)
                    + " is hidden: show it if it belongs to the payments, or delete it";
        }
        if (isRowHidden) {
            return "row " + row + " is hidden: show it if it is to be paid, or delete it";
        }
        return type.equals("d")
                ? "the cell " + address(row, column) + " holds a date in a form that the wallet cannot read:"
                        + " enter it as text, or save the sheet as `CSV UTF-8`"
                : null;
    }

    static String address(int row, int column) {
        return CellAddress.convertNumToColString(column - 1) + row;
    }

    private static boolean isBelow(XMLStreamReader xml, String name, double least) {
        String size = attribute(xml, name);
        return !size.isEmpty() && Double.parseDouble(size) < least;
    }

    private static int columnNumber(XMLStreamReader xml, String name) {
        return Math.clamp(Long.parseLong(attribute(xml, name)), 1, MAX_COLUMNS);
    }
}
