package dev.rensa.wallet.transfer.recovery;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("postgres")
@Tag("long")
class PostgresRestoreReviewTest extends RestoreReviewTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
