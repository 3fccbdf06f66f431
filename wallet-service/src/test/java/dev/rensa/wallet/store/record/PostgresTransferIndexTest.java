package dev.rensa.wallet.store.record;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresTransferIndexTest extends TransferIndexTest {

    @Override
    TestDatabase database(Path folder) {
        return TestDatabase.postgresql();
    }
}
