package dev.rensa.wallet.access;

import dev.rensa.protocol.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** Secrets of API keys. They have 256 random bits, so one SHA-256 protects them as well as a slow hash would. */
public final class KeySecret {

    /** The prefix of secrets, which lets scanners find leaked ones. */
    public static final String PREFIX = "rnsk_";

    /** Shortest secret that an operator may choose, in characters. */
    public static final int MIN_LENGTH = 32;

    /** Maximum length of a secret, in characters. */
    public static final int MAX_LENGTH = 256;

    private static final int RANDOM_BYTES = 32;

    private KeySecret() {}

    /** A fresh secret. Show it once, never log it. */
    static String generate(SecureRandom random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the hash that is stored for a secret. */
    public static String hash(String secret) {
        return HexFormat.of().formatHex(Sha256.hash(secret.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * The hash that is stored for a key that is limited to some wallets. Versions that know no such limits cannot find
     * it, so the key gains nothing during an upgrade or after a rollback. No text has the first byte in UTF-8.
     */
    static String limitedHash(String secret) {
        return prefixedHash(0xff, secret);
    }

    /** The same for the key of a till or an enroller, which release 0.3 would take for a reader's. */
    static String shopHash(String secret) {
        return prefixedHash(0xfe, secret);
    }

    private static String prefixedHash(int first, String secret) {
        return HexFormat.of()
                .formatHex(Sha256.hash(new byte[] {(byte) first}, secret.getBytes(StandardCharsets.UTF_8)));
    }
}
