package dev.rensa.bench.soak;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.LocalNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** (o) Hours of small blocks on four validators, interrupted by rounds of full load. It compares the end with the start. */
public final class SoakBench {

    private static final int VALIDATORS = 4;

    /** A run has at most this many rounds, and a short one fewer, so that most of its time is steady traffic. */
    private static final int MAX_ROUNDS = 30;

    private static final int MIN_ROUNDS = 4;
    private static final Duration WANTED_PAUSE = Duration.ofMinutes(1);

    /** Rounds that the compilers need. They are printed, but not compared. */
    private static final int WARM_UP_ROUNDS = 2;

    private static final int MAX_COMPARED_ROUNDS = 5;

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
        List<Sample> samples = new ArrayList<>();
        long pauses = Math.clamp(plan.duration().dividedBy(WANTED_PAUSE), MIN_ROUNDS, MAX_ROUNDS);
        while (samples.size() < MIN_ROUNDS || elapsed().compareTo(plan.duration()) < 0) {
            traffic.sendSteadily(plan.rate(), plan.duration().dividedBy(pauses));
            samples.add(sample());
            print(samples.getLast());
        }
        List<Sample> warm = samples.subList(WARM_UP_ROUNDS, samples.size());
        int most = Math.min(MAX_COMPARED_ROUNDS, warm.size() / 2);
        int odd = most - (most + 1) % 2;
        compare(new Rounds<>(warm.subList(0, odd)), new Rounds<>(warm.subList(warm.size() - odd, warm.size())));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private Sample sample() {
        // The machine may have changed since the last round, so the ceiling is measured on both sides of this one.
        report.ceilingAround();
        double perSecond = traffic.sendAtFullLoad(plan.roundTransfers());
        double ceiling = report.ceilingAround() / VALIDATORS;
        long height = network.nodes().getFirst().client().status().height();
        return new Sample(elapsed().toSeconds(), height, traffic.sent(), perSecond, ceiling, NodeSizes.of(network));
    }

    private void print(Sample sample) {
        report.progress(
                "%,5d s: %,d blocks, %,d transfers; round %,.0f/s, %.1f %% of the ceiling; MiB per node: heap %.1f, resident %.0f, disk %.0f"
                        .formatted(
                                sample.seconds(),
                                sample.height(),
                                sample.transfers(),
                                sample.perSecond(),
                                sample.percentOfCeiling(),
                                sample.sizes().heapMebibytes(),
                                sample.sizes().residentMebibytes(),
                                sample.sizes().diskMebibytes()));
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
