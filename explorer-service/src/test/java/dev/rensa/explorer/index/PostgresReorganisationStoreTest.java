package dev.rensa.explorer.index;

import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresReorganisationStoreTest extends ReorganisationStoreTest {

    @Override
    TestDatabase database(String name) {
        return TestDatabase.postgresql();
    }
}
