package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.DataDirectory;
import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageTest {

    @TempDir
    Path directory;

    @Test
    void shouldSayThatTheDiskIsFullUntilThereIsRoom() {
        AtomicLong free = new AtomicLong(100 << 20);
        Storage storage = new Storage(TestDatabase.sqlite(directory).open(), free::get);
        assertThat(storage.trouble()).isEmpty();

        free.set(3 << 20);
        assertThat(storage.trouble())
                .hasValueSatisfying(
                        reason -> assertThat(reason).contains("disk", "rensa.wallet.data-dir", "3 MiB are free"));

        free.set(Storage.LEAST_FREE_BYTES);
        assertThat(storage.trouble()).isEmpty();
    }

    @Test
    void shouldKnowTheFreeSpaceOfTheDataDirectory() {
        long free = new DataDirectory(directory, "wallet").freeBytes();

        assertThat(free).isPositive().isLessThan(Long.MAX_VALUE);
    }
}
