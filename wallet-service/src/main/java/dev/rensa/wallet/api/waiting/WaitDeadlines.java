package dev.rensa.wallet.api.waiting;

import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Counts a wait from the arrival of its request, as the timeouts of clients and proxies do. */
@Singleton
class WaitDeadlines {

    private static final String ARRIVAL = "rensa.arrival-nanos";

    private static final int BEFORE_OTHER_FILTERS = 3000;

    private final CurrentVertxRequest current;

    WaitDeadlines(CurrentVertxRequest current) {
        this.current = current;
    }

    void install(@Observes Filters filters) {
        filters.register(request -> request.put(ARRIVAL, System.nanoTime()).next(), BEFORE_OTHER_FILTERS);
    }

    /** What is left of the current request's wait. */
    Duration left(int seconds) {
        long arrival = current.getCurrent().<Long>get(ARRIVAL);
        Duration left = Duration.ofSeconds(seconds).minusNanos(System.nanoTime() - arrival);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
