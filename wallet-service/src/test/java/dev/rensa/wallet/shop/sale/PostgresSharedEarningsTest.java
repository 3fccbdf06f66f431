package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
@Tag("long")
class PostgresSharedEarningsTest extends SharedEarningsTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
