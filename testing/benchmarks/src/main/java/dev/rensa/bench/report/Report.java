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

/** What a run measured: each figure is printed at once, all of them are written as a Markdown table at the end. */
public final class Report {

    /** Begins the third line of a table. */
    private static final String CEILING = "Signature checks a second on all cores when the run began: ";

    private final List<Figure> figures = new ArrayList<>();
    private final Duration ceilingTime;
    private final double firstCeiling;
    private double lastCeiling;

    /** Measures the ceiling first, so that every figure of the run has the machine of the moment beside it. */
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
     * Measures the ceiling again: a machine that others share is not the same for long.
     *
     * @return the mean of this measurement and the one before, between which something else was measured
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

    /** Tells how a long part goes on. */
    public void progress(String text) {
        say("   … %s", text);
    }

    /** Throws {@link IllegalArgumentException} if the table would be lost after the run, or would replace another file. */
    public static void requireReplaceable(Path file) throws IOException {
        if (Files.isDirectory(file) || !Files.isDirectory(file.toAbsolutePath().resolveSibling("."))) {
            throw new IllegalArgumentException(file + " cannot be written. Name a file in a folder that exists.");
        }
        if (Files.isRegularFile(file) && Files.size(file) > 0) {
            try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                if (lines.skip(2).limit(1).noneMatch(line -> line.startsWith(CEILING))) {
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
        text.append(CEILING).append(String.format(Locale.ROOT, "%,.0f.%n%n", firstCeiling));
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
