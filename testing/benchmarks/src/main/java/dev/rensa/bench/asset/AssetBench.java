package dev.rensa.bench.asset;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.store.ChainFiles;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** (j) The time of a statement, and of the block in which a lot of every holder expires. */
public final class AssetBench {

    private static final int ROUNDS = 21;
    private static final int WARM_UP_ROUNDS = 5;
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Report report;
    private final int holders;

    public AssetBench(Report report, int holders) {
        this.report = report;
        this.holders = holders;
    }

    /**
     * Measures on a copy of the ledger.
     *
     * @param work where the ledger is kept for the next run
     */
    public void run(Path work, Path copy) {
        Path kept = ChainFiles.kept(work.resolve("holders-" + holders), folder -> {
            report.progress("making a ledger of %,d accounts with three lots each".formatted(holders));
            HolderLedger.create(folder, holders);
        });
        ChainFiles.copy(kept, copy);
        measureStatements(copy);
        measureExpiry(copy);
    }

    private void measureStatements(Path folder) {
        try (LocalNetwork network = new LocalNetwork(folder, 1, HolderLedger.GENESIS, Map.of());
                HttpClient http = HttpClient.newHttpClient()) {
            LocalNode node = network.nodes().getFirst();
            node.start();
            node.awaitLive();
            LocalDate last = HolderLedger.TODAY.minusDays(1);
            URI url = node.url().resolve("/assets/POINT/statement?from=" + HolderLedger.FIRST_DAY + "&to=" + last);
            List<Double> millis = IntStream.range(0, ROUNDS)
                    .mapToObj(_ -> statementMillis(http, url))
                    .toList();
            report.add(Figure.of(
                    "j",
                    "statement, %,d accounts".formatted(holders),
                    new Rounds<>(millis).median(it -> it),
                    "ms",
                    "a quarter, %,d shops; median of %d; the first after a start took %,.0f ms"
                            .formatted(HolderLedger.shops(holders), ROUNDS, millis.getFirst())));
        }
    }

    private double statementMillis(HttpClient http, URI url) {
        try {
            long began = System.nanoTime();
            HttpResponse<String> answer =
                    http.send(HttpRequest.newBuilder(url).timeout(BOUND).build(), HttpResponse.BodyHandlers.ofString());
            double millis = (System.nanoTime() - began) / 1e6;
            if (answer.statusCode() != 200
                    || !isRight(new ObjectMapper().readValue(answer.body(), StatementView.class))) {
                throw new IllegalStateException(url + " answers wrongly: " + answer.body());
            }
            return millis;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private boolean isRight(StatementView statement) {
        return statement.issued() == 3 * unitsOfOneLastDay()
                && statement.expired() == unitsOfOneLastDay()
                && statement.shops().size() == HolderLedger.shops(holders)
                && statement.unlisted() == 0;
    }

    /** Blocks before and after midnight take turns on the same parent, so both meet the same store and compiler. */
    private void measureExpiry(Path folder) {
        record Pair(double before, double after) {}
        long midnight = HolderLedger.POINT.endMillis(Day.of(HolderLedger.TODAY));
        List<Pair> pairs = new ArrayList<>();
        try (HolderLedger ledger = HolderLedger.forTrials(folder, holders)) {
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                pairs.add(new Pair(
                        trialMillis(ledger, midnight - 1 - round, 0),
                        trialMillis(ledger, midnight + round, unitsOfOneLastDay())));
            }
        }
        Rounds<Pair> rounds = new Rounds<>(pairs.subList(WARM_UP_ROUNDS, pairs.size()));
        double ordinary = rounds.median(Pair::before);
        double expiring = rounds.median(Pair::after);
        String note = "%,d redemptions, signatures apart; median of %d".formatted(HolderLedger.shops(holders), ROUNDS);
        report.add(Figure.of("j", "connecting a block, no lot expires", ordinary, "ms", note));
        report.add(Figure.of("j", "connecting a block, %,d lots expire".formatted(holders), expiring, "ms", note));
        report.add(Figure.of("j", "block with expiry against one without", expiring / ordinary, "times", ""));
    }

    private static double trialMillis(HolderLedger ledger, long timeMillis, long expiringUnits) {
        long expected = ledger.expired() + expiringUnits;
        Block block = ledger.redemptions(timeMillis);
        long began = System.nanoTime();
        ledger.connect(block);
        double millis = (System.nanoTime() - began) / 1e6;
        if (ledger.expired() != expected) {
            throw new IllegalStateException(ledger.expired() + " units have expired instead of " + expected);
        }
        ledger.undo();
        return millis;
    }

    private long unitsOfOneLastDay() {
        return holders * HolderLedger.UNITS_PER_LOT;
    }
}
