package dev.rensa.bench.finality;

import dev.rensa.bench.finality.FinalityDriver.FullRound;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.FundedAccount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** (q) Final transfers per second at full load, and the time to finality at a moderate rate. */
public final class FinalityBench {

    static final int WARM_UP_ROUNDS = 3;
    static final int MEASURED_ROUNDS = 3;
    static final int TRANSFERS_PER_REQUEST = 250;

    private static final int STEADY_PER_REQUEST = 5;
    private static final Duration STEADY_STEP = Duration.ofMillis(10);

    /**
     * The figures of one program.
     *
     * @param cpuMicros per transfer and validator, at full load
     */
    public record Result(double perSecond, double cpuMicros, double p50Millis, double p99Millis) {}

    private final Report report;
    private final DefaultNetwork network;
    private final List<List<List<byte[]>>> fullRounds;
    private final List<List<byte[]>> steadyWarmUp;
    private final List<List<byte[]>> steadyRound;

    /**
     * Signs the load that every program gets.
     *
     * @param round transfers of a round at full load
     * @param spacingMillis replaces the default of the genesis
     */
    public FinalityBench(Report report, Path directory, int round, OptionalInt spacingMillis) {
        this.report = report;
        List<FundedAccount> senders = RoundSigner.newSenders();
        String[] options = spacingMillis.stream()
                .mapToObj(millis -> "--interval=" + millis)
                .toArray(String[]::new);
        this.network = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders, Map.of(), options);
        RoundSigner signer = new RoundSigner(senders, network.genesis().networkHash());
        this.fullRounds = Stream.generate(() -> signer.transfers(round, TRANSFERS_PER_REQUEST))
                .limit(WARM_UP_ROUNDS + MEASURED_ROUNDS)
                .toList();
        // Small blocks and messages take other paths than the full load, so they get their own warm-up.
        this.steadyWarmUp = signer.transfers(Math.ceilDiv(round, 5), STEADY_PER_REQUEST);
        this.steadyRound = signer.transfers(Math.ceilDiv(round, 5), STEADY_PER_REQUEST);
    }

    /** The least time between two blocks of Rensa. */
    public long spacingMillis() {
        return network.genesis().spacingMillis();
    }

    public Result measureRensa() {
        try (network) {
            network.start();
            try (FinalChain chain = new RensaChain(network.network())) {
                return measure("Rensa", chain);
            }
        }
    }

    /** Gives the load to a chain that has had no transaction yet, and reports its figures. */
    public Result measure(String name, FinalChain chain) {
        FinalityDriver driver = new FinalityDriver(chain);
        Rounds<FullRound> all =
                new Rounds<>(fullRounds.stream().map(driver::atFullLoad).toList());
        Rounds<FullRound> warm = new Rounds<>(all.all().subList(WARM_UP_ROUNDS, fullRounds.size()));
        driver.atSteadyRate(steadyWarmUp, STEADY_STEP);
        driver.verify();
        double blockMillis = driver.atSteadyRate(steadyRound, STEADY_STEP);
        double[] millis = driver.verify();
        Result result = new Result(
                warm.median(FullRound::perSecond),
                warm.median(FullRound::cpuMicros),
                millis[millis.length / 2],
                millis[millis.length * 99 / 100]);
        String rounds = "rounds with warm-up %s; %,.0f per block; CPU time a transfer and node %.0f µs"
                .formatted(all.text(FullRound::perSecond), warm.median(FullRound::perBlock), result.cpuMicros());
        String steady = "at %d transfers/s; a block each %.0f ms"
                .formatted(STEADY_PER_REQUEST * 1_000 / STEADY_STEP.toMillis(), blockMillis);
        report.add(Figure.of("q", "final, 4 validators of " + name, result.perSecond(), "transfers/s", rounds));
        report.add(Figure.of("q", "time to finality, " + name + ", p50", result.p50Millis(), "ms", steady));
        report.add(Figure.of("q", "time to finality, " + name + ", p99", result.p99Millis(), "ms", ""));
        return result;
    }
}
