package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Tills that sell all the time, and repeat each sale until it is final. The wallet's jobs run beside them. */
final class BusyTills implements AutoCloseable {

    private static final long NO_LIMIT = 1_000_000;
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The sales that the wallet has accepted. */
    final Set<Sales.Charge> accepted = ConcurrentHashMap.newKeySet();

    /** Those that it has called final, the newest last. */
    final ConcurrentLinkedDeque<Sales.Charge> paid = new ConcurrentLinkedDeque<>();

    private final Cafe cafe;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> tills = new ArrayList<>();
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private final AtomicInteger orders = new AtomicInteger();
    private volatile boolean isSelling = true;
    private volatile boolean isClosed;

    BusyTills(Cafe cafe) {
        this.cafe = cafe;
        var _ = start(() -> keepRunning(this::runJobs));
        var _ = start(() -> keepRunning(() -> paid.reversed().stream().limit(1).forEach(this::find)));
    }

    /** Adds a till whose sales all have these amounts. */
    void open(long spent, long earned) {
        Seller till = cafe.till(Cafe.BAKERY, "till " + tills.size(), NO_LIMIT, NO_LIMIT);
        cafe.shop.register(till);
        tills.add(start(() -> {
            while (isSelling && !isClosed) {
                Sales.Charge charge = cafe.request(till, "order-" + orders.incrementAndGet(), spent, earned);
                sell(charge);
                paid.add(charge);
            }
        }));
    }

    void awaitMoreSales(int count) {
        int wanted = paid.size() + count;
        repeatUntil(() -> paid.size() >= wanted);
    }

    /** Lets each till end its last sale, and waits for all earned points. */
    void finish() {
        isSelling = false;
        repeatUntil(() -> tills.stream().allMatch(CompletableFuture::isDone));
        paid.forEach(charge -> repeatUntil(() -> !stored(charge).isPending()));
    }

    void sell(Sales.Charge charge) {
        repeatUntil(() -> {
            SaleStep result = cafe.shop.sales.charge(charge).sale().result();
            accepted.add(charge);
            assertThat(result.isFailed()).as("%s: %s", charge.order(), result).isFalse();
            return result.isFinal();
        });
    }

    /** Fails if the wallet answers {@code unknown-order}. */
    void find(Sales.Charge charge) {
        repeatUntil(() -> stored(charge).result().isFinal());
    }

    private Sale stored(Sales.Charge charge) {
        return cafe.shop.sales.find(charge.seller(), charge.order());
    }

    private void runJobs() {
        cafe.shop.wallet.round();
        cafe.shop.pass(Duration.ofSeconds(1));
        cafe.shop.runJobs();
        if (cafe.chain.mempoolSize() > 0) {
            cafe.chain.mine();
        }
    }

    private void keepRunning(Runnable work) {
        repeatUntil(() -> {
            work.run();
            return false;
        });
    }

    /** Also reports the first failure of another thread. */
    private void repeatUntil(BooleanSupplier attempt) {
        Patience.await()
                .pollInterval(PAUSE)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(BusyTills::isOutage)
                .until(() -> {
                    failure.getNow(null);
                    return isClosed || attempt.getAsBoolean();
                });
    }

    /** The API answers these with status 500 or 503. */
    private static boolean isOutage(Throwable thrown) {
        return thrown instanceof DatabaseException
                || thrown instanceof LostLeaseException
                || (thrown instanceof TransferRefusedException refusal && refusal.problem() == WalletProblem.BUSY);
    }

    private CompletableFuture<Void> start(Runnable work) {
        return CompletableFuture.runAsync(work, threads).exceptionally(thrown -> {
            failure.completeExceptionally(thrown);
            return null;
        });
    }

    @Override
    public void close() {
        isClosed = true;
        threads.close();
    }
}
