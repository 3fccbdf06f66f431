package dev.rensa.bench;

import dev.rensa.bench.comparison.Comparison;
import dev.rensa.bench.disk.BlockBytes;
import dev.rensa.bench.disk.DiskBench;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.finality.LinksBench;
import dev.rensa.bench.load.Wrk;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.sales.SalesBench;
import dev.rensa.bench.start.StartBench;
import dev.rensa.bench.submission.SubmissionBench;
import dev.rensa.node.store.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/** {@code ./rensa bench}: runs the named parts one after another. */
public final class Bench {

    /** Silences the ledgers of {@link BlockBytes}. A logger that nobody holds forgets its level. */
    private static final Logger NODES = Logger.getLogger("dev.rensa.node");

    /** With this status scripts/bench.sh builds the last release, and starts the benchmark again. */
    private static final int NEEDS_RELEASE = 75;

    private Bench() {}

    /** Takes a folder for what is generated, then what {@link BenchArguments} describes. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        Path work = Path.of(arguments[0]).toAbsolutePath();
        BenchOptions options;
        try {
            options = BenchArguments.parse(List.of(arguments).subList(1, arguments.length));
            if (options.markdown().isPresent()) {
                Report.requireReplaceable(options.markdown().orElseThrow());
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + " ./rensa bench --help lists parts and options.");
            System.exit(2);
            return;
        }
        if (options.parts().contains(Part.SALES) && options.sales().lacksRelease()) {
            System.exit(NEEDS_RELEASE);
        }
        NODES.setLevel(Level.WARNING);
        Files.createDirectories(work);
        Report report = new Report(options.ceilingTime());
        int status = 0;
        try {
            for (Part part : options.parts()) {
                run(part, report, work, options);
            }
        } catch (RuntimeException | AssertionError e) {
            // The figures of the earlier parts are still written.
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            status = 1;
        }
        if (options.markdown().isPresent()) {
            report.writeMarkdown(options.markdown().orElseThrow());
        }
        if (System.out.checkError()) {
            System.err.println("The figures could not be written to standard output.");
            status = 1;
        }
        // Vert.x and the clients keep threads of their own.
        System.exit(status);
    }

    private static void run(Part part, Report report, Path work, BenchOptions options) throws IOException {
        Path directory = work.resolve(part.toString());
        Folders.delete(directory);
        report.begin(part.toString());
        switch (part) {
            case SALES -> SalesBench.run(report, directory, options.sales());
            case FINALITY -> finality(report, directory, options);
            case SUBMISSION -> submission(report, directory, options);
            case LINKS -> links(report, directory, options);
            case START -> StartBench.run(report, directory);
            case DISK -> {
                DiskBench.run(report, directory, options.diskPayments());
                BlockBytes.measure(report, directory);
            }
        }
        Folders.delete(directory);
    }

    private static void finality(Report report, Path directory, BenchOptions options) {
        FinalityBench bench = new FinalityBench(report, directory.resolve("rensa"), options.finality());
        FinalityBench.Result rensa = bench.measureRensa();
        if (options.withCometBft()) {
            new Comparison(report, directory.resolve("cometbft")).finality(bench, rensa);
        }
    }

    private static void submission(Report report, Path directory, BenchOptions options) {
        if (!Wrk.isInstalled()) {
            report.progress("single requests are skipped: " + Wrk.MISSING);
            return;
        }
        SubmissionBench bench = new SubmissionBench(report, directory, options.requests());
        SubmissionBench.Result rensa = bench.measureRensa();
        if (options.withCometBft()) {
            new Comparison(report, directory.resolve("cometbft")).submission(bench, rensa);
        }
    }

    private static void links(Report report, Path directory, BenchOptions options) {
        LinksBench bench = new LinksBench(report, directory.resolve("rensa"), options.finality());
        bench.measureRensa();
        if (options.withCometBft()) {
            new Comparison(report, directory.resolve("cometbft")).links(bench);
        }
    }
}
