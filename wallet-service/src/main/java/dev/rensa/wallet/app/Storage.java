package dev.rensa.wallet.app;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.WalletDatabase;
import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/** Checks that the SQLite database is writable. */
final class Storage {

    private static final long MIB = 1L << 20;

    /** For the commit that takes the write-ahead log past its limit. */
    private static final long RESERVE_BYTES = 8 * MIB;

    private final WalletDatabase database;
    private final LongSupplier freeBytes;
    private final LongSupplier neededBytes;
    private final BooleanSupplier hasOversizedLog;

    private Storage(
            WalletDatabase database,
            LongSupplier freeBytes,
            LongSupplier neededBytes,
            BooleanSupplier hasOversizedLog) {
        this.database = database;
        this.freeBytes = freeBytes;
        this.neededBytes = neededBytes;
        this.hasOversizedLog = hasOversizedLog;
    }

    /**
     * SQLite needs room to fill its write-ahead log, and to copy all of that into the database. It then reuses the log.
     *
     * @param logPages the number of pages at which it copies the log
     */
    static Storage ofFile(WalletDatabase database, Path directory, long logPages, LongSupplier freeBytes) {
        long fullLog = logPages * database.number("PRAGMA page_size");
        File log = directory.resolve("wallet.db-wal").toFile();
        return new Storage(
                database,
                freeBytes,
                () -> Math.max(0, fullLog - log.length()) + fullLog + RESERVE_BYTES,
                () -> log.length() > fullLog);
    }

    /** SQLite sorts each new index in a temporary file, and a container's temporary directory is small. */
    static void sortIn(Path directory, DataSource sqlite) {
        // The setting applies to all connections of the process, and is refused within a transaction.
        try (Connection connection = sqlite.getConnection()) {
            new Sql(connection)
                    .execute("PRAGMA temp_store_directory = '"
                            + directory.toString().replace("'", "''") + "'");
        } catch (SQLException e) {
            // The migration explains a database that cannot be opened.
            Logger.getLogger(Storage.class).debug("SQLite keeps its temporary directory", e);
        }
    }

    /** Returns why the database is not writable, if it is not. */
    Optional<String> trouble() {
        if (hasOversizedLog.getAsBoolean() && freeBytes.getAsLong() < neededBytes.getAsLong()) {
            // The log shrinks by itself only during writes, and an unready wallet gets no clients.
            database.truncateLog();
        }
        long free = freeBytes.getAsLong();
        long needed = neededBytes.getAsLong();
        if (free < needed) {
            return Optional.of("the disk of the data directory (rensa.wallet.data-dir) is full: " + free / MIB
                    + " MiB are free, and at least " + Math.ceilDiv(needed, MIB) + " MiB are needed");
        }
        if (!database.isReachable()) {
            return Optional.of("the database does not answer");
        }
        return database.whyNotWritable().map(why -> "the database is not writable: " + why);
    }
}
