package dev.rensa.bench.confirm;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** (a) Final transfers a second on a quorum network, and how long a transfer takes, also while one validator is down. */
public final class QuorumBench {

    /** Least time between blocks while throughput is measured. */
    private static final long THROUGHPUT_SPACING_MILLIS = 500;

    private static final List<Long> LATENCY_SPACINGS_MILLIS = List.of(1_000L, 100L);

    /** The steady load of the latency measurements. */
    private static final int TRANSFERS_PER_SECOND = 500;

    private static final int SMALL_BATCH = 5;
    private static final Duration LONGEST_LATENCY_RUN = Duration.ofSeconds(30);

    private final Report report;
    private final Path directory;
    private final int validators;
    private final Duration feeding;

    /** Prepares measurements, each on a network of its own. */
    public QuorumBench(Report report, Path directory, int validators, Duration feeding) {
        this.report = report;
        this.directory = directory;
        this.validators = validators;
        this.feeding = feeding;
    }

    public void run() {
        measureThroughput(0);
        measureThroughput(1);
        for (long spacing : LATENCY_SPACINGS_MILLIS) {
            measureLatency(spacing, 0);
            measureLatency(spacing, 1);
        }
    }

    private void measureThroughput(int down) {
        Duration half = feeding.dividedBy(2);
        Duration warmUp = half.compareTo(ConfirmBench.LONGEST_WARM_UP) < 0 ? half : ConfirmBench.LONGEST_WARM_UP;
        int running = validators - down;
        double expected = report.signatureCeiling() / running;
        int batches = (int) Math.ceil(expected
                * ConfirmBench.SIGNED_SHARE
                * feeding.plus(warmUp).toSeconds()
                / (running * Loads.CONNECTIONS_PER_NODE)
                / ConfirmBench.BATCH);
        Throughput.Result result = measure(
                "throughput-" + down,
                THROUGHPUT_SPACING_MILLIS,
                down,
                batches,
                ConfirmBench.BATCH,
                warmUp,
                network -> new Throughput(network, (int) (expected * ConfirmBench.MAX_WAITING_SECONDS)));
        report.add(Figure.of(
                "a",
                "final, " + name(down),
                result.perSecond(),
                "transfers/s",
                report.ceilingAround() / running,
                "over %.0f s; %,d final in all, each exactly once; CPU time a transfer and node %.0f µs"
                        .formatted(result.seconds(), result.mined(), result.nodeMicros())));
    }

    private void measureLatency(long spacingMillis, int down) {
        Duration run = feeding.compareTo(LONGEST_LATENCY_RUN) < 0 ? feeding : LONGEST_LATENCY_RUN;
        Duration warmUp = run.dividedBy(2);
        int connections = (validators - down) * Loads.CONNECTIONS_PER_NODE;
        long millisPerBatch = 1_000L * SMALL_BATCH * connections / TRANSFERS_PER_SECOND;
        int batches = (int) (run.plus(warmUp).toMillis() * 2 / millisPerBatch);
        Throughput.Result result = measure(
                "latency-" + spacingMillis + "-" + down,
                spacingMillis,
                down,
                batches,
                SMALL_BATCH,
                warmUp,
                network -> Throughput.paced(network, millisPerBatch));
        String what = "submission to finality, " + name(down) + ", blocks each " + spacingMillis + " ms, ";
        String note = "at %.0f transfers/s".formatted(result.perSecond());
        report.add(Figure.of("a", what + "p50", (double) result.p50Millis(), "ms", note));
        report.add(Figure.of("a", what + "p99", (double) result.p99Millis(), "ms", ""));
    }

    /** How a network is fed. */
    private interface Feeding {
        Throughput of(LocalNetwork network);
    }

    private Throughput.Result measure(
            String folder,
            long spacingMillis,
            int down,
            int batches,
            int batchSize,
            Duration warmUp,
            Feeding feedingOf) {
        int running = validators - down;
        List<FundedAccount> accounts = Loads.accounts(running);
        Genesis genesis = TestGenesis.ofValidators(
                "quorum bench", validators, spacingMillis, Block.MAX_TRANSACTION_BYTES / 2, accounts);
        report.progress(
                "signing %,d transfers".formatted((long) batches * batchSize * running * Loads.CONNECTIONS_PER_NODE));
        List<List<SignedLoad>> loads = Loads.sign(genesis, accounts, running, batches, batchSize);
        try (LocalNetwork network =
                LocalNetwork.ofValidators(directory.resolve(folder), validators, validators, genesis, Map.of())) {
            network.start(validators);
            network.nodes().subList(running, validators).forEach(node -> node.kill());
            return feedingOf.of(network).measure(loads, warmUp, feeding);
        }
    }

    private String name(int down) {
        return validators + " validators" + (down == 0 ? "" : ", one of them down");
    }
}
