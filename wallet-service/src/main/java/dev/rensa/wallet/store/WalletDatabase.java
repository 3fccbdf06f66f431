package dev.rensa.wallet.store;

import dev.rensa.service.database.AppliedMigrations;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Schema;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.conversion.Conversion;
import dev.rensa.wallet.store.listener.StoreListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.pattern.ValidatePattern;
import org.jboss.logging.Logger;

/** The wallet's database, with the fence that guards the writes of replicas. Thread-safe. */
public final class WalletDatabase extends Database {

    /** A paused transaction must not block the others. A wait for a lock ends before the socket's timeout, with its cause. */
    private static final String LIMIT_PAUSES =
            "SET LOCAL idle_in_transaction_session_timeout = '10s'; SET LOCAL lock_timeout = '15s'";

    /**
     * PostgreSQL keeps the plans that check foreign keys. One that was made while a table was new would
     * read the whole table for each row. The penalty for a scan that remains must not start the JIT compiler.
     */
    private static final String USE_INDEXES = "SET LOCAL enable_seqscan = off; SET LOCAL jit = off";

    /** The constraint with which a migration refuses wallets that it cannot convert. */
    private static final String UNCONVERTIBLE = "wallets_of_a_former_form_stay_untouched";

    /** The last migration of release 0.1. */
    private static final String FIRST_RELEASE = "44";

    /** A commit writes a whole page for each entry that it adds in the middle of an index. */
    private static final int PAGE_BYTES = 1024;

    private static final Logger LOG = Logger.getLogger(WalletDatabase.class);

    private final Fence fence = new Fence(this);
    private final AuditWitness witness = new AuditWitness(this);
    private final StoreListener listener;

    /** Opens it for work that changes no transfer. */
    public WalletDatabase(DataSource source) {
        this(source, source, StoreListener.NONE);
    }

    public WalletDatabase(DataSource source, DataSource writeSource, StoreListener listener) {
        super(source, writeSource, "wallet", Map.of(Dialect.POSTGRESQL, LIMIT_PAUSES + "; " + USE_INDEXES));
        this.listener = listener;
    }

    /** Migrates a database whose free space is not known. */
    public static void migrate(Flyway flyway, String fresh) {
        migrate(flyway, fresh, Long.MAX_VALUE);
    }

    /**
     * Migrates the schema, and converts the payments of an older release.
     *
     * @param fresh the setting and value that select an empty database
     */
    public static void migrate(Flyway flyway, String fresh, long freeBytes) {
        if (AppliedMigrations.areCurrent(flyway)) {
            return;
        }
        DataSource source = flyway.getConfiguration().getDataSource();
        choosePageSize(source);
        Conversion conversion = new Conversion(source);
        if (conversion.isDue()) {
            conversion.check(freeBytes);
            apply(untilConversion(flyway, conversion.ignoredMigrations()), fresh);
            conversion.run();
        }
        apply(flyway, fresh);
    }

    private static Flyway untilConversion(Flyway flyway, List<String> marks) {
        List<ValidatePattern> ignored =
                new ArrayList<>(List.of(flyway.getConfiguration().getIgnoreMigrationPatterns()));
        marks.forEach(mark -> ignored.add(ValidatePattern.fromPattern(mark)));
        return Flyway.configure()
                .configuration(flyway.getConfiguration())
                .ignoreMigrationPatterns(ignored.toArray(ValidatePattern[]::new))
                .target(Conversion.NEW_TABLES)
                .load();
    }

    private static void apply(Flyway flyway, String fresh) {
        Schema.migrate(
                flyway,
                FIRST_RELEASE,
                "could not migrate the wallet's database; no data was lost. If another version of the wallet created it,"
                        + " keep it and start that version. Or set " + fresh
                        + " and restore a backup there: docs/operate/restore.md#restore-the-wallet",
                UNCONVERTIBLE);
    }

    /** Changes only an empty SQLite file. The driver has started its log already, which fixes the size of pages. */
    private static void choosePageSize(DataSource source) {
        try (Connection connection = source.getConnection()) {
            Sql sql = new Sql(connection);
            if (Dialect.of(connection) == Dialect.SQLITE && sql.number("PRAGMA page_count") <= 1) {
                String mode = sql.first("PRAGMA journal_mode", row -> row.getString(1))
                        .orElseThrow();
                sql.execute("PRAGMA journal_mode = DELETE");
                sql.execute("PRAGMA page_size = " + PAGE_BYTES);
                sql.execute("VACUUM");
                sql.execute("PRAGMA journal_mode = " + mode);
            }
        } catch (SQLException e) {
            // Every size works, and the migration explains a database that does not.
            LOG.debug("the size of pages stays as it is", e);
        }
    }

    StoreListener listener() {
        return listener;
    }

    AuditWitness witness() {
        return witness;
    }

    Fence fence() {
        return fence;
    }

    public boolean isReachable() {
        try {
            return number("SELECT 1") == 1;
        } catch (DatabaseException e) {
            return false;
        }
    }

    /** Empty if the database is writable. */
    public Optional<String> whyNotWritable() {
        return whyNotWritable("UPDATE event_counter SET last = last WHERE id = 1");
    }

    /** Whether PostgreSQL confirms commits before they are on its disk. The wallet sets up SQLite itself. */
    public boolean mayLoseCommits() {
        return isShared()
                && number("SELECT 1 WHERE 'off' IN (current_setting('fsync'), current_setting('synchronous_commit'))")
                        == 1;
    }
}
