package dev.rensa.explorer.api;

import java.util.Optional;
import java.util.Set;

/**
 * Who may make administrative calls.
 *
 * @param key required of callers; without one only local callers are accepted
 * @param allowedHosts additional host names that local clients may use, in lower case
 */
public record AdminSettings(Optional<String> key, Set<String> allowedHosts) {

    /** Omits the key, which is secret. */
    @Override
    public String toString() {
        return "AdminSettings[" + (key.isPresent() ? "with" : "without") + " a key]";
    }
}
