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
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** (q) Final transfers and asset operations per second at full load, and the time to finality. */
public final class FinalityBench {

    private static final int WARM_UP_ROUNDS = 3;
    private static final int MEASURED_ROUNDS = 3;
    private static final int TRANSFERS_PER_REQUEST = 250;
    private static final int PAYOUTS_PER_REQUEST = 12;

    /** With this ratio, a round of assets takes about as long as a round of coins. */
    private static final int OPERATIONS_PER_TRANSFER = 5;

    /** A smaller network stops when one validator fails. */
    private static final int FAULT_TOLERANT = 4;

    private static final int STEADY_PER_REQUEST = 5;
    private static final int STEADY_PER_SECOND = 500;
    private static final Duration STEADY_STEP =
            Duration.ofSeconds(STEADY_PER_REQUEST).dividedBy(STEADY_PER_SECOND);

    /**
     * The size of a run.
     *
     * @param round transfers of a round at full load
     * @param seconds of each steady load; without it, that load has a fifth of a round's transfers
     * @param spacingMillis replaces the default of the genesis
     */
    public record Plan(int round, Optional<Integer> seconds, Optional<Integer> spacingMillis) {}

    /** The figures by which programs are compared. */
    public record Result(double perSecond, Latency latency) {}

    /** The time to finality under the steady load. */
    public record Latency(double p50Millis, double p99Millis) {}

    private final Report report;
    private final int validators;
    private final Plan plan;
    private final DefaultNetwork network;
    private final RoundSigner signer;
    private final RoundSigner jointSigner;
    private final List<List<List<byte[]>>> fullRounds;
    private final List<List<byte[]>> steadyWarmUp;
    private final List<List<byte[]>> steadyRound;

    /** Signs the load that every program gets. */
    public FinalityBench(Report report, Path directory, int validators, Plan plan) {
        this.report = report;
        this.validators = validators;
        this.plan = plan;
        List<FundedAccount> senders = RoundSigner.newSenders();
        List<FundedAccount> joint = RoundSigner.newJointSenders();
        List<FundedAccount> all =
                Stream.concat(senders.stream(), joint.stream()).toList();
        String[] options = plan.spacingMillis().stream()
                .map(millis -> "--interval=" + millis)
                .toArray(String[]::new);
        this.network = new DefaultNetwork(directory, validators, all, Map.of(), options);
        this.signer = new RoundSigner(senders, network.genesis().networkHash());
        this.jointSigner = new RoundSigner(joint, network.genesis().networkHash());
        this.fullRounds = signRounds(() -> signer.transfers(plan.round(), TRANSFERS_PER_REQUEST));
        // Small blocks and messages take other paths than the full load, so they get their own warm-up.
        this.steadyWarmUp = signSteadyLoad();
        this.steadyRound = signSteadyLoad();
    }

    private static List<List<List<byte[]>>> signRounds(Supplier<List<List<byte[]>>> round) {
        return Stream.generate(round).limit(WARM_UP_ROUNDS + MEASURED_ROUNDS).toList();
    }

    private List<List<byte[]>> signSteadyLoad() {
        int count = plan.seconds().map(seconds -> seconds * STEADY_PER_SECOND).orElse(Math.ceilDiv(plan.round(), 5));
        return signer.transfers(count, STEADY_PER_REQUEST);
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
                FinalityDriver driver = new FinalityDriver(chain, validators);
                Result coins = measureCoins("Rensa", driver);
                measureJoint(driver);
                measureAssets(driver, coins.perSecond());
                if (validators >= FAULT_TOLERANT) {
                    measureWithOneDown(driver);
                }
                return coins;
            }
        }
    }

    /** Gives the load to a chain that has had no transaction yet, and reports its figures. */
    public Result measure(String name, FinalChain chain) {
        return measureCoins(name, new FinalityDriver(chain, validators));
    }

    private Result measureCoins(String name, FinalityDriver driver) {
        String what = "final, " + validators + " validators of " + name;
        double perSecond = measureRate(what, "transfers/s", driver, fullRounds, 1);
        driver.atSteadyRate(steadyWarmUp, STEADY_STEP);
        return new Result(perSecond, measureLatency(name, driver, steadyRound));
    }

    /** Joint and ordinary rounds take turns, because the machine's speed varies. */
    private void measureJoint(FinalityDriver driver) {
        record Pair(double joint, double ordinary) {}
        driver.atFullLoad(jointSigner.transfers(plan.round(), TRANSFERS_PER_REQUEST));
        Rounds<Pair> pairs = new Rounds<>(Stream.generate(() -> new Pair(
                        driver.atFullLoad(jointSigner.transfers(plan.round(), TRANSFERS_PER_REQUEST))
                                .perSecond(),
                        driver.atFullLoad(signer.transfers(plan.round(), TRANSFERS_PER_REQUEST))
                                .perSecond()))
                .limit(MEASURED_ROUNDS)
                .toList());
        driver.verify();
        String what = "final payments of 2 of 3, " + validators + " validators";
        report.add(Figure.of("q", what, pairs.median(Pair::joint), "transfers/s", "rounds " + pairs.text(Pair::joint)));
        double ratio = pairs.median(pair -> pair.joint() / pair.ordinary());
        report.add(Figure.of(
                "q",
                "payments of 2 of 3 ÷ ordinary ones",
                ratio,
                "×",
                "ordinary rounds " + pairs.text(Pair::ordinary)));
    }

    private void measureAssets(FinalityDriver driver, double transfersPerSecond) {
        driver.atFullLoad(signer.issue());
        int payouts = Math.ceilDiv(OPERATIONS_PER_TRANSFER * plan.round(), AssetBody.MAX_OPERATIONS);
        double perSecond = measureRate(
                "final asset operations, " + validators + " validators",
                "/s",
                driver,
                signRounds(() -> signer.payouts(payouts, PAYOUTS_PER_REQUEST)),
                AssetBody.MAX_OPERATIONS);
        String note = "%d per transaction, to %,d customers".formatted(AssetBody.MAX_OPERATIONS, RoundSigner.CUSTOMERS);
        report.add(Figure.of("q", "asset operations ÷ coin transfers", perSecond / transfersPerSecond, "×", note));
    }

    private void measureWithOneDown(FinalityDriver driver) {
        driver.leaveOutLast();
        network.network().nodes().getLast().kill();
        driver.atSteadyRate(signSteadyLoad(), STEADY_STEP);
        measureLatency("Rensa with one validator down", driver, signSteadyLoad());
    }

    private double measureRate(
            String what, String unit, FinalityDriver driver, List<List<List<byte[]>>> rounds, int perTransaction) {
        Rounds<FullRound> all =
                new Rounds<>(rounds.stream().map(driver::atFullLoad).toList());
        driver.verify();
        Rounds<FullRound> warm = new Rounds<>(all.all().subList(WARM_UP_ROUNDS, rounds.size()));
        double perSecond = warm.median(FullRound::perSecond) * perTransaction;
        String note = "rounds with warm-up %s; %,.0f per block; CPU time each, per node %.0f µs"
                .formatted(
                        all.text(round -> round.perSecond() * perTransaction),
                        warm.median(FullRound::perBlock) * perTransaction,
                        warm.median(FullRound::cpuMicros) / perTransaction);
        report.add(Figure.of("q", what, perSecond, unit, note));
        return perSecond;
    }

    private Latency measureLatency(String name, FinalityDriver driver, List<List<byte[]>> requests) {
        // This discards the times of the warm-up.
        driver.verify();
        double blockMillis = driver.atSteadyRate(requests, STEADY_STEP);
        double[] millis = driver.verify();
        Latency latency = new Latency(millis[millis.length / 2], millis[millis.length * 99 / 100]);
        String note = "%d validators at %d transfers/s; a block each %.0f ms"
                .formatted(validators, STEADY_PER_SECOND, blockMillis);
        report.add(Figure.of("q", "time to finality, " + name + ", p50", latency.p50Millis(), "ms", note));
        report.add(Figure.of("q", "time to finality, " + name + ", p99", latency.p99Millis(), "ms", ""));
        return latency;
    }
}
