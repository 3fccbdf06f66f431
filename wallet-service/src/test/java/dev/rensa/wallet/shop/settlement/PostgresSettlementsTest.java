package dev.rensa.wallet.shop.settlement;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresSettlementsTest extends SettlementsTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
