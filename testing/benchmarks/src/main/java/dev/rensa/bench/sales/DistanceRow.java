package dev.rensa.bench.sales;

import dev.rensa.bench.database.DistantPostgres;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Sales while PostgreSQL is near, at a distance, and waiting for its standby. One network plays all three in turn. */
final class DistanceRow {

    private static final Duration ROUND_TRIP = Duration.ofMillis(1);

    private DistanceRow() {}

    /**
     * Reports each rate against that without a delay.
     *
     * @param sell takes the name of a round, and plays it
     */
    static void measure(Report report, DistantPostgres server, int count, Function<String, SalesRound> sell) {
        List<SalesRound> near = new ArrayList<>();
        List<SalesRound> far = new ArrayList<>();
        List<SalesRound> synchronous = new ArrayList<>();
        for (int round = 0; round < count; round++) {
            server.setSynchronous(false);
            server.setRoundTrip(ROUND_TRIP);
            far.add(sell.apply("at 1 ms"));
            server.setRoundTrip(Duration.ZERO);
            near.add(sell.apply("without a delay"));
            server.setRoundTrip(ROUND_TRIP);
            server.setSynchronous(true);
            synchronous.add(sell.apply("with a synchronous standby"));
        }
        add(report, "spend and earn, PostgreSQL at 1 ms", far, near);
        add(report, "the same with a synchronous standby", synchronous, near);
    }

    private static void add(Report report, String what, List<SalesRound> own, List<SalesRound> baseline) {
        PairedRounds rate = new PairedRounds(List.of(new Rounds<>(own), new Rounds<>(baseline)), SalesRound::perSecond);
        report.add(Figure.of("t", what, rate.median(), "sales/s", rate.note()));
    }
}
