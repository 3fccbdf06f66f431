package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * Checks at the start what the services need from a PostgreSQL database. Only a database without the service's tables is
 * refused. One that an installation already uses gets a warning, because its data must keep opening.
 */
final class Requirements {

    private static final int OLDEST_VERSION = 15;

    private static final String PAGE = " See docs/operate/postgresql.md#what-the-database-needs";
    private static final String CREATE = "CREATE DATABASE ... ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0";
    private static final String NOT_PERMITTED = "42501";

    private final Sql sql;
    private final List<String> warnings = new ArrayList<>();

    private Requirements(Sql sql) {
        this.sql = sql;
    }

    /**
     * Returns the warnings.
     *
     * @param history the table of applied migrations
     * @throws IllegalStateException if the service must not begin to use the database
     */
    static List<String> check(DataSource source, String history) {
        try (Connection connection = source.getConnection()) {
            Requirements database = new Requirements(new Sql(connection));
            boolean isNew = database.holds("to_regclass('" + history + "') IS NULL");
            database.checkEncoding(isNew);
            if (isNew) {
                database.checkSchema();
            }
            database.checkVersion();
            database.checkSessions();
            database.checkDurability();
            return database.warnings.stream().map(warning -> warning + PAGE).toList();
        } catch (SQLException e) {
            throw new IllegalStateException("could not open the database; no data was lost. " + e.getMessage(), e);
        }
    }

    private void checkEncoding(boolean isNew) throws SQLException {
        String encoding = setting("server_encoding");
        if (encoding.equals("UTF8")) {
            return;
        }
        String fault = "The database has the encoding " + encoding + ", but Rensa needs UTF8. ";
        String move = " Move the data to a database from " + CREATE + ".";
        if (encoding.equals("SQL_ASCII")) {
            // It stores the bytes of every character unchanged.
            warnings.add(
                    fault + "It counts bytes as characters, so it refuses long names that are not in ASCII." + move);
        } else if (isNew) {
            throw new IllegalStateException(fault + "Create it again with " + CREATE + "." + PAGE);
        } else {
            warnings.add(fault + "Anybody can stop this service with one memo that has another character." + move);
        }
    }

    private void checkSchema() throws SQLException {
        // Without a schema in the search path, Flyway creates the one that it is given, or says so itself.
        if (holds("NOT has_schema_privilege(current_schema(), 'CREATE')")) {
            throw new IllegalStateException("The role " + role() + " may not create tables. Run as an administrator in"
                    + " this database: GRANT CREATE ON SCHEMA " + text("quote_ident(current_schema())") + " TO "
                    + role() + "." + PAGE);
        }
    }

    private void checkVersion() throws SQLException {
        if (holds("CAST(current_setting('server_version_num') AS INTEGER) < " + OLDEST_VERSION * 10_000)) {
            warnings.add("The server is PostgreSQL " + setting("server_version") + ". Upgrade it to " + OLDEST_VERSION
                    + " or later.");
        }
    }

    /** {@link WriteSessions} needs these views. */
    private void checkSessions() throws SQLException {
        String fault = "The service cannot see its own sessions in pg_stat_activity, so it notices neither a frozen"
                + " replica nor a missing standby. Run as an administrator: ";
        try {
            if (setting("track_activities").equals("off")) {
                warnings.add(fault + "ALTER ROLE " + text("quote_ident(session_user)") + " SET track_activities = on.");
            }
            if (!holds("EXISTS (SELECT FROM pg_stat_activity LEFT JOIN pg_locks USING (pid)"
                    + " WHERE pid = pg_backend_pid() AND backend_start IS NOT NULL)")) {
                warnings.add(fault + "GRANT pg_read_all_stats, pg_signal_backend TO " + role() + ".");
            } else if (!holds("pg_has_role(session_user, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE')")) {
                warnings.add("The service cannot end the sessions of a frozen replica. Run as an administrator:"
                        + " GRANT pg_signal_backend TO " + role() + ".");
            }
        } catch (SQLException e) {
            if (!NOT_PERMITTED.equals(e.getSQLState())) {
                throw e;
            }
            warnings.add(fault + "GRANT SELECT ON pg_stat_activity, pg_locks TO " + role() + ".");
        }
    }

    private void checkDurability() throws SQLException {
        for (String name : List.of("fsync", "synchronous_commit")) {
            if (setting(name).equals("off")) {
                warnings.add("The database has " + name + " = off, so a crash can lose commits. Set it to on.");
            }
        }
        String commit = setting("synchronous_commit");
        if (commit.equals("local") && !setting("synchronous_standby_names").isEmpty()) {
            warnings.add("The database has synchronous_commit = local, so a failover can lose commits. Set it to on.");
        }
    }

    private String role() throws SQLException {
        return text("quote_ident(current_user)");
    }

    private String setting(String name) throws SQLException {
        return text("current_setting('" + name + "')");
    }

    private String text(String expression) throws SQLException {
        return sql.first("SELECT " + expression, row -> row.getString(1)).orElseThrow();
    }

    private boolean holds(String condition) throws SQLException {
        return sql.number("SELECT 1 WHERE " + condition) == 1;
    }
}
