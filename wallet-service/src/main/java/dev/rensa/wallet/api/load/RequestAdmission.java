package dev.rensa.wallet.api.load;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.TransferRefusedException;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits the requests that the wallet works on. Each has its own thread, so without a limit all would become late
 * together. A request keeps its place even if its client leaves, because its work goes on. Thread-safe.
 */
@Singleton
public final class RequestAdmission {

    /** Whether this thread's request still has its place. */
    private static final ScopedValue<AtomicBoolean> HAS_PLACE = ScopedValue.newInstance();

    /** How long a request waits for background work. It is shorter than the time that a shutdown gives to requests. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Semaphore waitingRoom = new Semaphore(RequestLoad.MAX_REQUESTS);
    private final RequestLoad load;

    public RequestAdmission(RequestLoad load) {
        this.load = load;
    }

    /** Frees the place of this thread's request, which from now on waits for the ledger. */
    public void leave() {
        if (HAS_PLACE.isBound()) {
            release(HAS_PLACE.get());
        }
    }

    private void release(AtomicBoolean hasPlace) {
        if (hasPlace.getAndSet(false)) {
            load.leave();
        }
    }

    /** Takes a place again for a request that has left its own, or refuses it. */
    public void enter() {
        if (HAS_PLACE.isBound() && !HAS_PLACE.get().get()) {
            take(HAS_PLACE.get());
        }
    }

    private void take(AtomicBoolean hasPlace) {
        if (!load.tryEnter()) {
            throw new ProblemException(
                    WalletProblem.BUSY, "the wallet is overloaded; nothing was changed, try again in a moment");
        }
        hasPlace.set(true);
    }

    /** Runs a request with a place, or refuses it. */
    public <T> T admit(Callable<T> request) throws Exception {
        // A resource's call of its own method must not be refused halfway.
        if (HAS_PLACE.isBound()) {
            return request.call();
        }
        AtomicBoolean hasPlace = new AtomicBoolean();
        take(hasPlace);
        try {
            return ScopedValue.where(HAS_PLACE, hasPlace).call(() -> repeatAfterObstacles(request));
        } finally {
            release(hasPlace);
        }
    }

    /** The whole request runs again, because the balances that it has read are old by then. */
    private <T> T repeatAfterObstacles(Callable<T> request) throws Exception {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return request.call();
            } catch (TransferRefusedException e) {
                Optional<Future<?>> obstacle = e.obstacle();
                if (obstacle.isEmpty() || !outlasts(obstacle.get(), endNanos - System.nanoTime())) {
                    throw e;
                }
                enter();
            }
        }
    }

    /** Waits without a place, so that the requests of one wallet cannot keep out those of others. */
    private boolean outlasts(Future<?> obstacle, long nanos) throws InterruptedException {
        if (nanos <= 0 || !waitingRoom.tryAcquire()) {
            return false;
        }
        try {
            leave();
            obstacle.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            waitingRoom.release();
        }
    }

    /** Runs after the caller's role is checked, so strangers take no places. */
    @Admitted
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class AroundCalls {

        private final RequestAdmission admission;

        @Inject
        AroundCalls(RequestAdmission admission) {
            this.admission = admission;
        }

        @AroundInvoke
        Object admit(InvocationContext call) throws Exception {
            return admission.admit(call::proceed);
        }
    }
}
