package dev.rensa.explorer.index;

import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresAccountHistoryTest extends AccountHistoryTest {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }
}
