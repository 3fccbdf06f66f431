package dev.rensa.wallet.asset;

import org.jspecify.annotations.Nullable;

/** The idempotency keys of earned points. Signatures depend on their beginnings, so those must never change. */
public final class EarningKeys {

    /** Begins the key of one sale's points. */
    public static final String SINGLE = "earn ";

    /** Begins the key of the points that several sales get with one transfer. */
    public static final String SHARED = "earnings ";

    private EarningKeys() {}

    public static boolean isSingle(@Nullable String key) {
        return key != null && key.startsWith(SINGLE);
    }

    public static boolean isShared(@Nullable String key) {
        return key != null && key.startsWith(SHARED);
    }
}
