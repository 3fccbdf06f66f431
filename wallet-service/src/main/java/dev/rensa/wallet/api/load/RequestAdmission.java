package dev.rensa.wallet.api.load;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.RequestLoad;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits the requests that the wallet works on. Each has its own thread, so without a limit all would become late
 * together. A request keeps its place even if its client leaves, because its work goes on. Thread-safe.
 */
@Singleton
public final class RequestAdmission {

    /** Whether this thread's request still has its place. */
    private static final ScopedValue<AtomicBoolean> HAS_PLACE = ScopedValue.newInstance();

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
            return ScopedValue.where(HAS_PLACE, hasPlace).call(request::call);
        } finally {
            release(hasPlace);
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
