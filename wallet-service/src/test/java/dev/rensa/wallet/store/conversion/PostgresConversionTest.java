package dev.rensa.wallet.store.conversion;

import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresConversionTest extends ConversionTest {

    @Override
    DataSource oldDatabase() throws IOException {
        return OldWallet.postgresql(directory);
    }

    @Override
    TestDatabase emptyDatabase(Path folder) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldConvertOnceForTwoReplicas() {
        Executor threads = Thread.ofPlatform().daemon()::start;

        CompletableFuture.allOf(
                        CompletableFuture.runAsync(() -> start(source), threads),
                        CompletableFuture.runAsync(() -> start(source), threads))
                .join();

        assertConverted();
    }
}
