package dev.rensa.bench.comparison;

import dev.rensa.bench.load.Programs;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.submission.MeasuredProgram;
import dev.rensa.bench.submission.SingleRequestBench;
import java.nio.file.Path;

/** Measures Anvil, bitcoind and CometBFT where they are installed, and compares Rensa with them. */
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
        if (isInstalled(Anvil.COMMAND, report)) {
            compare("node", 1, nodePerSecond, new Anvil(directory.resolve(Anvil.COMMAND)));
        }
        if (isInstalled(Bitcoind.COMMAND, report)) {
            compare("node", 1, nodePerSecond, new Bitcoind(directory.resolve(Bitcoind.COMMAND)));
        }
        if (isInstalled(CometCoins.COMMAND, report)) {
            SingleRequestBench.Validators rensa = bench.measureValidators();
            compare(
                    "4 validators",
                    SingleRequestBench.VALIDATORS,
                    rensa.perSecond(),
                    new CometCoins(directory.resolve(CometCoins.COMMAND), rensa.spacingMillis()));
        }
    }

    static boolean isInstalled(String command, Report report) {
        boolean installed = Programs.isInstalled(command);
        if (!installed) {
            report.progress(command + " is skipped: it is not on the PATH; see testing/benchmarks/README.md");
        }
        return installed;
    }

    private void compare(String rensa, int nodes, double rensaPerSecond, MeasuredProgram other) {
        try (other) {
            double ratio = rensaPerSecond / bench.measure(other, nodes);
            String what = "single requests, " + rensa + " ÷ " + other.name();
            report.add(Figure.of("f", what, ratio, "×", "both warm; " + other.version()));
        }
    }
}
