package dev.rensa.wallet.payment;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same with a restore into PostgreSQL. */
@Tag("postgres")
@Tag("long")
class PostgresLimitAfterRestoreTest extends LimitAfterRestoreTest {
    PostgresLimitAfterRestoreTest(boolean usesPoints) {
        super(usesPoints);
    }

    @Override
    TestDatabase empty(Path home) {
        return TestDatabase.postgresql();
    }
}
