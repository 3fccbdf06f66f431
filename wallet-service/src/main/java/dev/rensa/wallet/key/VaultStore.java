package dev.rensa.wallet.key;

import java.util.Optional;

/** Stores the sealed data key. */
public interface VaultStore {

    Optional<VaultRecord> load();

    /**
     * Creates the vault. Returns false and writes nothing if another replica created one, or if secrets of a lost vault
     * exist.
     */
    boolean add(VaultRecord vault);

    /** Replaces the vault atomically. Returns false if the stored vault has changed. */
    boolean replace(VaultRecord former, VaultRecord next);

    /** The customers' seed, if a restored backup has brought one. */
    Optional<String> sealedSeed();

    void saveSeed(String sealed);
}
