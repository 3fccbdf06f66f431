package dev.rensa.bench.report;

import java.util.function.ToDoubleFunction;

/**
 * One line of a report.
 *
 * @param what what was measured, in words
 * @param value in {@code unit}
 * @param unit for example {@code transfers/s}
 * @param range of the rounds; empty for a single measurement
 * @param note what else is worth knowing
 */
public record Figure(String what, double value, String unit, String range, String note) {

    /** A single measurement. */
    public static Figure of(String what, double value, String unit) {
        return new Figure(what, value, unit, "", "");
    }

    /** The median of several rounds, with their range. */
    public static <T> Figure median(String what, Rounds<T> rounds, ToDoubleFunction<T> value, String unit) {
        return new Figure(what, rounds.median(value), unit, rounds.range(value), "");
    }

    public Figure withNote(String text) {
        return new Figure(what, value, unit, range, text);
    }

    String valueText() {
        return (Rounds.format(value) + " " + unit).strip();
    }
}
