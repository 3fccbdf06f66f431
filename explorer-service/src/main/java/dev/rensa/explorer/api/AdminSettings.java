package dev.rensa.explorer.api;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.origin.AdminKey;
import dev.rensa.service.origin.BrowserGuard;
import dev.rensa.service.origin.RequestOrigin;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who may make administrative calls.
 *
 * @param key required of callers; without one only local callers are accepted
 * @param allowedHosts the host names under which the explorer answers, in lower case
 */
public record AdminSettings(Optional<String> key, Set<String> allowedHosts) {

    /**
     * Authorises a call by the admin key. The origin of a foreign web page is refused even with the key.
     *
     * @throws ProblemException if the caller may not make it
     */
    void require(RequestOrigin origin, @Nullable String givenKey) {
        new BrowserGuard(allowedHosts, "rensa.explorer.allowed-hosts", false)
                .refusal(origin, false)
                .ifPresent(problem -> {
                    throw problem;
                });
        new AdminKey(key, "rensa.explorer.admin-key").require(origin, givenKey);
    }

    /** Omits the key, which is secret. */
    @Override
    public String toString() {
        return "AdminSettings[" + (key.isPresent() ? "with" : "without") + " a key]";
    }
}
