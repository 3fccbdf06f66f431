package dev.rensa.explorer.index;

import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL, for fewer rounds: each comparison needs a database of its own. */
@Tag("postgres")
class PostgresReorganisationStormTest extends ReorganisationStormTest {

    @Override
    int rounds() {
        return 45;
    }

    @Override
    TestDatabase database(String name) {
        return TestDatabase.postgresql();
    }
}
