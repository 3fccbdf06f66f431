package dev.rensa.service.origin;

import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.ProblemException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The key that administrative calls must present. If none is set, only calls from this machine are allowed, and not
 * through a proxy.
 */
public final class AdminKey {

    private final Optional<byte[]> expected;
    private final String setting;

    /** Takes the key, and the name of the setting that holds it. */
    public AdminKey(Optional<String> key, String setting) {
        this.expected = key.map(HeaderKey::of).map(AdminKey::hash);
        this.setting = setting;
    }

    /**
     * Authorises a call. Hashes have a fixed length, so timing reveals nothing about the key.
     *
     * @param given the key that the caller presented
     * @throws ProblemException if the caller may not make it
     */
    public void require(RequestOrigin origin, @Nullable String given) {
        if (expected.isEmpty() && !origin.isOfThisMachine()) {
            throw new ProblemException(
                    HttpProblem.ADMIN_KEY_REQUIRED,
                    "this call needs an admin key, and none is set (" + setting + "): without one, the call is"
                            + " accepted only from the service's own machine, and not through a proxy");
        }
        if (expected.isEmpty() && origin.isOfForeignPage()) {
            throw new ProblemException(
                    HttpProblem.FOREIGN_ORIGIN,
                    "a web page of another origin needs an admin key for this call, and none is set (" + setting + ")");
        }
        if (expected.isPresent() && !matches(given)) {
            throw new ProblemException(
                    HttpProblem.ADMIN_KEY_REQUIRED,
                    "this call needs the admin key (" + setting + ") in the header " + NodeApi.ADMIN_KEY_HEADER);
        }
    }

    /** Whether a key is set, and the caller has presented it. A blank key admits nobody. */
    public boolean matches(@Nullable String given) {
        return expected.isPresent()
                && given != null
                && !given.isEmpty()
                && MessageDigest.isEqual(expected.get(), hash(given));
    }

    private static byte[] hash(String key) {
        return Sha256.hash(key.getBytes(StandardCharsets.UTF_8));
    }
}
