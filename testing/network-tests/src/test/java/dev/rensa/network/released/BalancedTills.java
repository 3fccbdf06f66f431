package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.Rensa;
import dev.rensa.client.amount.Quantity;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalWallet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Tills behind a load balancer. They repeat nothing, so one failed request fails the test. */
final class BalancedTills implements AutoCloseable {

    private static final int SALES_PER_STEP = 40;

    private final String tillKey;
    private final Deque<Route> routes = new ArrayDeque<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Thread> tills = new ArrayList<>();
    private final AtomicInteger sold = new AtomicInteger();
    private volatile boolean isOpen = true;

    private record Route(LocalWallet replica, Rensa client, AtomicInteger underWay) {}

    BalancedTills(String tillKey) {
        this.tillKey = tillKey;
    }

    /** Sends requests to a replica as soon as it is ready. */
    void add(LocalWallet replica) {
        replica.awaitReady();
        Rensa client = Rensa.builder(replica.url().toString())
                .apiKey(tillKey)
                .retryTime(Duration.ZERO)
                .build();
        synchronized (this) {
            routes.add(new Route(replica, client, new AtomicInteger()));
        }
    }

    /** Sends a replica no further request, and waits for those that it has. */
    void drain(LocalWallet replica) {
        Route route;
        synchronized (this) {
            route = routes.stream()
                    .filter(it -> it.replica().equals(replica))
                    .findFirst()
                    .orElseThrow();
            routes.remove(route);
        }
        Await.until(
                "the replica has answered",
                ReleasedShop.BOUND,
                failures::toString,
                () -> route.underWay().get() == 0);
        route.client().close();
    }

    /** Starts a till at which a card spends 1 YEN and earns 2, again and again. */
    void open(String card) {
        tills.add(Thread.ofPlatform()
                .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
                .start(() -> {
                    while (isOpen) {
                        sell(card);
                    }
                }));
    }

    private void sell(String card) {
        Route route = next();
        try {
            route.client()
                    .till()
                    .sale(UUID.randomUUID().toString(), card)
                    .spend(Quantity.of(1, "YEN"))
                    .earn(Quantity.of(2, "YEN"))
                    .sendAndWait(ReleasedShop.BOUND);
            sold.incrementAndGet();
        } finally {
            route.underWay().decrementAndGet();
        }
    }

    private synchronized Route next() {
        Route route = routes.removeFirst();
        routes.addLast(route);
        route.underWay().incrementAndGet();
        return route;
    }

    void awaitSales() {
        int goal = sold.get() + SALES_PER_STEP;
        Await.until(
                "the tills have sold",
                ReleasedShop.BOUND,
                sold::toString,
                () -> sold.get() >= goal || !failures.isEmpty());
        assertThat(failures).isEmpty();
    }

    /** Lets each till end its sale, and returns the number of all sales. */
    int finish() throws InterruptedException {
        isOpen = false;
        for (Thread till : tills) {
            till.join();
        }
        assertThat(failures).isEmpty();
        return sold.get();
    }

    @Override
    public synchronized void close() {
        isOpen = false;
        routes.forEach(route -> route.client().close());
    }
}
