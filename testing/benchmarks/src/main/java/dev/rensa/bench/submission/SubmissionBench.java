package dev.rensa.bench.submission;

import dev.rensa.bench.load.Wrk;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Transfers per second that a program confirms when each is a request of its own: after its start, and warm. */
public final class SubmissionBench {

    private static final int WARM_ROUNDS = 3;
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(10);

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
    public record Result(double perSecond, long spacingMillis) {}

    /** Prepares rounds of {@code transfers} each. */
    public SubmissionBench(Report report, Path directory, int transfers) {
        this.report = report;
        this.directory = directory;
        this.transfers = transfers;
    }

    /** Measures four new validators of Rensa. */
    public Result measureRensa() {
        try (RensaValidators validators = new RensaValidators(directory.resolve("rensa"))) {
            return new Result(measure(validators), validators.spacingMillis());
        }
    }

    /** Measures a program that has had no load yet, and returns its warm rate in transfers per second. */
    public double measure(MeasuredProgram program) {
        String what = "single requests, " + program.name();
        report.add(Figure.of(
                what + ", first %,d".formatted(transfers), round(program).perSecond(), "transfers/s"));
        // The second round only warms up.
        round(program);
        Rounds<Round> warm = new Rounds<>(
                Stream.generate(() -> round(program)).limit(WARM_ROUNDS).toList());
        String note = "%d connections; wrk used %.0f %% of the machine"
                .formatted(Wrk.CONNECTIONS, warm.median(Round::wrkPercent));
        report.add(Figure.median(what + ", warm", warm, Round::perSecond, "transfers/s")
                .withNote(note));
        report.add(Figure.median("all validators' CPU per transfer, " + program.name(), warm, Round::cpuMicros, "µs"));
        return warm.median(Round::perSecond);
    }

    private Round round(MeasuredProgram program) {
        Wrk wrk = Wrk.prepare(directory, program.prepare(transfers));
        long expected = program.confirmed() + transfers;
        Duration cpuBefore = program.cpuTime();
        Wrk.Replay replay = wrk.replay();
        Await.until(
                program.name() + " has all transfers in blocks",
                BOUND,
                POLL,
                () -> program.waiting() + " are waiting",
                () -> program.waiting() == 0);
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
}
