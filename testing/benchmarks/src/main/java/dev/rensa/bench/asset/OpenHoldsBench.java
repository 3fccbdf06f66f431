package dev.rensa.bench.asset;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** (x) The time of a block and of an account's lists, in a ledger with many open holds against one with a tenth. */
public final class OpenHoldsBench {

    private static final int ROUNDS = 41;
    private static final int WARM_UP_ROUNDS = 20;
    private static final int PAGES_PER_ROUND = 50;
    private static final int PAGE = 100;

    /** A measured block places so many holds, and takes as many. */
    private static final int PER_BLOCK = 500;

    private static final int PER_SETUP_BLOCK = 10_000;
    private static final PublicKey PAYER = HolderLedger.POINT.creator();
    private static final PublicKey PAYEE = PublicKey.fromHex("02".repeat(32));
    private static final long NOW_MILLIS = HolderLedger.GENESIS.timestampMillis();

    private record Times(double block, double lists) {}

    private record Pair(Times few, Times many) {}

    private OpenHoldsBench() {}

    /** The two ledgers take turns, so both meet the same compiler. */
    public static void run(Report report, Path directory, int many) {
        int few = many / 10;
        if (few < PER_BLOCK) {
            throw new IllegalArgumentException("part x needs --accounts " + 10 * PER_BLOCK + " or more");
        }
        report.progress("making ledgers with %,d and %,d open holds".formatted(few, many));
        create(directory.resolve("few"), few);
        create(directory.resolve("many"), many);
        List<Pair> pairs = new ArrayList<>();
        try (HolderLedger small = HolderLedger.forHolds(directory.resolve("few"));
                HolderLedger large = HolderLedger.forHolds(directory.resolve("many"))) {
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                pairs.add(new Pair(measure(small, few, round), measure(large, many, round)));
            }
        }
        Rounds<Pair> rounds = new Rounds<>(pairs.subList(WARM_UP_ROUNDS, pairs.size()));
        add(report, "a block", many, rounds, Times::block);
        add(report, "an account's list", many, rounds, Times::lists);
    }

    private static void add(Report report, String what, int many, Rounds<Pair> rounds, ToDoubleFunction<Times> time) {
        double small = rounds.median(pair -> time.applyAsDouble(pair.few()));
        double large = rounds.median(pair -> time.applyAsDouble(pair.many()));
        report.add(Figure.of(
                "x",
                "%s with %,d open holds against %,d".formatted(what, many, many / 10),
                large / small,
                "times",
                "%.2f ms against %.2f ms; medians of %d".formatted(large, small, ROUNDS)));
    }

    private static void create(Path folder, int holds) {
        try (HolderLedger ledger = HolderLedger.forHolds(folder)) {
            for (int first = 0; first < holds; first += PER_SETUP_BLOCK) {
                ledger.connect(
                        ledger.block(places(ledger, first, Math.min(holds, first + PER_SETUP_BLOCK)), NOW_MILLIS));
            }
        }
    }

    private static Times measure(HolderLedger ledger, int holds, int round) {
        long began = System.nanoTime();
        for (int i = 0; i < PAGES_PER_ROUND; i++) {
            boolean isOutgoing = i % 2 == 0;
            HoldsPage page = ledger.holds(isOutgoing ? PAYER : null, isOutgoing ? null : PAYEE, PAGE);
            if (page.holds().size() != PAGE) {
                throw new IllegalStateException("a page has " + page.holds().size() + " holds");
            }
        }
        double listMillis = (System.nanoTime() - began) / 1e6 / PAGES_PER_ROUND;
        int first = holds + round * PER_BLOCK;
        List<Transaction> transactions = new ArrayList<>(places(ledger, first, first + PER_BLOCK));
        int step = holds / PER_BLOCK;
        transactions.addAll(ledger.oneEach(
                PAYEE,
                IntStream.range(0, PER_BLOCK)
                        .mapToObj(i -> new HoldOperation.Take(terms(i * step + round % step), 1))));
        Block block = ledger.block(transactions, NOW_MILLIS);
        began = System.nanoTime();
        ledger.connect(block);
        double blockMillis = (System.nanoTime() - began) / 1e6;
        ledger.undo();
        return new Times(blockMillis, listMillis);
    }

    private static List<Transaction> places(HolderLedger ledger, int first, int end) {
        return ledger.oneEach(
                PAYER, IntStream.range(first, end).mapToObj(number -> new HoldOperation.Place(terms(number))));
    }

    /** All holds have the same two accounts, which is the worst case for their lists. */
    private static HoldTerms terms(int number) {
        long deadline = NOW_MILLIS + Duration.ofDays(1).toMillis() + number % 1_009;
        return new HoldTerms(PAYER, PAYEE, Leg.ofCoins(1 + number % 97), Leg.NONE, deadline, number, "");
    }
}
