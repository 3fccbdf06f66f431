package dev.rensa.bench.age;

import dev.rensa.bench.age.AgedNetwork.Times;
import dev.rensa.bench.disk.LedgerBytes;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.store.ChainFiles;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** (r) Joining, backing up and restoring on chains of several lengths, and the disk with and without a window. */
public final class AgeBench {

    private static final int PAYMENTS_PER_BLOCK = 2;

    /** Ten minutes. */
    private static final int BLOCKS_PER_RUN = 6_000;

    private static final int MIN_BLOCKS = 10_000;
    private static final int WINDOWS = 5;
    private static final int SAMPLES_PER_WINDOW = 7;

    private final Report report;
    private final Path work;
    private final Path run;

    /** Takes the folder where chains are kept for the next run, and one for this run. */
    public AgeBench(Report report, Path work, Path run) {
        this.report = report;
        this.work = work;
        this.run = run;
    }

    /** Compares each length with the first. The disk is measured with a fiftieth of the last. */
    public void run(List<Integer> lengths) {
        if (lengths.stream().anyMatch(length -> length < MIN_BLOCKS)) {
            throw new IllegalArgumentException("--ages takes numbers of blocks from " + MIN_BLOCKS + " on");
        }
        List<Path> chains = lengths.stream().map(this::chain).toList();
        List<Times> times = chains.stream()
                .map(chain -> new AgedNetwork(chain, run.resolve("network")).measure())
                .toList();
        compare("a new validator until it votes", lengths, times, Times::join);
        compare("a backup of ten minutes", lengths, times, Times::backup);
        compare("a restore until a payment is final", lengths, times, Times::restore);
        int blocks = Math.max(MIN_BLOCKS, lengths.getLast() / 50);
        measureBlocks(WINDOWS * blocks);
        measureWindow(blocks);
    }

    private void compare(String what, List<Integer> lengths, List<Times> times, ToDoubleFunction<Times> seconds) {
        for (int i = 0; i < lengths.size(); i++) {
            double value = seconds.applyAsDouble(times.get(i));
            report.add(Figure.of(
                    "r",
                    "%s, %,d blocks".formatted(what, lengths.get(i)),
                    value,
                    "s",
                    i == 0 ? "" : "%.2f times the first".formatted(value / seconds.applyAsDouble(times.getFirst()))));
        }
    }

    /** The backup has had three runs, so that its cursor is where a regular one has it. */
    private Path chain(int length) {
        return ChainFiles.kept(work.resolve("age-" + length), folder -> {
            report.progress("making a chain of %,d blocks".formatted(length));
            try (AgedLedger ledger = new AgedLedger(folder, PAYMENTS_PER_BLOCK, Optional.empty())) {
                for (int earlier = 2; earlier >= 0; earlier--) {
                    ledger.growTo(length - BLOCKS_PER_RUN - 1_000L * earlier);
                    ledger.backUp(folder.resolve("backup"));
                }
                ledger.growTo(length);
            }
        });
    }

    private void measureBlocks(int blocks) {
        Path node = run.resolve("all");
        try (AgedLedger ledger = new AgedLedger(node, 0, Optional.empty())) {
            ledger.growTo(blocks);
        }
        long bytes = LedgerBytes.of(node).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        report.add(Figure.of(
                "r",
                "disk per block of a node that keeps all",
                (double) bytes / blocks,
                "bytes",
                "%,d blocks without payments, compacted".formatted(blocks)));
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
                    sum += bytesIn(node.toFile()) / 1e6;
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

    /** Files come and go meanwhile, and one that is gone has no bytes. */
    private static long bytesIn(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Stream.of(inside).mapToLong(AgeBench::bytesIn).sum();
    }
}
