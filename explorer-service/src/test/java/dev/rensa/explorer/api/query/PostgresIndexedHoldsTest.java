package dev.rensa.explorer.api.query;

import dev.rensa.explorer.index.TestDatabase;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresIndexedHoldsTest extends IndexedHoldsTest {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }
}
