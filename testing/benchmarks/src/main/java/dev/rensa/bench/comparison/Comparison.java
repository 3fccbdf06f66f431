package dev.rensa.bench.comparison;

import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.finality.LinksBench;
import dev.rensa.bench.load.Programs;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.submission.MeasuredProgram;
import dev.rensa.bench.submission.SubmissionBench;
import dev.rensa.network.line.Lines;
import java.nio.file.Path;

/** Gives CometBFT the load that Rensa's validators have had in the same run, if it is installed. */
public record Comparison(Report report, Path directory) {

    public void finality(FinalityBench bench, FinalityBench.Result rensa) {
        if (!isInstalled(CometBft.COMMAND)) {
            return;
        }
        FinalityBench.Result other;
        try (FinalChain chain = CometBft.start(CometBft.COMMAND, directory, bench.spacingMillis())) {
            other = bench.measure("CometBFT", chain);
        }
        String note =
                "CometBFT " + CometBft.version(CometBft.COMMAND) + " checks no signature and keeps no balances here";
        addRatio("final transfers", rensa.perSecond() / other.perSecond(), note);
        addRatio(
                "time to finality, p50",
                rensa.latency().p50Millis() / other.latency().p50Millis(),
                "");
        addRatio(
                "time to finality, p99",
                rensa.latency().p99Millis() / other.latency().p99Millis(),
                "");
    }

    public void submission(SubmissionBench bench, SubmissionBench.Result rensa) {
        if (isInstalled(CometCoins.COMMAND)) {
            try (MeasuredProgram other = new CometCoins(directory, rensa.spacingMillis())) {
                String note = "CometBFT " + CometBft.version(CometCoins.COMMAND) + " checks signatures here";
                addRatio("single requests, warm", rensa.perSecond() / bench.measure(other), note);
            }
        }
    }

    public void links(LinksBench bench) {
        if (isInstalled(CometBft.COMMAND)) {
            try (Lines lines = new Lines();
                    FinalChain chain = CometBft.start(CometBft.COMMAND, directory, bench.spacingMillis(), lines)) {
                bench.measure("CometBFT", chain, lines);
            }
        }
    }

    private void addRatio(String what, double ratio, String note) {
        report.add(Figure.of(what + ", Rensa ÷ CometBFT", ratio, "×").withNote(note));
    }

    private boolean isInstalled(String command) {
        boolean installed = Programs.isInstalled(command);
        if (!installed) {
            report.progress(command + " is skipped: it is not on the PATH; see testing/benchmarks/README.md");
        }
        return installed;
    }
}
