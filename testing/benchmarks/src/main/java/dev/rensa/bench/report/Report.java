package dev.rensa.bench.report;

import com.google.errorprone.annotations.FormatMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Prints each benchmark result at once, and writes all results as a Markdown table at the end. The signature ceiling is
 * the machine's rate of signature verifications, which is the upper bound for transaction throughput.
 */
public final class Report {

    /** The start of a report file's third line, by which {@link #requireReplaceable} recognises an earlier report. */
    private static final String CEILING_LINE_PREFIX = "Signature checks a second on all cores when the run began: ";

    private static final String LINE = "%-60s %20s %20s  %s";

    private final List<String> tableRows = new ArrayList<>();
    private final double ceiling;
    private String part = "";

    /** Measures the signature ceiling for {@code ceilingTime}, and prints it with the machine. */
    public Report(Duration ceilingTime) {
        this.ceiling = SignatureCeiling.measure(ceilingTime);
        say("%s", Machine.describe());
        say("signature checks a second, all cores: %,.0f", ceiling);
    }

    /** Prints the heading of a part, to which the next figures belong. */
    public void begin(String name) {
        part = name;
        say("%n" + LINE, name, "median", "range", "");
    }

    /** Prints a figure and keeps it for the table. */
    public void add(Figure figure) {
        tableRows.add(String.join(" | ", part, figure.what(), figure.valueText(), figure.range(), figure.note()));
        say(LINE, figure.what(), figure.valueText(), figure.range(), figure.note());
    }

    /** Prints a progress message, which the report file omits. */
    public void progress(String text) {
        say("   … %s", text);
    }

    /**
     * Checks the output path before the run. Throws {@link IllegalArgumentException} for a directory, a missing parent
     * directory, or a non-empty file that is not an earlier report.
     */
    public static void requireReplaceable(Path file) throws IOException {
        if (Files.isDirectory(file) || !Files.isDirectory(file.toAbsolutePath().resolveSibling("."))) {
            throw new IllegalArgumentException(file + " cannot be written. Name a file in a folder that exists.");
        }
        if (Files.isRegularFile(file) && Files.size(file) > 0) {
            try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                if (lines.skip(2).limit(1).noneMatch(line -> line.startsWith(CEILING_LINE_PREFIX))) {
                    throw new IllegalArgumentException(
                            file + " exists, and is no table of bench. Choose another name, or delete it.");
                }
            }
        }
    }

    /** Writes all figures, with machine, JDK and commit. */
    public void writeMarkdown(Path file) throws IOException {
        StringBuilder text = new StringBuilder(1_024);
        text.append(Machine.describe()).append("\n\n");
        text.append(CEILING_LINE_PREFIX).append(String.format(Locale.ROOT, "%,.0f.%n%n", ceiling));
        text.append("| part | what | median | range | note |\n|---|---|---:|---:|---|\n");
        tableRows.forEach(row -> text.append("| ").append(row).append(" |\n"));
        Files.writeString(file, text);
    }

    @FormatMethod
    private static void say(String format, Object... arguments) {
        System.out.println(String.format(Locale.ROOT, format, arguments).stripTrailing());
    }
}
