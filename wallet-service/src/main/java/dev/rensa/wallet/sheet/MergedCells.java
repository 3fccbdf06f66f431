package dev.rensa.wallet.sheet;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/**
 * The merged ranges of a sheet, for a reader that goes down its rows. A range shows only its first cell, but the other
 * cells can keep their values.
 */
final class MergedCells {

    /** Limit of the widths of all ranges together, in columns. */
    private static final int MAX_WIDTHS = 2_000_000;

    private final Queue<CellRangeAddress> below =
            new PriorityQueue<>(Comparator.comparingInt(CellRangeAddress::getFirstRow));

    /** The range that began last in each column. The library counts rows and columns from 0. */
    private final Map<Integer, CellRangeAddress> latest = new HashMap<>();

    /** Takes ranges such as {@code B2:B3}. */
    MergedCells(List<String> ranges) {
        long widths = 0;
        for (String text : ranges) {
            CellRangeAddress range = CellRangeAddress.valueOf(text);
            widths += range.getLastColumn() - range.getFirstColumn() + 1L;
            WorkbookScan.requireSmall(widths <= MAX_WIDTHS
                    && range.getFirstColumn() >= 0
                    && range.getFirstColumn() <= range.getLastColumn()
                    && range.getLastColumn() < SheetScan.MAX_COLUMNS);
            below.add(range);
        }
    }

    /**
     * Throws {@link SheetException} if a range covers the value of a cell, or shows it beside several payments.
     *
     * @param row counted from 1, like the column
     * @param isPayment false for titles and headings, which may be several rows high
     */
    void requireClear(int row, int column, boolean isPayment) {
        while (!below.isEmpty() && below.element().getFirstRow() < row) {
            CellRangeAddress begun = below.remove();
            for (int each = begun.getFirstColumn(); each <= begun.getLastColumn(); each++) {
                latest.put(each, begun);
            }
        }
        CellRangeAddress range = latest.get(column - 1);
        if (range == null || range.getLastRow() < row - 1) {
            return;
        }
        boolean isFirst = range.getFirstRow() == row - 1 && range.getFirstColumn() == column - 1;
        if (!isFirst || (isPayment && range.getLastRow() > range.getFirstRow())) {
            throw new SheetException("the cells "
                    + SheetScan.address(range.getFirstRow() + 1, range.getFirstColumn() + 1) + ":"
                    + SheetScan.address(range.getLastRow() + 1, range.getLastColumn() + 1)
                    + " are merged: unmerge them, and check what each of them holds");
        }
    }
}
