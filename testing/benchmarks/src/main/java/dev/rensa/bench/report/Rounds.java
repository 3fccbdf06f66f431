package dev.rensa.bench.report;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Repetitions of one measurement. The median of an even number is the higher of the two middle values. */
public record Rounds<T>(List<T> all) {

    public double median(ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).sorted().toArray()[all.size() / 2];
    }

    /** The lowest and the highest value, such as {@code 1,802 to 2,152}. */
    public String range(ToDoubleFunction<T> value) {
        DoubleSummaryStatistics values = all.stream().mapToDouble(value).summaryStatistics();
        return format(values.getMin()) + " to " + format(values.getMax());
    }

    /** A value with at least three digits. */
    public static String format(double value) {
        double size = Math.abs(value);
        return String.format(Locale.ROOT, size >= 100 ? "%,.0f" : size >= 10 ? "%.1f" : "%.2f", value);
    }
}
