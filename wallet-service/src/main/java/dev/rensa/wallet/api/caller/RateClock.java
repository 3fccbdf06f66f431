package dev.rensa.wallet.api.caller;

import jakarta.enterprise.context.ApplicationScoped;

/** The time by which rate limits recover. It is a bean, so that a test can stop it. */
@ApplicationScoped
public class RateClock {

    /** Never goes back, unlike the time of day. */
    public long nanos() {
        return System.nanoTime();
    }
}
