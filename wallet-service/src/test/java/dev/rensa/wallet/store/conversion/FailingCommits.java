package dev.rensa.wallet.store.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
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
    private static final int MOST_KILLS = 500;

    private final DataSource real;
    private final Set<List<String>> seen = new HashSet<>();
    private final List<Connection> connections = new ArrayList<>();
    private boolean isDead;

    FailingCommits(DataSource real) {
        this.real = real;
    }

    /** Runs a process, and returns whether it was killed. Any other failure is thrown. */
    boolean kills(Consumer<DataSource> process) {
        assertThat(seen.size())
                .as("kills; a statement whose text differs at each start prevents all progress")
                .isLessThan(MOST_KILLS);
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
        // Queries are left out, because one of them names the process with a random number.
        Arrays.stream(text.split(";"))
                .filter(statement -> !statement.isEmpty() && !statement.startsWith("SELECT"))
                .forEach(statements::add);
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
