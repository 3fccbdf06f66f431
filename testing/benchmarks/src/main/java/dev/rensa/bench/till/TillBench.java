package dev.rensa.bench.till;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** (l) The time from a request to the wallet until its answer says {@code final}, on a network with the defaults. */
public final class TillBench {

    private static final int VALIDATORS = 4;
    private static final int CUSTOMERS = 10;
    private static final int PAYMENTS_PER_SECOND = 50;
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(5);
    private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(10);
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Report report;
    private final DefaultNetwork validators;
    private final LocalNetwork network;
    private final LocalWallet wallet;
    private final List<RensaWallet> customers;
    private final String shop;
    private long paid;

    private TillBench(Report report, DefaultNetwork validators) {
        this.report = report;
        this.validators = validators;
        this.network = validators.network();
        this.wallet = validators.startWithWallet(Map.of());
        this.customers = IntStream.range(0, CUSTOMERS)
                .mapToObj(number -> validators.fundedWallet("customer " + number))
                .toList();
        this.shop = wallet.client().wallets().create(NewWallet.labelled("shop")).address();
    }

    /** Measures after a warm-up, then without load, then with one validator killed. */
    public static void run(Report report, Path directory, Duration measured) {
        try (DefaultNetwork validators = new DefaultNetwork(directory, VALIDATORS, List.of(), Map.of())) {
            TillBench bench = new TillBench(report, validators);
            bench.measure("just started", measured.dividedBy(2));
            bench.measure("warm", measured);
            bench.checkIdle(atMost(measured, LONGEST_IDLE));
            // The wallet prefers the first node, so it loses its event stream too.
            validators.network().nodes().getFirst().kill();
            bench.measure("one validator killed", atMost(measured, LONGEST_OUTAGE));
        }
    }

    private static Duration atMost(Duration wanted, Duration longest) {
        return wanted.compareTo(longest) < 0 ? wanted : longest;
    }

    private void measure(String condition, Duration duration) {
        long height = height();
        Duration nodesBefore = nodesCpu();
        Duration walletBefore = wallet.cpuTime();
        double[] millis = pay(Math.toIntExact(duration.toMillis() * PAYMENTS_PER_SECOND / 1_000));
        long blocks = height() - height;
        String load =
                "%,d payments at %d/s in %,d blocks; CPU time: %.1f ms per block and node, %.1f ms per payment in the wallet"
                        .formatted(
                                millis.length,
                                PAYMENTS_PER_SECOND,
                                blocks,
                                nodesCpu().minus(nodesBefore).toMillis()
                                        / (double) blocks
                                        / network.running().size(),
                                wallet.cpuTime().minus(walletBefore).toMillis() / (double) millis.length);
        checkPaidOnce();
        String what = "request to final, " + condition + ", ";
        report.add(Figure.of("l", what + "p50", percentile(millis, 0.50), "ms", load));
        report.add(Figure.of(
                "l",
                what + "p99",
                percentile(millis, 0.99),
                "ms",
                "slowest %,.0f ms".formatted(percentile(millis, 1))));
    }

    /**
     * An open load: no payment waits for another, and each counts from the moment when it was due. So a stall shows in
     * every payment that it delays.
     *
     * @return the times in ascending order
     */
    private double[] pay(int count) {
        List<CompletableFuture<Long>> payments = new ArrayList<>();
        try (ExecutorService tills = Executors.newCachedThreadPool()) {
            long begin = System.nanoTime();
            for (int number = 0; number < count; number++) {
                long due = begin + Duration.ofSeconds(number).toNanos() / PAYMENTS_PER_SECOND;
                RensaWallet customer = customers.get(number % CUSTOMERS);
                waitUntil(due);
                payments.add(CompletableFuture.supplyAsync(
                        () -> {
                            customer.pay(Coins.ofMon(1), shop).sendAndWait(BOUND);
                            return System.nanoTime() - due;
                        },
                        tills));
            }
        }
        paid += count;
        return payments.stream()
                .mapToDouble(nanos -> nanos.join() / 1e6)
                .sorted()
                .toArray();
    }

    private static void waitUntil(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private static double percentile(double[] sorted, double share) {
        return sorted[(int) Math.ceil(share * sorted.length) - 1];
    }

    private void checkPaidOnce() {
        for (LocalNode node : network.running()) {
            Await.until(
                    "the shop has each of " + paid + " payments exactly once",
                    BOUND,
                    () -> node.name() + " shows " + node.client().account(shop).balance(),
                    () -> node.client().account(shop).balance() == paid);
        }
    }

    private void checkIdle(Duration duration) {
        long heartbeatMillis = validators.genesis().quorum().orElseThrow().heartbeatMillis();
        long height = height();
        Duration before = nodesCpu();
        waitUntil(System.nanoTime() + duration.toNanos());
        long blocks = height() - height;
        // The newest block was made just now, so no heartbeat is due before a whole period has passed.
        if (blocks > duration.toMillis() / heartbeatMillis) {
            throw new IllegalStateException("the idle network made " + blocks + " blocks in " + duration);
        }
        double percent = 100.0 * nodesCpu().minus(before).toMillis() / duration.toMillis() / VALIDATORS;
        String note = "in %d s, with a heartbeat of %d s; a node uses %.1f %% of a core"
                .formatted(duration.toSeconds(), heartbeatMillis / 1_000, percent);
        report.add(Figure.of("l", "blocks of the idle network", (double) blocks, "blocks", note));
    }

    private long height() {
        return network.running().getFirst().client().status().height();
    }

    private Duration nodesCpu() {
        return network.running().stream().map(LocalNode::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }
}
