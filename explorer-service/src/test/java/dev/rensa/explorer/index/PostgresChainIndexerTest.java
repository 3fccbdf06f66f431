package dev.rensa.explorer.index;

import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresChainIndexerTest extends ChainIndexerTest {

    @Override
    TestDatabase database(String name) {
        return TestDatabase.postgresql();
    }
}
