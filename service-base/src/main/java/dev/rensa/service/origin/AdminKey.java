package dev.rensa.service.origin;

import dev.rensa.protocol.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** The key that administrative calls must present. */
public final class AdminKey {

    private final byte[] expected;

    public AdminKey(String key) {
        this.expected = hash(key);
    }

    /** Whether a caller presented this key. Hashes have a fixed length, so timing reveals nothing about the key. */
    public boolean matches(@Nullable String given) {
        return given != null && MessageDigest.isEqual(expected, hash(given));
    }

    private static byte[] hash(String key) {
        return Sha256.hash(key.getBytes(StandardCharsets.UTF_8));
    }
}
