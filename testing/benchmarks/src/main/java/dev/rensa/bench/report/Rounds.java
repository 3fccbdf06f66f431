package dev.rensa.bench.report;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** An odd number of repetitions of one measurement. */
public record Rounds<T>(List<T> all) {

    public double median(ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).sorted().toArray()[all.size() / 2];
    }

    /** The lowest and the highest value, each in a format such as {@code %.1f}. */
    public String range(String format, ToDoubleFunction<T> value) {
        DoubleSummaryStatistics values = all.stream().mapToDouble(value).summaryStatistics();
        return String.format(Locale.ROOT, format + " to " + format, values.getMin(), values.getMax());
    }

    /** The value of each round, such as {@code 1,802 / 2,075 / 2,152}. */
    public String text(ToDoubleFunction<T> value) {
        return all.stream()
                .map(round -> String.format(Locale.ROOT, "%,.0f", value.applyAsDouble(round)))
                .collect(Collectors.joining(" / "));
    }
}
