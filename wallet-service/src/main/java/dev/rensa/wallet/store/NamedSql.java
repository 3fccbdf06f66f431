package dev.rensa.wallet.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Handles;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.StatementExceptions;

/** Runs Jdbi statements on a connection that the caller owns. Jdbi never commits or closes it. Thread-safe. */
final class NamedSql {

    private final ScopedValue<Connection> borrowed = ScopedValue.newInstance();

    private final Jdbi jdbi = Jdbi.create(new ConnectionFactory() {
        @Override
        public Connection openConnection() {
            return borrowed.get();
        }

        @Override
        public void closeConnection(Connection connection) {}
    });

    NamedSql() {
        jdbi.getConfig(Handles.class).setForceEndTransactions(false);
        // By default, Jdbi's messages contain the bound values, and some of those are secrets.
        jdbi.getConfig(StatementExceptions.class).setMessageRendering(StatementExceptions.MessageRendering.NONE);
    }

    /** Throws the driver's own exception, because {@link Dialect} classifies failures by it. */
    <T> T run(Connection connection, Function<Handle, T> work) throws SQLException {
        try (Handle handle = ScopedValue.where(borrowed, connection).call(jdbi::open)) {
            return work.apply(handle);
        } catch (JdbiException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e);
        }
    }
}
