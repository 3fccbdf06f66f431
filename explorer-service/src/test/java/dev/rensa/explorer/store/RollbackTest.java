package dev.rensa.explorer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.database.Database;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the pool that the service uses, which commits whatever is open in a connection that it gets back. */
class RollbackTest {

    @TempDir
    private Path folder;

    @Test
    void shouldTakeBackEveryWriteThatDidNotEndWell() throws SQLException {
        try (AgroalDataSource pool = pool()) {
            Database database = new ExplorerDatabase(pool);
            database.write(sql -> sql.execute("CREATE TABLE note (text VARCHAR(20))"));

            for (Throwable end : List.of(
                    new SQLException("database"),
                    new IllegalStateException("mistake"),
                    new OutOfMemoryError("memory"),
                    new StackOverflowError("stack"))) {
                assertThatThrownBy(() -> database.write(sql -> {
                            sql.execute("INSERT INTO note VALUES ('half')");
                            RollbackTest.<RuntimeException>end(end);
                        }))
                        .satisfiesAnyOf(
                                thrown -> assertThat(thrown).isSameAs(end),
                                thrown -> assertThat(thrown).hasCause(end));

                assertThat(database.first("SELECT COUNT(*) FROM note", row -> row.getInt(1)))
                        .as("rows after " + end)
                        .contains(0);
            }
        }
    }

    @Test
    void shouldTakeBackAWriteWhoseRollbackFails() throws SQLException {
        try (AgroalDataSource pool = pool()) {
            AtomicBoolean fails = new AtomicBoolean();
            Database database = new ExplorerDatabase(failingToRollBack(pool, fails));
            database.write(sql -> sql.execute("CREATE TABLE note (text VARCHAR(20))"));

            fails.set(true);
            assertThatThrownBy(() -> database.write(sql -> {
                        sql.execute("INSERT INTO note VALUES ('half')");
                        throw new OutOfMemoryError("memory");
                    }))
                    .isInstanceOf(OutOfMemoryError.class);

            fails.set(false);
            database.write(sql -> sql.execute("INSERT INTO note VALUES ('whole')"));
            assertThat(database.query("SELECT text FROM note", row -> row.getString(1)))
                    .containsExactly("whole");
        }
    }

    private static DataSource failingToRollBack(DataSource source, AtomicBoolean fails) {
        return proxy(DataSource.class, (method, arguments) -> {
            Object answer = method.invoke(source, arguments);
            return answer instanceof Connection connection
                    ? proxy(Connection.class, (asked, values) -> {
                        if (asked.getName().equals("rollback") && fails.get()) {
                            throw new InvocationTargetException(new OutOfMemoryError("memory"));
                        }
                        return asked.invoke(connection, values);
                    })
                    : answer;
        });
    }

    /** A call on a proxy. */
    private interface Call {
        Object of(Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    private static <T> T proxy(Class<T> type, Call call) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    try {
                        return call.of(method, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private AgroalDataSource pool() throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("notes.db") + "?journal_mode=WAL";
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.maxSize(1)
                        .validateOnBorrow(true)
                        .connectionValidator(AgroalConnectionPoolConfiguration.ConnectionValidator.defaultValidator())
                        .connectionFactoryConfiguration(connection -> connection.jdbcUrl(url))));
    }

    /** What the work may not declare, an {@link Error} or an exception of the driver, leaves it all the same. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void end(Throwable end) throws T {
        throw (T) end;
    }
}
