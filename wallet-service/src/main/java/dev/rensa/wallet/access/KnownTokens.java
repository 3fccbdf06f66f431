package dev.rensa.wallet.access;

import java.util.LinkedHashSet;

/** Hashes of recently verified tokens. These tokens do not share the rate limit of anonymous requests. Thread-safe. */
public final class KnownTokens {

    /** Maximum number of tokens. The oldest is evicted first and counts as anonymous again. */
    static final int MAX_TOKENS = 10_000;

    /** Guarded by itself. */
    private final LinkedHashSet<String> hashes = new LinkedHashSet<>();

    /** Whether the token was recently verified. */
    public boolean contains(String hash) {
        synchronized (hashes) {
            return hashes.contains(hash);
        }
    }

    /** Records the result of verifying a token. */
    public void learn(String hash, boolean held) {
        synchronized (hashes) {
            if (!held) {
                hashes.remove(hash);
            } else if (hashes.add(hash) && hashes.size() > MAX_TOKENS) {
                hashes.removeFirst();
            }
        }
    }
}
