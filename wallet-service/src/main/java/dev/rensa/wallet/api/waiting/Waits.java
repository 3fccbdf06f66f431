package dev.rensa.wallet.api.waiting;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.PreferHeader;
import dev.rensa.wallet.api.load.RequestAdmission;
import dev.rensa.wallet.transfer.TransferId;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/** Lets a request wait for something that takes several transfers, one after the other. Thread-safe. */
@Singleton
public final class Waits {

    private static final Logger LOG = Logger.getLogger(Waits.class);

    /** How often a wait checks whether it still makes sense. */
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final EndWatch watch;
    private final WaitDeadlines deadlines;
    private final RequestAdmission admission;

    Waits(EndWatch watch, WaitDeadlines deadlines, RequestAdmission admission) {
        this.watch = watch;
        this.deadlines = deadlines;
        this.admission = admission;
    }

    /** Whether a request asks to wait. */
    public static boolean isWanted(HttpServerRequest request) {
        return WaitFilter.seconds(request).isPresent();
    }

    /**
     * Blocks for as long as the request's {@code Prefer} header says, and returns the newest state.
     *
     * @param awaited the open transfer of a state, if it has one
     * @param next reads the state again, and may order its next transfer
     */
    public <T> T follow(
            HttpServerRequest request, T first, Function<T, Optional<TransferId>> awaited, UnaryOperator<T> next) {
        return follow(request, first, awaited, next, () -> false);
    }

    /** The same, but it ends early while a condition holds. It still waits a moment, so that no client spins. */
    public <T> T follow(
            HttpServerRequest request,
            T first,
            Function<T, Optional<TransferId>> awaited,
            UnaryOperator<T> next,
            BooleanSupplier endsEarly) {
        Optional<Integer> seconds = WaitFilter.seconds(request);
        if (seconds.isEmpty()) {
            return first;
        }
        long end = System.nanoTime() + deadlines.left(seconds.get()).toNanos();
        T state = first;
        try {
            if (awaited.apply(state).isEmpty()) {
                state = next.apply(state);
            }
            while (awaited.apply(state).isPresent() && end - System.nanoTime() > 0) {
                Duration time = Duration.ofNanos(Math.min(LOOK_NANOS, end - System.nanoTime()));
                var over = watch.watch(awaited.apply(state).orElseThrow(), false, time);
                if (over.isEmpty()) {
                    return state;
                }
                admission.leave();
                over.get().join();
                state = next.apply(state);
                if (endsEarly.getAsBoolean()) {
                    break;
                }
            }
            PreferHeader.confirm(request, "wait=" + seconds.get());
        } catch (DatabaseException e) {
            // The request was accepted, so this failure must not turn the response into an error.
            LOG.debug("an awaited state could not be read again", e);
        }
        return state;
    }
}
