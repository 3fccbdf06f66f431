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

    private final List<Figure> figures = new ArrayList<>();
    private final Duration ceilingTime;
    private final double firstCeiling;
    private double lastCeiling;

    /** Measures the signature ceiling for {@code ceilingTime} as a baseline, and prints the table header. */
    public Report(Duration ceilingTime) {
        this.ceilingTime = ceilingTime;
        this.firstCeiling = SignatureCeiling.measure(ceilingTime);
        this.lastCeiling = firstCeiling;
        say("%s", Machine.describe());
        say("signature checks a second, all cores: %,.0f", firstCeiling);
        say("%-2s %-52s %22s %12s %7s  %s", "", "", "measured", "ceiling", "ratio", "");
    }

    /** Verifications a second on all cores, as measured last. */
    public double signatureCeiling() {
        return lastCeiling;
    }

    /**
     * Measures the ceiling again, because the speed of a shared machine varies. Call this method after a benchmark.
     *
     * @return the mean of the previous and the new measurement
     */
    public double ceilingAround() {
        double before = lastCeiling;
        lastCeiling = SignatureCeiling.measure(ceilingTime);
        return (before + lastCeiling) / 2;
    }

    /** Prints a figure and keeps it for the table. */
    public void add(Figure figure) {
        figures.add(figure);
        say(
                "%-2s %-52s %22s %12s %7s  %s",
                figure.part(),
                figure.what(),
                figure.valueText(),
                figure.ceilingText(),
                figure.ratioText(),
                figure.note());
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
        text.append(CEILING_LINE_PREFIX).append(String.format(Locale.ROOT, "%,.0f.%n%n", firstCeiling));
        text.append("| | what | measured | ceiling | ratio | |\n|---|---|---:|---:|---:|---|\n");
        for (Figure figure : figures) {
            text.append("| ")
                    .append(String.join(
                            " | ",
                            figure.part(),
                            figure.what(),
                            figure.valueText(),
                            figure.ceilingText(),
                            figure.ratioText(),
                            figure.note()))
                    .append(" |\n");
        }
        Files.writeString(file, text);
    }

    @FormatMethod
    private static void say(String format, Object... arguments) {
        System.out.println(String.format(Locale.ROOT, format, arguments).stripTrailing());
    }
}
