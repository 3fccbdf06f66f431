package dev.rensa.bench.finality;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.line.Lines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;

/** Four validators with a round trip of 150 ms on poor lines. Validator 0 gets all payments. */
public final class LinksBench {

    private static final int LAST = FinalChain.VALIDATORS - 1;
    private static final int TRANSFERS_PER_REQUEST = 250;
    private static final int LONE_PAYMENTS = 5 * FinalChain.VALIDATORS;
    private static final long NARROW_BYTES_PER_SECOND = 250_000;
    private static final Duration STEP = Duration.ofMillis(100);

    /** The other validators have the last block after this time. */
    private static final Duration REST = Duration.ofMillis(300);

    private final Report report;
    private final FinalityBench.Plan plan;
    private final DefaultNetwork network;
    private final RoundSigner signer;

    public LinksBench(Report report, Path directory, FinalityBench.Plan plan) {
        this.report = report;
        this.plan = plan;
        List<FundedAccount> senders = RoundSigner.newSenders();
        this.network = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders);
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
                // A round at full load warms up the JVMs.
                driver.atFullLoad(signer.transfers(plan.round(), TRANSFERS_PER_REQUEST));
                driver.verify();
                addMedian("10 payments per second, Rensa", steadyMillis(driver));
                addMedian("a lone payment", loneMillis(driver, LONE_PAYMENTS));

                limit(lines, NARROW_BYTES_PER_SECOND);
                addMedian("10 payments per second at 2 Mbit/s, Rensa", steadyMillis(driver));
                limit(lines, Long.MAX_VALUE);

                measureLinkDown("Rensa", driver, lines);
                nodes.get(LAST - 1).kill();
                addMedian("a lone payment, one link and one validator down", loneMillis(driver, LONE_PAYMENTS));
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

    private static void limit(Lines lines, long bytesPerSecond) {
        for (int validator = 0; validator < FinalChain.VALIDATORS; validator++) {
            lines.to(validator).limit(bytesPerSecond);
        }
    }

    /** The times of a steady load, ascending. */
    private double[] steadyMillis(FinalityDriver driver) {
        driver.atSteadyRate(signer.transfers(10 * plan.seconds(), 1), STEP);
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

    private void addMedian(String what, double[] millis) {
        Rounds<Double> payments = new Rounds<>(DoubleStream.of(millis).boxed().toList());
        report.add(Figure.median(what, payments, each -> each, "ms").withNote(millis.length + " payments"));
    }
}
