package dev.rensa.bench.comparison;

import dev.rensa.bench.load.Programs;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.submission.MeasuredProgram;
import dev.rensa.bench.submission.SingleRequestBench;
import java.nio.file.Path;
import java.util.function.Function;

/** Measures Anvil and bitcoind where they are installed, and compares the node with them. */
public final class Comparison {

    private final Report report;
    private final Path directory;
    private final SingleRequestBench bench;

    public Comparison(Report report, Path directory, SingleRequestBench bench) {
        this.report = report;
        this.directory = directory;
        this.bench = bench;
    }

    /** Takes the warm rate of the node in the same run. */
    public void run(double nodePerSecond) {
        compare(nodePerSecond, Anvil.COMMAND, Anvil::new);
        compare(nodePerSecond, Bitcoind.COMMAND, Bitcoind::new);
    }

    private void compare(double nodePerSecond, String command, Function<Path, MeasuredProgram> start) {
        if (!Programs.isInstalled(command)) {
            report.progress(command + " is skipped: it is not on the PATH; see docs/benchmarks.md");
            return;
        }
        try (MeasuredProgram program = start.apply(directory.resolve(command))) {
            double ratio = nodePerSecond / bench.measure(program);
            report.add(Figure.of(
                    "f", "single requests, node ÷ " + program.name(), ratio, "×", "both warm; " + program.version()));
        }
    }
}
