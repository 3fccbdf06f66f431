package dev.rensa.wallet.app;

import dev.rensa.wallet.store.WalletDatabase;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Checks that the database is writable. */
final class Storage {

    /** Minimum free space of the data directory in bytes. */
    static final long LEAST_FREE_BYTES = 8L << 20;

    private static final long MIB = 1L << 20;

    private final WalletDatabase database;
    private final LongSupplier freeBytes;

    /**
     * Creates a check.
     *
     * @param freeBytes free space where the database is a file of this machine; the highest number where it is not
     */
    Storage(WalletDatabase database, LongSupplier freeBytes) {
        this.database = database;
        this.freeBytes = freeBytes;
    }

    /** Returns why the database is not writable, if it is not. */
    Optional<String> trouble() {
        long free = freeBytes.getAsLong();
        if (free < LEAST_FREE_BYTES) {
            return Optional.of("the disk of the data directory (rensa.wallet.data-dir) is full: " + free / MIB
                    + " MiB are free, and at least " + LEAST_FREE_BYTES / MIB + " MiB are needed");
        }
        if (!database.isReachable()) {
            return Optional.of("the database does not answer");
        }
        return database.whyNotWritable().map(why -> "the database is not writable: " + why);
    }
}
