package dev.rensa.wallet.api.waiting;

import dev.rensa.wallet.api.load.RequestAdmission;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.TransferRefusedException;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Lets a request that is refused with {@code busy} queue for as long as its client waits. Thread-safe. */
@Singleton
public final class Retries {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final WaitDeadlines deadlines;
    private final RequestAdmission admission;
    private final Semaphore room = new Semaphore(EndWatch.MAX_WAITING);
    private volatile boolean isStopping;

    Retries(WaitDeadlines deadlines, RequestAdmission admission) {
        this.deadlines = deadlines;
        this.admission = admission;
    }

    /**
     * Makes an attempt, and a second one if an obstacle ends within the time of the request's {@code Prefer} header.
     *
     * @param isHeldUp whether the obstacle exists. It must not need a node or the database
     */
    public <T> T afterObstacle(HttpServerRequest request, Supplier<T> attempt, BooleanSupplier isHeldUp) {
        BooleanSupplier hasClient = () -> !request.response().closed()
                && WaitFilter.seconds(request)
                        .map(deadlines::left)
                        .filter(Duration::isPositive)
                        .isPresent();
        return afterObstacle(hasClient, attempt, isHeldUp);
    }

    <T> T afterObstacle(BooleanSupplier hasClient, Supplier<T> attempt, BooleanSupplier isHeldUp) {
        try {
            return attempt.get();
        } catch (TransferRefusedException e) {
            if (e.problem() != WalletProblem.BUSY || !isHeldUp.getAsBoolean() || !outlasts(hasClient, isHeldUp)) {
                throw e;
            }
            admission.enter();
            return attempt.get();
        }
    }

    /** Waits without a place among the requests in work. */
    private boolean outlasts(BooleanSupplier hasClient, BooleanSupplier isHeldUp) {
        if (!room.tryAcquire()) {
            return false;
        }
        try {
            admission.leave();
            while (hasClient.getAsBoolean()
                    && !isStopping
                    && !Thread.currentThread().isInterrupted()) {
                if (!isHeldUp.getAsBoolean()) {
                    return true;
                }
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            }
            return false;
        } finally {
            room.release();
        }
    }

    void stop(@Observes ShutdownDelayInitiatedEvent event) {
        isStopping = true;
    }
}
