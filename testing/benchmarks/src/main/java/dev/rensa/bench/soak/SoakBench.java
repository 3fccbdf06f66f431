package dev.rensa.bench.soak;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.LocalNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** (o) Hours of small blocks on four validators. It compares rounds of full load before and after them. */
public final class SoakBench {

    private static final int VALIDATORS = 4;

    /** Rounds that the compilers need. They are printed, but not compared. */
    private static final int WARM_UP_ROUNDS = 3;

    private static final int COMPARED_ROUNDS = 5;

    /** Steady traffic before each round, so that the compilers have seen both kinds when the comparison begins. */
    private static final Duration BEFORE_A_ROUND = Duration.ofSeconds(3);

    /** How often memory is measured between the first rounds and the last. */
    private static final int STRETCHES = 20;

    /**
     * The size of a run.
     *
     * @param spacingMillis empty for the default of {@code ./rensa genesis}
     * @param rate transfers per second between the rounds
     * @param roundTransfers transfers of a round of full load
     */
    public record Plan(Duration duration, Optional<Integer> spacingMillis, int rate, int roundTransfers) {}

    /**
     * One round, and the nodes after it.
     *
     * @param ceiling signature checks per second and validator, measured before and after the round
     */
    private record Sample(
            long seconds, long height, long transfers, double perSecond, double ceiling, NodeSizes sizes) {

        double percentOfCeiling() {
            return 100 * perSecond / ceiling;
        }
    }

    private final Report report;
    private final Plan plan;
    private final LocalNetwork network;
    private final SoakTraffic traffic;
    private final long beginNanos = System.nanoTime();

    private SoakBench(Report report, Plan plan, LocalNetwork network, SoakTraffic traffic) {
        this.report = report;
        this.plan = plan;
        this.network = network;
        this.traffic = traffic;
    }

    public static void run(Report report, Path directory, Plan plan) {
        SoakTraffic.Accounts accounts = SoakTraffic.Accounts.of(VALIDATORS);
        String[] options = plan.spacingMillis().stream()
                .map(millis -> "--interval=" + millis)
                .toArray(String[]::new);
        try (DefaultNetwork validators = new DefaultNetwork(directory, VALIDATORS, accounts.all(), Map.of(), options)) {
            validators.start();
            SoakTraffic traffic = new SoakTraffic(validators.genesis(), validators.network(), accounts);
            new SoakBench(report, plan, validators.network(), traffic).run();
        }
    }

    private void run() {
        rounds(WARM_UP_ROUNDS);
        Rounds<Sample> first = rounds(COMPARED_ROUNDS);
        for (int left = STRETCHES; left > 0 && elapsed().compareTo(plan.duration()) < 0; left--) {
            traffic.sendSteadily(plan.rate(), plan.duration().minus(elapsed()).dividedBy(left));
            print("steady", NodeSizes.of(network));
        }
        compare(first, rounds(COMPARED_ROUNDS));
    }

    private Rounds<Sample> rounds(int count) {
        return new Rounds<>(Stream.generate(this::round).limit(count).toList());
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private Sample round() {
        traffic.sendSteadily(plan.rate(), BEFORE_A_ROUND);
        // The machine may have changed since the last round, so the ceiling is measured on both sides of this one.
        report.ceilingAround();
        double perSecond = traffic.sendAtFullLoad(plan.roundTransfers());
        double ceiling = report.ceilingAround() / VALIDATORS;
        Sample sample =
                new Sample(elapsed().toSeconds(), height(), traffic.sent(), perSecond, ceiling, NodeSizes.of(network));
        print("round %,.0f/s, %.1f %% of the ceiling".formatted(perSecond, sample.percentOfCeiling()), sample.sizes());
        return sample;
    }

    private long height() {
        return network.nodes().getFirst().client().status().height();
    }

    private void print(String what, NodeSizes sizes) {
        report.progress("%,5d s: %,d blocks, %,d transfers; %s; MiB per node: heap %.1f, resident %.0f, disk %.0f"
                .formatted(
                        elapsed().toSeconds(),
                        height(),
                        traffic.sent(),
                        what,
                        sizes.heapMebibytes(),
                        sizes.residentMebibytes(),
                        sizes.diskMebibytes()));
    }

    private void compare(Rounds<Sample> first, Rounds<Sample> last) {
        Sample end = last.all().getLast();
        addRate("first warm rounds", first);
        addRate("last rounds", last);
        report.add(Figure.of(
                "o",
                "last rounds against the first, by their ceilings",
                100 * last.median(Sample::percentOfCeiling) / first.median(Sample::percentOfCeiling),
                "%",
                "after %,d s, %,d blocks and %,d transfers, each final exactly once"
                        .formatted(end.seconds(), end.height(), end.transfers())));
        String growth =
                "; grew most: " + end.sizes().growthSince(first.all().getFirst().sizes());
        addSize("heap after collection", first, last, NodeSizes::heapMebibytes, growth);
        addSize("resident memory", first, last, NodeSizes::residentMebibytes, "");
        addSize("disk", first, last, NodeSizes::diskMebibytes, "");
    }

    private void addRate(String what, Rounds<Sample> rounds) {
        report.add(Figure.of(
                "o",
                "final, " + what,
                rounds.median(Sample::perSecond),
                "transfers/s",
                rounds.median(Sample::ceiling),
                "median of %s, at %s s".formatted(rounds.text(Sample::perSecond), rounds.text(Sample::seconds))));
    }

    private void addSize(
            String what, Rounds<Sample> first, Rounds<Sample> last, ToDoubleFunction<NodeSizes> size, String note) {
        ToDoubleFunction<Sample> value = sample -> size.applyAsDouble(sample.sizes());
        report.add(Figure.of(
                "o",
                what + " per node, last rounds",
                last.median(value),
                "MiB",
                "%.1f MiB in the first warm rounds%s".formatted(first.median(value), note)));
    }
}
