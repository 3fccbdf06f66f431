package dev.rensa.bench.comparison;

import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.finality.FinalityBench.Result;
import dev.rensa.bench.load.Programs;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import java.nio.file.Path;

/** Measures CometBFT where it is installed, and compares Rensa's validators with it. */
public final class ConsensusComparison {

    /** The senders of the load repeat, and a parsed key saves an eighth of a check. */
    private static final double KNOWN_KEY_SHARE = 7 / 8.0;

    private ConsensusComparison() {}

    /** Takes the figures of Rensa in the same run. */
    public static void run(Report report, Path directory, FinalityBench bench, Result rensa) {
        if (!Programs.isInstalled(CometBft.COMMAND)) {
            report.progress(CometBft.COMMAND + " is skipped: it is not on the PATH; see docs/benchmarks.md");
            return;
        }
        Result other;
        try (FinalChain chain = CometBft.start(directory, bench.spacingMillis())) {
            other = bench.measure("CometBFT", chain);
        }
        String note = "goal 1.5; CometBFT " + CometBft.version() + " checks no signature and keeps no balances here";
        report.add(Figure.of("q", "rate, Rensa ÷ CometBFT", rensa.perSecond() / other.perSecond(), "×", note));
        double checkMicros =
                KNOWN_KEY_SHARE * Runtime.getRuntime().availableProcessors() * 1e6 / report.ceilingAround();
        report.add(Figure.of(
                "q",
                "CPU time, CometBFT with a signature check ÷ Rensa",
                (other.cpuMicros() + checkMicros) / rensa.cpuMicros(),
                "×",
                "an estimate: %.0f µs for one check are added to CometBFT's measured time".formatted(checkMicros)));
        report.add(Figure.of(
                "q",
                "time to finality, Rensa ÷ CometBFT, p50",
                rensa.p50Millis() / other.p50Millis(),
                "×",
                "goal 0.5"));
        report.add(Figure.of(
                "q", "time to finality, Rensa ÷ CometBFT, p99", rensa.p99Millis() / other.p99Millis(), "×", ""));
    }
}
