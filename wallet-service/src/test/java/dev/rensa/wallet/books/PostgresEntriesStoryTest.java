package dev.rensa.wallet.books;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresEntriesStoryTest extends EntriesStoryTest {

    @Override
    TestDatabase database(Path folder) {
        return TestDatabase.postgresql();
    }
}
