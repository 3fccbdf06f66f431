package dev.rensa.bench.sales;

import dev.rensa.network.cluster.LocalWallet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Tills that each wait until a sale's spending and earning are final, and then make the next sale. */
final class Tills {

    private static final String FINAL = "\"state\":\"final\"";
    private static final Pattern FINALS = Pattern.compile(FINAL, Pattern.LITERAL);
    private static final int REPETITIONS = 20;
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration TIME_TO_CONNECT = Duration.ofMillis(200);

    /** At 500 sales per second, a till is late only after a sale that took half a second. */
    private static final int PACED_TILLS = 250;

    private final Shops shops;
    private final List<SaleKind> sales = new ArrayList<>();

    Tills(Shops shops) {
        this.shops = shops;
    }

    /** All sales so far, by their numbers. */
    synchronized List<SaleKind> sales() {
        return List.copyOf(sales);
    }

    /**
     * Sells at least once per till.
     *
     * @param goesOn is asked after each sale
     * @return the times of the sales in nanoseconds, in ascending order
     */
    long[] sell(LocalWallet wallet, SaleKind kind, int tills, BooleanSupplier goesOn) {
        return atEach(tills, _ -> repeat(wallet, connection -> sellOnce(connection, kind), 1, goesOn));
    }

    /** The same with plain payments in batches. Each payment has the time of its request. */
    long[] payInBatches(LocalWallet wallet, int size, int clients, BooleanSupplier goesOn) {
        return atEach(clients, _ -> repeat(wallet, connection -> payBatch(connection, size), size, goesOn));
    }

    /**
     * Begins sales at a fixed interval, whether or not earlier ones have ended. Each time counts from the planned start,
     * so a slow wallet cannot lower its own load. Returns the times as {@link #sell} does.
     */
    long[] sellEvery(Duration interval, LocalWallet wallet, SaleKind kind, int count) {
        long first = System.nanoTime() + TIME_TO_CONNECT.toNanos();
        return atEach(PACED_TILLS, till -> {
            LongStream.Builder nanos = LongStream.builder();
            try (TillConnection connection = new TillConnection(wallet.url())) {
                for (int sale = till; sale < count; sale += PACED_TILLS) {
                    long start = first + sale * interval.toNanos();
                    while (start - System.nanoTime() > 0) {
                        LockSupport.parkNanos(start - System.nanoTime());
                    }
                    sellOnce(connection, kind);
                    nanos.add(System.nanoTime() - start);
                }
            }
            return nanos.build().toArray();
        });
    }

    private static long[] atEach(int tills, Function<Integer, long[]> selling) {
        return IntStream.range(0, tills)
                .boxed()
                .gather(Gatherers.mapConcurrent(tills, selling))
                .flatMapToLong(LongStream::of)
                .sorted()
                .toArray();
    }

    private static long[] repeat(
            LocalWallet wallet, Consumer<TillConnection> request, int sales, BooleanSupplier goesOn) {
        LongStream.Builder nanos = LongStream.builder();
        try (TillConnection connection = new TillConnection(wallet.url())) {
            do {
                long start = System.nanoTime();
                request.accept(connection);
                long time = System.nanoTime() - start;
                IntStream.range(0, sales).forEach(_ -> nanos.add(time));
            } while (goesOn.getAsBoolean());
        }
        return nanos.build().toArray();
    }

    private void sellOnce(TillConnection connection, SaleKind kind) {
        String answer = ended(
                connection, shops.sale(kind, next(kind)), it -> !it.contains(":\"pending\"") && it.contains(FINAL));
        if (!answer.contains(FINAL) || (kind.earned > 0 && !answer.contains("\"earnState\":\"final\""))) {
            throw new IllegalStateException("a sale did not become final: " + answer);
        }
    }

    private void payBatch(TillConnection connection, int size) {
        Post batch = shops.batch(
                Stream.generate(() -> next(SaleKind.TRANSFER)).limit(size).toList());
        Predicate<String> areFinal = answer -> FINALS.matcher(answer).results().count() == size;
        String answer = ended(connection, batch, areFinal);
        if (!areFinal.test(answer)) {
            throw new IllegalStateException("a batch did not become final: " + answer);
        }
    }

    /** A wallet that was suspended sees a standstill for a moment, and then answers without waiting. */
    private static String ended(TillConnection connection, Post sale, Predicate<String> hasEnded) {
        String answer = connection.send(sale);
        for (int i = 0; i < REPETITIONS && !hasEnded.test(answer); i++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            answer = connection.send(sale);
        }
        return answer;
    }

    private synchronized int next(SaleKind kind) {
        sales.add(kind);
        return sales.size() - 1;
    }
}
