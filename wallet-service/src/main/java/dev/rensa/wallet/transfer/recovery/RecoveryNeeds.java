package dev.rensa.wallet.transfer.recovery;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares what a route needs from the {@link RecoveryPhase}. An empty list says that the route may answer from a database
 * that went back. The route's code asks the phase itself, because most needs concern only some answers: a lookup waits
 * only if it finds nothing. {@code RouteRecoveryTest} compares each declaration with the needs in that code. The
 * test does not see conditions about single accounts, and cannot judge whether an empty list is right.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface RecoveryNeeds {

    RecoveryNeed[] value();
}
