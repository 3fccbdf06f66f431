package dev.rensa.bench.sales;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Rounds;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** One figure in all rounds of the current version, and in those of the baseline if it runs. */
record PairedRounds<T>(List<Rounds<T>> versions, ToDoubleFunction<T> figure) {

    /** The median and range of the current version. Its note compares with the baseline. */
    Figure toFigure(String what, String unit) {
        Figure current = Figure.median(what, versions.getFirst(), figure, unit);
        if (versions.size() == 1) {
            return current;
        }
        if (Double.isNaN(versions.getLast().median(figure))) {
            return current.withNote("the baseline does not count this");
        }
        Rounds<Double> ratios = ratios();
        return current.withNote("%.2f × (%s) the %s of the baseline"
                .formatted(
                        ratios.median(it -> it),
                        ratios.range(it -> it),
                        Rounds.format(versions.getLast().median(figure))));
    }

    /** The machine's speed drifts, so each round is compared only with the baseline's next one. */
    private Rounds<Double> ratios() {
        List<T> own = versions.getFirst().all();
        List<T> other = versions.getLast().all();
        return new Rounds<>(IntStream.range(0, own.size())
                .mapToObj(round -> figure.applyAsDouble(own.get(round)) / figure.applyAsDouble(other.get(round)))
                .toList());
    }
}
