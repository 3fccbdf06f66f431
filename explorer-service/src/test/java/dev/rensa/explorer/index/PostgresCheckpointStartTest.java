package dev.rensa.explorer.index;

import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresCheckpointStartTest extends CheckpointStartTest {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }
}
