package dev.rensa.wallet.shop.sale;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.JdbcCalls;
import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A SQLite database that counts what a wallet asks of it. */
final class CountingDatabase implements AutoCloseable {

    final JdbcCalls calls = new JdbcCalls();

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
        return calls.countedOn(source);
    }

    long loggedBytes() throws IOException {
        return Files.size(log);
    }

    @Override
    public void close() throws SQLException {
        new Sql(reader).execute("ROLLBACK");
        reader.close();
    }
}
