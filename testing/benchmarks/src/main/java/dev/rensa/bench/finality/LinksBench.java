package dev.rensa.bench.finality;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.line.Line;
import dev.rensa.network.line.Lines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** (v) Four validators with a round trip of 150 ms on poor lines. Validator 0 gets all payments. */
public final class LinksBench {

    private static final int LAST = FinalChain.VALIDATORS - 1;
    private static final int BURST = 1_000;
    private static final long NARROW_BYTES_PER_SECOND = 250_000;
    private static final Duration STEP = Duration.ofMillis(100);

    /** The other validators have the last block after this time. */
    private static final Duration REST = Duration.ofMillis(300);

    private final Report report;
    private final Path directory;
    private final FinalityBench.Plan plan;
    private final DefaultNetwork network;
    private final RoundSigner signer;

    public LinksBench(Report report, Path directory, FinalityBench.Plan plan) {
        this.report = report;
        this.directory = directory;
        this.plan = plan;
        List<FundedAccount> senders = RoundSigner.newSenders();
        this.network = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders, Map.of());
        this.signer = new RoundSigner(senders, network.genesis().networkHash());
    }

    public long spacingMillis() {
        return network.genesis().spacingMillis();
    }

    /** Reports all figures of Rensa. */
    public void measureRensa() {
        List<LocalNode> nodes = network.network().nodes();
        try (Lines lines = new Lines();
                network) {
            lines.connect(nodes);
            network.start();
            try (FinalChain chain = new RensaChain(network.network())) {
                FinalityDriver driver = new FinalityDriver(chain, 1);
                List<List<byte[]>> ledger = signer.transfers(2 * plan.round(), BURST / 4);
                driver.atFullLoad(ledger);
                driver.verify();
                NewcomerBench.run(report, directory.resolve("newcomer"), network, bytesOf(ledger));
                addMedian("10 payments per second, Rensa", steadyMillis(driver));
                measureLeader(driver);

                lines.restartRouter(0);
                add("a payment after a router's restart", loneMillis(driver, 1)[0], "ms");
                measureBursts(driver, lines.to(LAST));
                measureLinkDown("Rensa", driver, lines);
                nodes.get(LAST - 1).kill();
                addMedian("a lone payment, one link and one validator down", loneMillis(driver, 12));
            }
        }
    }

    /** Reports the steady load of another program, which runs on these lines. */
    public void measure(String name, FinalChain chain, Lines lines) {
        FinalityDriver driver = new FinalityDriver(chain, 1);
        addMedian("10 payments per second, " + name, steadyMillis(driver));
        measureLinkDown(name, driver, lines);
    }

    private void measureLinkDown(String name, FinalityDriver driver, Lines lines) {
        lines.cut(0, LAST);
        loneMillis(driver, 2);
        addMedian("10 payments per second, one link down, " + name, steadyMillis(driver));
    }

    /** The payer's node leads every fourth slot, and these payments are the fastest. */
    private void measureLeader(FinalityDriver driver) {
        int turns = 5;
        double[] millis = loneMillis(driver, turns * FinalChain.VALIDATORS);
        addMedian("a lone payment", millis);
        add("a lone payment at the leader", millis[turns / 2] / Lines.DELAY.toMillis(), "one-way delays");
    }

    private void measureBursts(FinalityDriver driver, Line line) {
        line.limit(NARROW_BYTES_PER_SECOND);
        long before = line.carriedBytes();
        long bytes = 0;
        for (int turn = 0; turn < FinalChain.VALIDATORS; turn++) {
            List<List<byte[]>> burst = signer.transfers(BURST, BURST);
            bytes += bytesOf(burst);
            driver.atFullLoad(burst);
            awaitSilence(line);
        }
        driver.verify();
        line.limit(Long.MAX_VALUE);
        add("bytes received for a burst ÷ its size", (line.carriedBytes() - before) / (double) bytes, "×");
    }

    private static void awaitSilence(Line line) {
        for (long seen = -1; seen != line.carriedBytes(); LockSupport.parkNanos(2 * REST.toNanos())) {
            seen = line.carriedBytes();
        }
    }

    /** The times of a steady load, ascending. */
    private double[] steadyMillis(FinalityDriver driver) {
        driver.atSteadyRate(signer.transfers(10 * plan.seconds().orElse(15), 1), STEP);
        return driver.verify();
    }

    /** The times of payments that are made one after another, ascending. */
    private double[] loneMillis(FinalityDriver driver, int count) {
        for (int i = 0; i < count; i++) {
            LockSupport.parkNanos(REST.toNanos());
            driver.atFullLoad(signer.transfers(1, 1));
        }
        return driver.verify();
    }

    private void add(String what, double value, String unit) {
        report.add(Figure.of("v", what, value, unit, ""));
    }

    private void addMedian(String what, double[] ascendingMillis) {
        int count = ascendingMillis.length;
        String spread = "median of %d; %,.0f to %,.0f".formatted(count, ascendingMillis[0], ascendingMillis[count - 1]);
        report.add(Figure.of("v", what, ascendingMillis[count / 2], "ms", spread));
    }

    private static long bytesOf(List<List<byte[]>> requests) {
        return requests.stream()
                .flatMap(List::stream)
                .mapToLong(bytes -> bytes.length)
                .sum();
    }
}
