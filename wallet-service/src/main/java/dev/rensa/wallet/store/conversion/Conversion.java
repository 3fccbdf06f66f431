package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.SchemaEditor;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/** Converts the database of a release up to 0.6, between the migrations that create the new tables and their indexes. */
public final class Conversion {
    /** The migration that creates the new tables, and shuts older releases out. */
    public static final String NEW_TABLES = "89";

    private static final Logger LOG = Logger.getLogger(Conversion.class);
    private static final long MIB = 1L << 20;

    /** For a sent or a received payment: its new row, and its index entries in both the log and the database. */
    private static final long BYTES_PER_PAYMENT = 1_200;

    /** A commit writes each index page once, so large commits write less. */
    private static final int STEPS_PER_COMMIT = 64;

    /** In KiB, as the wallet's writer has it. */
    private static final int SQLITE_CACHE = -32_768;

    /** Releases 0.3 to 0.6 put these marks among the migrations, to shut still older releases out. */
    private static final String MARKS =
            " FROM flyway_schema_history WHERE script IN ('R__packed_history.sql', 'V0.1__shared_earnings.sql')";

    /** The checks of foreign keys would otherwise keep plans from the time when the new tables were empty. */
    private static final String USE_INDEXES = "SET LOCAL enable_seqscan = off; SET LOCAL jit = off;";

    private final DataSource source;
    private final Database database;

    /** Takes connections without a time limit. */
    public Conversion(DataSource source) {
        this.source = source;
        this.database = new Database(source, "wallet", Map.of());
    }

    /** The database, with settings for each transaction on PostgreSQL. */
    private Database with(String settings) {
        return new Database(source, "wallet", Map.of(Dialect.POSTGRESQL, settings));
    }

    /** Whether an older release has made the database, and its conversion has not ended. */
    public boolean isDue() {
        return hasTable("flyway_schema_history")
                && hasTable("wallet")
                && database.number("SELECT 1 FROM flyway_schema_history WHERE version = '90'") == 0;
    }

    /** What Flyway must ignore because of the marks. Without a mark, a missing migration is one of an unknown version. */
    public List<String> ignoredMigrations() {
        return database.number("SELECT COUNT(version)" + MARKS) == 0
                ? List.of("repeatable:missing")
                : List.of("repeatable:missing", "versioned:missing");
    }

    /**
     * Checks the free space and the payments while the older release can still use the database.
     *
     * @param freeBytes of SQLite's disk. PostgreSQL does not tell its free space
     * @throws IllegalStateException if the conversion would fail
     */
    public void check(long freeBytes) {
        alone("this start has changed nothing", patient -> {
            requireSpace(patient, freeBytes);
            patient.write(sql -> {
                if (hasTable(sql, "transfer") && hasTable(sql, "received_event")) {
                    DamageCheck.ofRows(sql);
                }
                if (hasTable(sql, "packed_segment")) {
                    DamageCheck.ofSegments(sql);
                }
            });
        });
    }

    private void requireSpace(Database patient, long freeBytes) {
        long payments = patient.writeAndGet(sql -> {
            long count = 0;
            for (String table : List.of("transfer", "received_payment", "packed_transfer", "packed_received")) {
                count += hasTable(sql, table) ? sql.number("SELECT COUNT(*) FROM " + table) : 0;
            }
            return count;
        });
        long needed = Math.ceilDiv(payments * BYTES_PER_PAYMENT, MIB);
        if (freeBytes / MIB < needed) {
            throw new IllegalStateException("the conversion of the wallet's payments needs " + needed
                    + " MiB of free space in rensa.wallet.data-dir, but " + freeBytes / MIB
                    + " MiB are free. Nothing was changed: enlarge the disk, or start the former release again");
        }
        if (payments > 0) {
            LOG.infof(
                    "Converting %d sent and received payments, which needs up to %d MiB of free space."
                            + " Older releases cannot use the database afterwards.",
                    payments, needed);
        }
    }

    /** Converts the remaining payments. */
    public void run() {
        alone("no data was lost, and the next start goes on", this::convert);
    }

    /** Works without time limits. Other replicas wait for the lock of the schema meanwhile. */
    private void alone(String afterFailure, Consumer<Database> work) {
        try {
            if (database.isShared()) {
                SchemaEditor.edit(source, editor -> work.accept(with(USE_INDEXES + editor.longTransaction())));
            } else {
                work.accept(database);
            }
        } catch (SQLException | DatabaseException e) {
            throw new IllegalStateException(
                    "could not convert the wallet's payments; " + afterFailure + ". " + e.getMessage(), e);
        }
    }

    private void convert(Database patient) {
        ConversionLog log = new ConversionLog(patient.writeAndGet(OldTables::rows));
        OldTables tables = new OldTables();
        int rows;
        do {
            rows = patient.writeAndGet(sql -> convertSome(sql, tables));
            log.converted(rows);
        } while (rows > 0);
        patient.write(sql -> {
            OldTables.finish(sql, database.dialect());
            sql.update("DELETE" + MARKS);
        });
    }

    private int convertSome(Sql sql, OldTables tables) throws SQLException {
        if (!database.isShared()) {
            sql.execute("PRAGMA cache_size = " + SQLITE_CACHE);
        }
        int rows = 0;
        for (int step = 0; step < STEPS_PER_COMMIT; step++) {
            int more = tables.step(sql);
            if (more == 0) {
                break;
            }
            rows += more;
        }
        return rows;
    }

    private boolean hasTable(String name) {
        return database.snapshot(sql -> hasTable(sql, name));
    }

    private boolean hasTable(Sql sql, String name) throws SQLException {
        String query = database.isShared()
                ? "SELECT 1 WHERE to_regclass(?) IS NOT NULL"
                : "SELECT 1 FROM sqlite_schema WHERE name = ?";
        return sql.number(query, name) == 1;
    }
}
