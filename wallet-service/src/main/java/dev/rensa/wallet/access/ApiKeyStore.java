package dev.rensa.wallet.access;

import java.util.List;

/** Stores API keys. Thread-safe. */
public interface ApiKeyStore {

    void add(ApiKey key);

    /** Marks a key as revoked; false if there is no active one of this id. */
    boolean revoke(String id, long atMillis, String by);

    /** Forgets a revoked key. */
    void forget(String id);

    /** Whether an active key has one of these hashes. */
    boolean hasActive(List<String> hashes);

    /** All keys, the revoked too, oldest first. */
    List<ApiKey> list();
}
