package dev.rensa.bench.age;

import dev.rensa.bench.age.AgedNetwork.Cost;
import dev.rensa.bench.age.AgedNetwork.Times;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.store.ChainFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** (r) Joining, backing up and restoring on chains of several lengths, and the effects of pruning. */
public final class AgeBench {

    private static final int PAYMENTS_PER_BLOCK = 2;

    /** Ten minutes. */
    static final int BLOCKS_PER_RUN = 6_000;

    /** The end of every chain, with the same payments. A window has as many blocks. */
    private static final int RECENT_BLOCKS = 10_000;

    private static final int WINDOWS = 5;
    private static final int SAMPLES_PER_WINDOW = 7;

    private final Report report;
    private final Path work;
    private final Path run;

    /**
     * What to compare.
     *
     * @param lengths of chains, each compared with the first
     * @param rounds an odd number
     */
    public record Plan(List<Integer> lengths, int rounds) {}

    /** Takes the folder where chains are kept for the next run, and one for this run. */
    public AgeBench(Report report, Path work, Path run) {
        this.report = report;
        this.work = work;
        this.run = run;
    }

    public void run(Plan plan) {
        List<Integer> lengths = plan.lengths();
        if (lengths.stream().anyMatch(length -> length % RECENT_BLOCKS != 0)) {
            throw new IllegalArgumentException("--ages takes multiples of " + RECENT_BLOCKS);
        }
        List<Rounds<Times>> times =
                measureInTurns(lengths.stream().map(this::chain).toList(), plan.rounds());
        compare("a new validator until it votes", lengths, times, Times::join);
        compare("a backup of ten minutes", lengths, times, Times::backup);
        compare("a restore until a payment is final", lengths, times, Times::restore);
        measureFinality();
        measureWindow(RECENT_BLOCKS);
    }

    private List<Rounds<Times>> measureInTurns(List<Path> chains, int rounds) {
        List<Rounds<Times>> times =
                chains.stream().map(_ -> new Rounds<Times>(new ArrayList<>())).toList();
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < chains.size(); i++) {
                Times measured = new AgedNetwork(chains.get(i), run.resolve("network")).measure();
                report.progress(chains.get(i).getFileName() + ": " + measured);
                times.get(i).all().add(measured);
            }
        }
        return times;
    }

    private void compare(String what, List<Integer> lengths, List<Rounds<Times>> times, Function<Times, Cost> task) {
        ToDoubleFunction<Times> seconds = round -> task.apply(round).seconds();
        ToDoubleFunction<Times> processor = round -> task.apply(round).processorSeconds();
        for (int i = 0; i < lengths.size(); i++) {
            Rounds<Times> rounds = times.get(i);
            report.add(Figure.of(
                    "r",
                    "%s, %,d blocks".formatted(what, lengths.get(i)),
                    rounds.median(seconds),
                    "s",
                    "%s; %.2f times the first; CPU %.1f s, %.2f times"
                            .formatted(
                                    rounds.range("%.1f", seconds),
                                    rounds.median(seconds) / times.getFirst().median(seconds),
                                    rounds.median(processor),
                                    rounds.median(processor) / times.getFirst().median(processor))));
        }
    }

    /** The backup has had three runs, so that its cursor is where a regular one has it. */
    private Path chain(int length) {
        return ChainFiles.kept(work.resolve("age-" + length), folder -> {
            report.progress("making a chain of %,d blocks".formatted(length));
            Path backup = folder.resolve("backup");
            if (length > RECENT_BLOCKS) {
                AgedLedger.backUp(EmptyPast.write(folder, length - RECENT_BLOCKS), backup);
            }
            try (AgedLedger ledger = new AgedLedger(folder, PAYMENTS_PER_BLOCK, Optional.empty())) {
                for (int earlier = 2; earlier >= 0; earlier--) {
                    ledger.growTo(length - BLOCKS_PER_RUN - 1_000L * earlier);
                    AgedLedger.backUp(ledger.source(), backup);
                }
                ledger.growTo(length);
            }
        });
    }

    private void measureFinality() {
        Path chain = ChainFiles.kept(work.resolve("age-finality"), folder -> {
            try (AgedLedger ledger = new AgedLedger(folder, PAYMENTS_PER_BLOCK, Optional.empty())) {
                ledger.growTo(PruningFinality.CHAIN_BLOCKS);
            }
        });
        PruningFinality.measure(report, chain, run);
    }

    private void measureWindow(int blocks) {
        Path node = run.resolve("window");
        Duration window = Duration.ofMillis(blocks * AgedLedger.SPACING_MILLIS);
        try (AgedLedger ledger = new AgedLedger(node, PAYMENTS_PER_BLOCK, Optional.of(window))) {
            ledger.growTo(2L * blocks);
            List<Double> megabytes = new ArrayList<>();
            for (int passed = 0; passed < WINDOWS; passed++) {
                double sum = 0;
                for (int sample = 1; sample <= SAMPLES_PER_WINDOW; sample++) {
                    ledger.growTo((2L + passed) * blocks + (long) blocks * sample / SAMPLES_PER_WINDOW);
                    sum += ChainFiles.bytesIn(node.toFile()) / 1e6;
                }
                megabytes.add(sum / SAMPLES_PER_WINDOW);
            }
            report.add(Figure.of(
                    "r",
                    "disk with a window of %,d blocks, spread".formatted(blocks),
                    100 * (Collections.max(megabytes) / Collections.min(megabytes) - 1),
                    "%",
                    "mean MB in each window, with logs: " + new Rounds<>(megabytes).text(Double::doubleValue)));
            report.add(Figure.of("r", "longest step of deleting blocks", ledger.longestStepMillis(), "ms", ""));
        }
    }
}
