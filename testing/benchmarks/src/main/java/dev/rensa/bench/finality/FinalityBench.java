package dev.rensa.bench.finality;

import dev.rensa.bench.finality.FinalityDriver.FullRound;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.transaction.AssetBody;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Final transfers and asset operations per second at full load, and the time to finality. */
public final class FinalityBench {

    private static final int MEASURED_ROUNDS = 5;

    /** The rounds of coins have already warmed up most of the code. */
    private static final int ASSET_WARM_UPS = 3;

    private static final int TRANSFERS_PER_REQUEST = 250;
    private static final int PAYOUTS_PER_REQUEST = 12;

    /** With this ratio, a round of assets takes about as long as a round of coins. */
    private static final int OPERATIONS_PER_TRANSFER = 5;

    private static final int STEADY_PER_REQUEST = 5;
    private static final int STEADY_PER_SECOND = 500;
    private static final Duration STEADY_STEP =
            Duration.ofSeconds(STEADY_PER_REQUEST).dividedBy(STEADY_PER_SECOND);

    /**
     * The size of a run.
     *
     * @param round transfers of a round at full load
     * @param warmUps rounds at full load that are not counted
     * @param seconds of all rounds of a steady load together
     */
    public record Plan(int round, int warmUps, int seconds) {}

    /** The figures by which programs are compared. */
    public record Result(double perSecond, Latency latency) {}

    /** The time to finality under the steady load, and the mean time from one block to the next. */
    public record Latency(double p50Millis, double p99Millis, double blockMillis) {}

    private final Report report;
    private final Plan plan;
    private final DefaultNetwork network;
    private final RoundSigner signer;
    private final List<List<List<byte[]>>> fullRounds;
    private final List<List<List<byte[]>>> steadyRounds;

    /** Signs the load that every program gets. */
    public FinalityBench(Report report, Path directory, Plan plan) {
        this.report = report;
        this.plan = plan;
        List<FundedAccount> senders = RoundSigner.newSenders();
        this.network = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders);
        this.signer = new RoundSigner(senders, network.genesis().networkHash());
        this.fullRounds = signRounds(plan.warmUps(), () -> signer.transfers(plan.round(), TRANSFERS_PER_REQUEST));
        this.steadyRounds = signSteadyRounds();
    }

    private static List<List<List<byte[]>>> signRounds(int warmUps, Supplier<List<List<byte[]>>> round) {
        return Stream.generate(round).limit((long) warmUps + MEASURED_ROUNDS).toList();
    }

    /** Small blocks and messages take other paths than the full load, so they get their own warm-up. */
    private List<List<List<byte[]>>> signSteadyRounds() {
        int transfers = plan.seconds() * STEADY_PER_SECOND / MEASURED_ROUNDS;
        return signRounds(MEASURED_ROUNDS, () -> signer.transfers(transfers, STEADY_PER_REQUEST));
    }

    /** The least time between two blocks of Rensa. */
    public long spacingMillis() {
        return network.genesis().spacingMillis();
    }

    /** The load that every program gets comes first. Assets and the loss of a validator follow on the same network. */
    public Result measureRensa() {
        try (network) {
            network.start();
            try (FinalChain chain = new RensaChain(network.network())) {
                FinalityDriver driver = new FinalityDriver(chain, FinalChain.VALIDATORS);
                Result coins = measureCoins("Rensa", driver);
                measureAssets(driver);
                measureWithOneDown(driver);
                return coins;
            }
        }
    }

    /** Gives the load to a chain that has had no transaction yet, and reports its figures. */
    public Result measure(String name, FinalChain chain) {
        return measureCoins(name, new FinalityDriver(chain, FinalChain.VALIDATORS));
    }

    private Result measureCoins(String name, FinalityDriver driver) {
        Rounds<FullRound> rounds = measured(fullRounds, driver::atFullLoad);
        driver.verify();
        report.add(Figure.median("final transfers, " + name, rounds, FullRound::perSecond, "/s")
                .withNote("%,.0f per block".formatted(rounds.median(FullRound::perBlock))));
        report.add(Figure.median("a validator's CPU per transfer, " + name, rounds, FullRound::cpuMicros, "µs"));
        return new Result(rounds.median(FullRound::perSecond), measureLatency(name, driver, steadyRounds));
    }

    private void measureAssets(FinalityDriver driver) {
        driver.atFullLoad(signer.issue());
        int payouts = Math.ceilDiv(OPERATIONS_PER_TRANSFER * plan.round(), AssetBody.MAX_OPERATIONS);
        Rounds<FullRound> rounds = measured(
                signRounds(ASSET_WARM_UPS, () -> signer.payouts(payouts, PAYOUTS_PER_REQUEST)), driver::atFullLoad);
        driver.verify();
        String note = "%d per transaction, to %,d customers".formatted(AssetBody.MAX_OPERATIONS, RoundSigner.CUSTOMERS);
        report.add(Figure.median(
                        "final asset operations, Rensa",
                        rounds,
                        round -> round.perSecond() * AssetBody.MAX_OPERATIONS,
                        "/s")
                .withNote(note));
    }

    private void measureWithOneDown(FinalityDriver driver) {
        driver.leaveOutLast();
        network.network().nodes().getLast().kill();
        measureLatency("Rensa with one validator down", driver, signSteadyRounds());
    }

    private Latency measureLatency(String name, FinalityDriver driver, List<List<List<byte[]>>> load) {
        Rounds<Latency> rounds = measured(load, requests -> {
            double blockMillis = driver.atSteadyRate(requests, STEADY_STEP);
            double[] millis = driver.verify();
            return new Latency(millis[millis.length / 2], millis[millis.length * 99 / 100], blockMillis);
        });
        report.add(Figure.median("time to finality, " + name + ", p50", rounds, Latency::p50Millis, "ms")
                .withNote("at " + STEADY_PER_SECOND + " transfers/s"));
        report.add(Figure.median("time to finality, " + name + ", p99", rounds, Latency::p99Millis, "ms"));
        report.add(Figure.median("time between blocks, " + name, rounds, Latency::blockMillis, "ms"));
        return new Latency(
                rounds.median(Latency::p50Millis),
                rounds.median(Latency::p99Millis),
                rounds.median(Latency::blockMillis));
    }

    /** Runs all rounds, and leaves out those that warm up. */
    private static <T> Rounds<T> measured(List<List<List<byte[]>>> load, Function<List<List<byte[]>>, T> round) {
        List<T> all = load.stream().map(round).toList();
        return new Rounds<>(all.subList(all.size() - MEASURED_ROUNDS, all.size()));
    }
}
