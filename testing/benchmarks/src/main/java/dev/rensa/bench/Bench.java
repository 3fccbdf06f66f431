package dev.rensa.bench;

import dev.rensa.bench.age.AgeBench;
import dev.rensa.bench.age.BlockBytes;
import dev.rensa.bench.asset.AssetBench;
import dev.rensa.bench.asset.OpenHoldsBench;
import dev.rensa.bench.backup.BackupBench;
import dev.rensa.bench.books.BooksBench;
import dev.rensa.bench.comparison.Comparison;
import dev.rensa.bench.comparison.ConsensusComparison;
import dev.rensa.bench.confirm.ConfirmBench;
import dev.rensa.bench.disk.DiskBench;
import dev.rensa.bench.explorer.ExplorerBench;
import dev.rensa.bench.explorer.LiveBench;
import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.finality.LinksBench;
import dev.rensa.bench.load.Wrk;
import dev.rensa.bench.propagation.PropagationBench;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.sales.ExchangeBench;
import dev.rensa.bench.sales.SalesBench;
import dev.rensa.bench.soak.SoakBench;
import dev.rensa.bench.start.StartBench;
import dev.rensa.bench.start.UpBench;
import dev.rensa.bench.store.ChainFiles;
import dev.rensa.bench.store.StoreBench;
import dev.rensa.bench.submission.SingleRequestBench;
import dev.rensa.bench.submission.SubmissionBench;
import dev.rensa.bench.sync.SyncBench;
import dev.rensa.bench.till.TillBench;
import dev.rensa.bench.wallet.PayoutBench;
import dev.rensa.bench.wallet.WalletBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/** {@code ./rensa bench}: what the options ask for, one part after another, each figure beside the machine's ceiling. */
public final class Bench {

    /** Fifty nodes in this process have nothing to say; kept here, since a logger that nobody holds forgets its level. */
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
            if (!options.markdown().isEmpty()) {
                Report.requireReplaceable(Path.of(options.markdown()));
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + " ./rensa bench --help lists parts and options.");
            System.exit(2);
            return;
        }
        if (lacksRelease(options)) {
            System.exit(NEEDS_RELEASE);
        }
        NODES.setLevel(Level.WARNING);
        Files.createDirectories(work);
        Report report = new Report(options.ceilingTime());
        int status = 0;
        try {
            for (char part : options.steps().toCharArray()) {
                run(part, report, work, options);
            }
        } catch (RuntimeException | AssertionError e) {
            // The figures of the earlier parts are still written.
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            status = 1;
        }
        if (!options.markdown().isEmpty()) {
            report.writeMarkdown(Path.of(options.markdown()));
        }
        if (System.out.checkError()) {
            System.err.println("The figures could not be written to standard output.");
            status = 1;
        }
        // Vert.x and the clients keep threads of their own.
        System.exit(status);
    }

    private static boolean lacksRelease(BenchOptions options) {
        boolean isIncomplete =
                !options.sales().release().map(UpBench::isPackaged).orElse(true);
        return (options.parts().contains("t") && options.sales().lacksRelease())
                || (options.parts().contains("u") && isIncomplete);
    }

    private static void run(char part, Report report, Path work, BenchOptions options) {
        Path run = work.resolve("run-" + part);
        ChainFiles.delete(run);
        switch (part) {
            case 'a' -> {
                Duration feeding = Duration.ofSeconds(options.seconds());
                for (int nodes : options.miners()) {
                    ConfirmBench.run(report, run.resolve("nodes-" + nodes), nodes, feeding);
                }
            }
            case 'b' -> new SyncBench(report, work).run(options.transfers(), options.accounts(), options.peers());
            case 'c' -> options.nodes().forEach(nodes -> PropagationBench.run(report, nodes, options.blockBytes()));
            case 'd' -> {
                StoreBench stores = new StoreBench(report, work, options.seconds());
                options.storeBlocks().forEach(stores::runBlocks);
                options.storeAccounts().forEach(stores::runAccounts);
            }
            case 'e' -> StartBench.run(report, run);
            case 'f' -> {
                singleRequests(report, run, options);
                // Other programs have no batches to compare with.
                if (!options.otherPrograms()) {
                    SubmissionBench.run(report, run, options.submissions());
                }
            }
            case 'g' -> ExplorerBench.run(report, run, options.transfers(), options.accounts(), options.seconds());
            case 'h' -> LiveBench.run(report, run, options.seconds());
            case 'i' -> WalletBench.run(report, run, options.walletTransfers());
            case 'j' -> new AssetBench(report, options.holders()).run(work, run);
            case 'k' ->
                new BooksBench(report, options.wallets())
                        .run(run, options.sales().databases());
            case 'l' -> TillBench.run(report, run, Duration.ofSeconds(options.seconds()));
            case 'n' -> new PayoutBench(report, options.payoutLines()).run(run);
            case 'o' -> SoakBench.run(report, run, options.soak());
            case 'p' -> {
                DiskBench.run(report, run, options.finality().round());
                BlockBytes.measure(report, run);
            }
            case 'q' -> {
                for (int validators : options.validators()) {
                    finality(report, run.resolve("validators-" + validators), validators, options);
                }
            }
            case 'r' -> new AgeBench(report, work, run).run(options.ages());
            case 's' -> new BackupBench(report, run, options.payments()).run();
            case 't' -> SalesBench.run(report, run, options.sales());
            case 'u' ->
                UpBench.run(
                        report,
                        work.resolve("up"),
                        options.sales().checkout().orElse(Path.of("")),
                        options.sales().release());
            case 'v' -> links(report, run, options);
            case 'w' -> ExchangeBench.run(report, run, Duration.ofSeconds(options.seconds()));
            case 'x' -> OpenHoldsBench.run(report, run, options.accounts());
            default -> throw new IllegalArgumentException("there is no part " + part);
        }
        ChainFiles.delete(run);
    }

    private static void singleRequests(Report report, Path directory, BenchOptions options) {
        if (!Wrk.isInstalled()) {
            report.progress("single requests are skipped: " + Wrk.MISSING);
            return;
        }
        SingleRequestBench bench = new SingleRequestBench(report, directory, options.singleRequests());
        double nodePerSecond = bench.measureNode();
        if (options.otherPrograms()) {
            new Comparison(report, directory, bench).run(nodePerSecond);
        }
    }

    private static void finality(Report report, Path directory, int validators, BenchOptions options) {
        FinalityBench bench = new FinalityBench(report, directory.resolve("rensa"), validators, options.finality());
        FinalityBench.Result rensa = bench.measureRensa();
        if (options.otherPrograms() && validators == FinalChain.VALIDATORS) {
            ConsensusComparison.run(report, directory.resolve("cometbft"), bench, rensa);
        }
    }

    private static void links(Report report, Path directory, BenchOptions options) {
        LinksBench bench = new LinksBench(report, directory.resolve("rensa"), options.finality());
        bench.measureRensa();
        if (options.otherPrograms()) {
            ConsensusComparison.runAtADistance(report, directory.resolve("cometbft"), bench);
        }
    }
}
