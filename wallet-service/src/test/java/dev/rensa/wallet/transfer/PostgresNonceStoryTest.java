package dev.rensa.wallet.transfer;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same stories on PostgreSQL. */
@Tag("postgres")
class PostgresNonceStoryTest extends NonceStoryTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
