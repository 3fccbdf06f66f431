package dev.rensa.bench.sales;

import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Tills that each wait for one sale to be final before they make the next. */
final class Tills {

    /** The figures of a round. The CPU times are per sale, of all wallets and of all nodes. */
    record Round(double perSecond, double p50Millis, double walletMicros, double nodesMicros) {}

    private final List<LocalNode> nodes;
    private final AtomicInteger sold = new AtomicInteger();

    Tills(List<LocalNode> nodes) {
        this.nodes = nodes;
    }

    int sold() {
        return sold.get();
    }

    /** Sells for a time. Each sale of a till goes to the next wallet, as a load balancer would send it. */
    Round sell(List<LocalWallet> wallets, IntFunction<Post> sale, int tills, Duration duration) {
        long walletsBefore = cpuNanos(wallets, LocalWallet::cpuTime);
        long nodesBefore = cpuNanos(nodes, LocalNode::cpuTime);
        long start = System.nanoTime();
        long[] nanos = IntStream.range(0, tills)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        tills, till -> sellUntil(start + duration.toNanos(), till, wallets, sale)))
                .flatMapToLong(LongStream::of)
                .sorted()
                .toArray();
        return new Round(
                nanos.length * 1e9 / (System.nanoTime() - start),
                nanos[nanos.length / 2] / 1e6,
                (cpuNanos(wallets, LocalWallet::cpuTime) - walletsBefore) / 1e3 / nanos.length,
                (cpuNanos(nodes, LocalNode::cpuTime) - nodesBefore) / 1e3 / nanos.length);
    }

    private long[] sellUntil(long endNanos, int till, List<LocalWallet> wallets, IntFunction<Post> sale) {
        List<TillConnection> connections =
                wallets.stream().map(wallet -> new TillConnection(wallet.url())).toList();
        LongStream.Builder nanos = LongStream.builder();
        try {
            int turn = till;
            do {
                long start = System.nanoTime();
                String answer = connections.get(turn++ % connections.size()).send(sale.apply(sold.getAndIncrement()));
                if (!answer.contains("\"state\":\"final\"")) {
                    throw new IllegalStateException("a sale did not become final: " + answer);
                }
                nanos.add(System.nanoTime() - start);
            } while (System.nanoTime() - endNanos < 0);
        } finally {
            connections.forEach(TillConnection::close);
        }
        return nanos.build().toArray();
    }

    /** Reads all blocks, and fails unless they hold each sale exactly once. */
    void requireEachSaleOnce() {
        LocalNode node = nodes.stream()
                .max(Comparator.comparingLong(each -> each.client().status().height()))
                .orElseThrow();
        Map<String, Long> counts = LongStream.rangeClosed(
                        1, node.client().status().height())
                .mapToObj(height -> node.client().rawBlock(Long.toString(height)))
                .flatMap(block -> block.transactions().stream())
                .filter(AssetTransaction.class::isInstance)
                .flatMap(transaction -> ((AssetTransaction) transaction).operations().stream())
                .filter(AssetOperation.Redeem.class::isInstance)
                .collect(Collectors.groupingBy(
                        operation -> ((AssetOperation.Redeem) operation).memo(), Collectors.counting()));
        long once = IntStream.range(0, sold.get())
                .filter(number -> counts.getOrDefault(Integer.toString(number), 0L) == 1)
                .count();
        if (once != sold.get() || counts.size() != once) {
            throw new IllegalStateException(
                    "of %,d sales, %,d are on the ledger exactly once; it has %,d different ones"
                            .formatted(sold.get(), once, counts.size()));
        }
    }

    private static <T> long cpuNanos(List<T> programs, Function<T, Duration> cpuTime) {
        return programs.stream().map(cpuTime).mapToLong(Duration::toNanos).sum();
    }
}
