package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.DataDirectory;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.WalletDatabase;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteDataSource;

class StorageTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"1024, 0, 71", "1024, 32, 40", "4096, 0, 258", "4096, 100, 158", "4096, 200, 133"})
    void shouldSayThatTheDiskIsFullUntilTheLogAndItsCopyFit(int pageBytes, long logMib, long neededMib)
            throws IOException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite::memory:");
        source.setPageSize(pageBytes);
        AtomicLong free = new AtomicLong((neededMib - 1) << 20);
        Storage storage = Storage.ofFile(new WalletDatabase(source), directory, 32_000, free::get);
        try (var log = new RandomAccessFile(directory.resolve("wallet.db-wal").toFile(), "rw")) {
            log.setLength(logMib << 20);
        }

        assertThat(storage.trouble().orElseThrow())
                .contains("rensa.wallet.data-dir", (neededMib - 1) + " MiB are free", neededMib + " MiB are needed");

        free.set(neededMib << 20);
        assertThat(storage.trouble()).isEmpty();
    }

    @Test
    void shouldEmptyALogThatFillsTheDiskWhenItsReaderHasEnded() throws SQLException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("wallet.db") + "?journal_mode=WAL");
        WalletDatabase database = new WalletDatabase(source);
        File log = directory.resolve("wallet.db-wal").toFile();
        Storage storage = Storage.ofFile(database, directory, 10, () -> (9 << 20) - log.length());
        database.update("CREATE TABLE payment (content BLOB)");
        try (Connection backup = source.getConnection()) {
            backup.setAutoCommit(false);
            assertThat(new Sql(backup).number("SELECT COUNT(*) FROM payment")).isZero();
            database.update("INSERT INTO payment VALUES (zeroblob(2000000))");
            assertThat(storage.trouble()).isPresent();

            backup.setAutoCommit(true);

            assertThat(storage.trouble()).isEmpty();
            assertThat(log).isEmpty();
            assertThat(database.number("SELECT COUNT(*) FROM payment")).isOne();
        }
    }

    @Test
    void shouldKnowTheFreeSpaceOfTheDataDirectory() {
        long free = new DataDirectory(directory, "wallet").freeBytes();

        assertThat(free).isPositive().isLessThan(Long.MAX_VALUE);
    }
}
