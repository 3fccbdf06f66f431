package dev.rensa.bench.sales;

import dev.rensa.bench.report.Rounds;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** One figure in all rounds of the current version, and in those of the baseline if it runs. */
record PairedRounds(List<Rounds<SalesRound>> versions, ToDoubleFunction<SalesRound> figure) {

    double median() {
        return versions.getFirst().median(figure);
    }

    /** The spread, and the comparison with the baseline. */
    String note() {
        String spread = versions.getFirst().range("%,.1f", figure);
        if (versions.size() == 1) {
            return spread;
        }
        Rounds<Double> ratios = ratios();
        return String.format(
                Locale.ROOT,
                "%s; %.2f × (%s) the %,.1f of the baseline",
                spread,
                ratios.median(it -> it),
                ratios.range("%.2f", it -> it),
                versions.getLast().median(figure));
    }

    /** The machine's speed drifts, so each round is compared only with the baseline's next one. */
    private Rounds<Double> ratios() {
        List<SalesRound> own = versions.getFirst().all();
        List<SalesRound> other = versions.getLast().all();
        return new Rounds<>(IntStream.range(0, own.size())
                .mapToObj(round -> figure.applyAsDouble(own.get(round)) / figure.applyAsDouble(other.get(round)))
                .toList());
    }
}
