package dev.rensa.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Aligned columns. Cells may hold any text, also wide characters and a stranger's control characters. */
public final class TextTable {

    private static final String GAP = "  ";

    private final List<List<String>> rows = new ArrayList<>();
    private final Set<Integer> numeric;

    /** Takes the positions of the columns that are aligned to the right, from 0. */
    public TextTable(Integer... numeric) {
        this.numeric = Set.of(numeric);
    }

    public TextTable row(Object... cells) {
        rows.add(Stream.of(cells).map(cell -> Display.harmless(cell.toString())).toList());
        return this;
    }

    public List<String> lines() {
        int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], Display.width(row.get(column)));
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            if (widths[column] > 0) {
                String cell = row.get(column);
                String padding = " ".repeat(widths[column] - Display.width(cell));
                line.append(GAP).append(numeric.contains(column) ? padding + cell : cell + padding);
            }
        }
        return line.toString().stripTrailing();
    }
}
