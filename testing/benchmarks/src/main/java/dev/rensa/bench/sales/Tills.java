package dev.rensa.bench.sales;

import dev.rensa.network.cluster.LocalWallet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Tills that each wait until a sale's spending and earning are final, and then make the next sale. */
final class Tills {

    private static final String FINAL = "\"state\":\"final\"";
    private static final int REPETITIONS = 20;
    private static final Duration PAUSE = Duration.ofMillis(250);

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
     * Sells at least once per till. Each sale of a till goes to the next wallet, as a load balancer would send it.
     *
     * @param goesOn is asked after each sale
     * @return the times of the sales in nanoseconds, in ascending order
     */
    long[] sell(List<LocalWallet> wallets, SaleKind kind, int tills, BooleanSupplier goesOn) {
        return IntStream.range(0, tills)
                .boxed()
                .gather(Gatherers.mapConcurrent(tills, till -> sellAt(till, wallets, kind, goesOn)))
                .flatMapToLong(LongStream::of)
                .sorted()
                .toArray();
    }

    private long[] sellAt(int till, List<LocalWallet> wallets, SaleKind kind, BooleanSupplier goesOn) {
        List<TillConnection> connections =
                wallets.stream().map(wallet -> new TillConnection(wallet.url())).toList();
        LongStream.Builder nanos = LongStream.builder();
        try {
            int turn = till;
            do {
                long start = System.nanoTime();
                String answer = ended(connections.get(turn++ % connections.size()), shops.sale(kind, next(kind)));
                if (!answer.contains(FINAL) || (kind.earned > 0 && !answer.contains("\"earnState\":\"final\""))) {
                    throw new IllegalStateException("a sale did not become final: " + answer);
                }
                nanos.add(System.nanoTime() - start);
            } while (goesOn.getAsBoolean());
        } finally {
            connections.forEach(TillConnection::close);
        }
        return nanos.build().toArray();
    }

    /** A wallet that was suspended sees a standstill for a moment, and then answers without waiting. */
    private static String ended(TillConnection connection, Post sale) {
        String answer = connection.send(sale);
        for (int i = 0; i < REPETITIONS && (answer.contains(":\"pending\"") || !answer.contains(FINAL)); i++) {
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
