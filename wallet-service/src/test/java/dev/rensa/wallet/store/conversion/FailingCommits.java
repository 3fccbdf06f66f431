package dev.rensa.wallet.store.conversion;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Cuts all connections just before each commit that it has not seen yet, as a killed process does. It recognises a
 * commit by the statements of its transaction, so each restart gets one commit further.
 */
final class FailingCommits {
    private final DataSource real;
    private final Set<List<String>> seen = new HashSet<>();
    private final List<Connection> connections = new ArrayList<>();
    private boolean isDead;

    FailingCommits(DataSource real) {
        this.real = real;
    }

    /** Runs a process, and returns whether it was killed. Any other failure is thrown. */
    boolean kills(Consumer<DataSource> process) {
        isDead = false;
        connections.clear();
        try {
            process.accept((DataSource) watch(DataSource.class, real, new ArrayList<>()));
        } catch (RuntimeException e) {
            if (!isDead) {
                throw e;
            }
        }
        return isDead;
    }

    private Object watch(Class<?> type, Object target, List<String> statements) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            before(method.getName(), arguments, statements);
            try {
                Object result = method.invoke(target, arguments);
                if (type == DataSource.class && result instanceof Connection connection) {
                    connections.add(connection);
                    return watch(Connection.class, connection, new ArrayList<>());
                }
                return method.getName().equals("createStatement") ? watch(Statement.class, result, statements) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private void before(String method, Object[] arguments, List<String> statements) throws SQLException {
        String text = arguments != null && arguments[0] instanceof String first ? first : "";
        if (!text.isEmpty() && !text.startsWith("SELECT")) {
            statements.add(text);
        }
        if (!isDead && (method.equals("commit") || text.endsWith("COMMIT"))) {
            isDead = seen.add(List.copyOf(statements));
            statements.clear();
        }
        if (isDead) {
            for (Connection connection : connections) {
                if (!connection.isClosed() && !connection.getAutoCommit()) {
                    connection.rollback();
                }
                connection.close();
            }
            throw new SQLException("the process was killed");
        }
    }
}
