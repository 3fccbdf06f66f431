package dev.rensa.wallet.shop.sale;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** A SQLite database that counts what a wallet asks of it. */
final class CountingDatabase implements AutoCloseable {

    /** A batch counts once. */
    final AtomicLong statements = new AtomicLong();

    final AtomicLong commits = new AtomicLong();

    private final Path log;
    private final DataSource source;

    /** Its open read prevents checkpoints, so the log keeps every page that is written. */
    private final Connection reader;

    /** Opens the database that a stopped wallet has left in a folder. */
    CountingDatabase(Path directory) throws SQLException {
        log = directory.resolve("wallet.db-wal");
        source = TestDatabase.sqlite(directory).source();
        reader = source.getConnection();
        Sql sql = new Sql(reader);
        sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
        sql.execute("BEGIN DEFERRED");
        var _ = sql.number("SELECT COUNT(*) FROM wallet");
    }

    TestDatabase database() {
        DataSource counting = (DataSource) counting(DataSource.class, source);
        return TestDatabase.migrated(counting, counting);
    }

    long loggedBytes() throws IOException {
        return Files.size(log);
    }

    private Object counting(Class<?> type, Object real) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            if (method.getName().startsWith("execute")) {
                statements.incrementAndGet();
            } else if (method.getName().equals("commit")) {
                commits.incrementAndGet();
            }
            try {
                Object result = method.invoke(real, arguments);
                Class<?> returned = method.getReturnType();
                return returned == Connection.class || Statement.class.isAssignableFrom(returned)
                        ? counting(returned, result)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    @Override
    public void close() throws SQLException {
        new Sql(reader).execute("ROLLBACK");
        reader.close();
    }
}
