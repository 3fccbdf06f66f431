package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.SchemaEditor;
import dev.rensa.service.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Stores whether payments are to be packed, and shuts older versions out while any is.
 *
 * <p>An older version registers as a replica of format 1, and pays nothing without that row. Its foreign key lets the
 * format be withdrawn only while no such replica runs. Such a version would still show an incomplete history, so a mark
 * among the migrations makes it refuse to start, even if it ignores newer migrations.
 */
public final class PackingSwitch {
    /** Flyway takes the mark for a repeatable migration that is missing. */
    public static final String MARK_PATTERN = "repeatable:missing";

    public static final String MARK_SCRIPT = "R__packed_history.sql";

    private static final String MARK = "packed history";

    /** Finds the events of a received payment. */
    private static final String EVENT_INDEX = "received_event_by_payment ON received_event (payment_id)";

    private PackingSwitch() {}

    /**
     * Switches packing on or off for all replicas.
     *
     * @param source without a time limit, because the first time an index is built
     */
    public static void set(DataSource source, boolean enabled) {
        try (Connection connection = source.getConnection()) {
            Sql sql = new Sql(connection);
            if (enabled && !isEnabled(sql)) {
                if (Dialect.of(connection) == Dialect.SQLITE) {
                    sql.execute("CREATE INDEX IF NOT EXISTS " + EVENT_INDEX);
                } else {
                    SchemaEditor.edit(source, editor -> editor.execute("CREATE INDEX " + EVENT_INDEX));
                }
            }
            sql.update("UPDATE packing SET enabled = ?", enabled ? 1 : 0);
        } catch (SQLException e) {
            throw new IllegalStateException("could not apply rensa.wallet.packing.enabled: " + e.getMessage(), e);
        }
    }

    static boolean isEnabled(Sql sql) throws SQLException {
        return sql.number("SELECT enabled FROM packing") == 1;
    }

    static boolean admitsOlderVersions(Sql sql) throws SQLException {
        return sql.number("SELECT 1 FROM replica_format WHERE format = 1") == 1;
    }

    /** Shuts older versions out if a restore has brought packed payments. Returns false if one is registered. */
    public static boolean protectRestored(Sql sql) throws SQLException {
        return sql.number("SELECT 1 FROM packed_segment LIMIT 1") == 0 || shutOutOlderVersions(sql);
    }

    /** Returns false if an older version is running. The caller has the lock of the segments. */
    static boolean shutOutOlderVersions(Sql sql) throws SQLException {
        if (!admitsOlderVersions(sql)) {
            return true;
        }
        if (sql.update("DELETE FROM replica_format WHERE format = 1"
                        + " AND NOT EXISTS (SELECT 1 FROM replica WHERE replica.format = 1)")
                == 0) {
            return false;
        }
        sql.update(
                "INSERT INTO flyway_schema_history (installed_rank, description, type, script, checksum, installed_by,"
                        + " execution_time, success) SELECT MAX(installed_rank) + 1, '" + MARK
                        + "', 'SQL', '" + MARK_SCRIPT + "', 0, 'wallet', 0, TRUE FROM flyway_schema_history");
        return true;
    }

    /** The caller has the lock of the segments, and has seen that none is left. */
    static void admitOlderVersions(Sql sql) throws SQLException {
        sql.update("INSERT INTO replica_format (format) VALUES (1) ON CONFLICT DO NOTHING");
        sql.update("DELETE FROM flyway_schema_history WHERE version IS NULL AND description = ?", MARK);
    }
}
