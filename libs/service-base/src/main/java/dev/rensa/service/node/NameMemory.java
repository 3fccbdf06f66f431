package dev.rensa.service.node;

import java.security.Security;

/** How long the JVM remembers the addresses of a host name. */
public final class NameMemory {

    private NameMemory() {}

    /**
     * Limits it, because a pod that restarts gets a new address. Call this first in {@code main}: the JVM reads the
     * limits once, when it resolves the first name, and remembers names for 30 s by default.
     *
     * @param foundSeconds for names that have addresses
     * @param missingSeconds for names that have none
     */
    public static void limit(int foundSeconds, int missingSeconds) {
        Security.setProperty("networkaddress.cache.ttl", Integer.toString(foundSeconds));
        Security.setProperty("networkaddress.cache.negative.ttl", Integer.toString(missingSeconds));
    }
}
