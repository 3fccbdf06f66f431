package dev.rensa.wallet.payment;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL, before and after the restore. */
@Tag("postgres")
class PostgresSeededRestoreTest extends SeededRestoreTest {

    @Override
    TestDatabase empty(Path home) {
        return TestDatabase.postgresql();
    }
}
