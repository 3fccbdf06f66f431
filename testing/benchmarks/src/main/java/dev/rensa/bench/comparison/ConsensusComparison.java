package dev.rensa.bench.comparison;

import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.finality.FinalityBench.Result;
import dev.rensa.bench.finality.LinksBench;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.line.Lines;
import java.nio.file.Path;

/** Measures CometBFT where it is installed, and compares Rensa's validators with it. */
public final class ConsensusComparison {

    private ConsensusComparison() {}

    /** Takes the figures of Rensa in the same run. */
    public static void run(Report report, Path directory, FinalityBench bench, Result rensa) {
        if (!Comparison.isInstalled(CometBft.COMMAND, report)) {
            return;
        }
        Result other;
        try (FinalChain chain = CometBft.start(CometBft.COMMAND, directory, bench.spacingMillis())) {
            other = bench.measure("CometBFT", chain);
        }
        String note =
                "CometBFT " + CometBft.version(CometBft.COMMAND) + " checks no signature and keeps no balances here";
        report.add(Figure.of("q", "rate, Rensa ÷ CometBFT", rensa.perSecond() / other.perSecond(), "×", note));
        double p50 = rensa.latency().p50Millis() / other.latency().p50Millis();
        double p99 = rensa.latency().p99Millis() / other.latency().p99Millis();
        report.add(Figure.of("q", "time to finality, Rensa ÷ CometBFT, p50", p50, "×", ""));
        report.add(Figure.of("q", "time to finality, Rensa ÷ CometBFT, p99", p99, "×", ""));
    }

    /** Measures it on lines like those of Rensa. */
    public static void runAtADistance(Report report, Path directory, LinksBench bench) {
        if (Comparison.isInstalled(CometBft.COMMAND, report)) {
            try (Lines lines = new Lines();
                    FinalChain chain = CometBft.start(CometBft.COMMAND, directory, bench.spacingMillis(), lines)) {
                bench.measure("CometBFT", chain, lines);
            }
        }
    }
}
