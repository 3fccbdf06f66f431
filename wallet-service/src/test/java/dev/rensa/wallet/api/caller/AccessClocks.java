package dev.rensa.wallet.api.caller;

import dev.rensa.service.origin.SignInProxy;
import dev.rensa.wallet.fixture.TestClock;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.test.Mock;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The clocks of the rate limits and of open streams in every {@code @QuarkusTest}, so that no test waits for them. */
@Singleton
public final class AccessClocks {

    private final TestClock sessions = new TestClock();
    private long skippedNanos;
    private @Nullable Long stoppedNanos;

    AccessClocks() {
        reset();
    }

    /** From now on, no rate limit recovers. */
    public synchronized void stopRates() {
        stoppedNanos = rateNanos();
    }

    /** Open streams compare the expiry of their tokens with this time. */
    public void setSessionTime(Instant time) {
        sessions.pass(Duration.between(sessions.instant(), time));
    }

    /** Refills the rate limits, and returns streams to the present. */
    public synchronized void reset() {
        stoppedNanos = null;
        skippedNanos += Duration.ofMinutes(1).toNanos();
        setSessionTime(Instant.now());
    }

    private synchronized long rateNanos() {
        return stoppedNanos == null ? System.nanoTime() + skippedNanos : stoppedNanos;
    }

    @Produces
    @Mock
    RateClock rateClock() {
        return new RateClock() {
            @Override
            public long nanos() {
                return rateNanos();
            }
        };
    }

    @Produces
    @Mock
    @Singleton
    Caller caller(CurrentVertxRequest request, CurrentIdentityAssociation identity, SignInProxy signIn) {
        return new Caller(request, identity, sessions, signIn);
    }
}
