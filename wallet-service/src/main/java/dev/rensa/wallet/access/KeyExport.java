package dev.rensa.wallet.access;

/** The operator's decision whether keys of wallets may leave through the API: in a backup, or as recovery words. */
@FunctionalInterface
public interface KeyExport {

    boolean isAllowed();

    /** Whether all keys may leave at once. */
    default boolean allowsBackups() {
        return isAllowed();
    }
}
