package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Stores whether earnings may share a transaction, and shuts older versions out before the first ones do. Those versions
 * would take such a transaction for that of one sale.
 *
 * <p>They register as replicas of format 2, and pay nothing without that row. A mark among the migrations also makes
 * them refuse to start, even if they ignore newer migrations.
 */
public final class SharingSwitch {

    /** The format of replicas that know packed payments and shared earnings. */
    public static final int REPLICA_FORMAT = 3;

    /** Flyway takes the mark for a missing migration that came before all others. */
    public static final String MARK_PATTERN = "versioned:missing";

    public static final String MARK_SCRIPT = "V0.1__shared_earnings.sql";

    /** As an SQL literal. */
    public static final String MARK_VERSION = "'0.1'";

    public static final String ADMITS_OLDER = "SELECT 1 FROM replica_format WHERE format = 2";
    public static final String OLDER_REPLICA = "SELECT 1 FROM replica WHERE replica.format < " + REPLICA_FORMAT;

    private static final String MARK = "'shared earnings'";

    private SharingSwitch() {}

    /** Switches sharing on or off for all replicas. */
    public static void set(DataSource source, boolean shared) {
        try (Connection connection = source.getConnection()) {
            new Sql(connection).update("UPDATE earning_mode SET shared = ?", shared ? 1 : 0);
        } catch (SQLException e) {
            throw new IllegalStateException("could not apply rensa.wallet.shared-earnings: " + e.getMessage(), e);
        }
    }

    /** Whether the database has the mark. It need not be migrated. */
    public static boolean isMarked(DataSource source) {
        try (Connection connection = source.getConnection()) {
            String marks = "SELECT COUNT(*) FROM flyway_schema_history WHERE description = " + MARK;
            return new Sql(connection).number(marks) > 0;
        } catch (SQLException e) {
            // The migration has reported its own failure.
            return false;
        }
    }

    /** Shuts older versions out if a restore has brought shared earnings. Returns false if one is registered. */
    public static boolean protectRestored(Sql sql) throws SQLException {
        return sql.number("SELECT COUNT(shared_earnings) FROM network") == 0 || shutOutOlderVersions(sql);
    }

    /** Returns false if an older version is running. */
    public static boolean shutOutOlderVersions(Sql sql) throws SQLException {
        if (sql.update("DELETE FROM replica_format WHERE format = 2 AND NOT EXISTS (" + OLDER_REPLICA + ")") == 0) {
            return sql.number(ADMITS_OLDER) == 0;
        }
        sql.update("UPDATE network SET shared_earnings = 1");
        sql.update("INSERT INTO flyway_schema_history (installed_rank, version, description, type, script, checksum,"
                + " installed_by, execution_time, success) SELECT MAX(installed_rank) + 1, " + MARK_VERSION + ", "
                + MARK
                + ", 'SQL', '" + MARK_SCRIPT + "', 0, 'wallet', 0, TRUE FROM flyway_schema_history");
        return true;
    }
}
