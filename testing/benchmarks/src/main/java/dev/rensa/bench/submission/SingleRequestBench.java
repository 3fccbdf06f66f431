package dev.rensa.bench.submission;

import dev.rensa.bench.load.Wrk;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** (f) Transfers per second that a program confirms when each is a request of its own: after its start, and warm. */
public final class SingleRequestBench {

    private static final int WARM_ROUNDS = 3;
    private static final Duration MINING_BOUND = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(10);

    public static final int VALIDATORS = 4;

    private final Report report;
    private final Path directory;
    private final int transfers;

    /**
     * One round, from its first request until its last transfer is in a block.
     *
     * @param cpuMicros CPU time of the program per transfer
     * @param wrkPercent how much of all cores the load generator used
     */
    private record Round(double perSecond, double cpuMicros, double wrkPercent) {}

    /** The warm rate of four validators, and the least time between their blocks. */
    public record Validators(double perSecond, long spacingMillis) {}

    /** Prepares rounds of {@code transfers} each. */
    public SingleRequestBench(Report report, Path directory, int transfers) {
        this.report = report;
        this.directory = directory;
        this.transfers = transfers;
    }

    /** Measures a new node and returns its warm rate. */
    public double measureNode() {
        try (MeasuredNode node = new MeasuredNode(directory.resolve("single"))) {
            return measure(node, 1);
        }
    }

    /** Measures four new validators, of which the first gets all requests. */
    public Validators measureValidators() {
        try (MeasuredNode validators = new MeasuredNode(directory.resolve("validators"), VALIDATORS)) {
            return new Validators(measure(validators, VALIDATORS), validators.spacingMillis());
        }
    }

    /**
     * Measures a program that has had no load yet, and returns its warm rate in transfers per second.
     *
     * @param nodes how many of its processes check each signature
     */
    public double measure(MeasuredProgram program, int nodes) {
        Round first = round(program);
        // The second round only warms up.
        round(program);
        Rounds<Round> rounds = new Rounds<>(
                Stream.generate(() -> round(program)).limit(WARM_ROUNDS).toList());
        Round warm = new Round(
                rounds.median(Round::perSecond), rounds.median(Round::cpuMicros), rounds.median(Round::wrkPercent));

        double ceiling = report.ceilingAround() / nodes;
        String what = "single requests, " + program.name();
        add(what + ", first %,d".formatted(transfers), first, ceiling, Wrk.CONNECTIONS + " connections");
        add(what + ", warm", warm, ceiling, "median of " + rounds.text(Round::perSecond));
        report.add(Figure.of("f", what + ", first ÷ warm", 100 * first.perSecond() / warm.perSecond(), "%", ""));
        return warm.perSecond();
    }

    private void add(String what, Round round, double ceiling, String detail) {
        String note = "confirmed; %s; %.0f µs of CPU per transfer; wrk used %.0f %% of the machine"
                .formatted(detail, round.cpuMicros(), round.wrkPercent());
        report.add(Figure.of("f", what, round.perSecond(), "transfers/s", ceiling, note));
    }

    private Round round(MeasuredProgram program) {
        Wrk wrk = Wrk.prepare(directory, program.prepare(transfers));
        long expected = program.confirmed() + transfers;
        Duration cpuBefore = program.cpuTime();
        Wrk.Replay replay = wrk.replay();
        mineAll(program);
        Round round = new Round(
                transfers / replay.secondsSinceFirstRequest(),
                program.cpuTime().minus(cpuBefore).toNanos() / 1e3 / transfers,
                replay.cpuPercent());
        // Counting reads blocks, which is not part of the measured work.
        long confirmed = program.confirmed();
        if (confirmed != expected) {
            throw new IllegalStateException("%s accepted %,d transfers, but its blocks have %,d"
                    .formatted(program.name(), expected, confirmed));
        }
        return round;
    }

    /** Asks for the last blocks of a round. Waiting for them would add a random time to a round of a few seconds. */
    private static void mineAll(MeasuredProgram program) {
        Await.until(
                program.name() + " has mined all transfers",
                MINING_BOUND,
                POLL,
                () -> program.waiting() + " are waiting",
                () -> {
                    program.mine();
                    return program.waiting() == 0;
                });
    }
}
