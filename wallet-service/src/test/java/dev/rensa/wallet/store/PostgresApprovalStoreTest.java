package dev.rensa.wallet.store;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresApprovalStoreTest extends JdbcApprovalStoreTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
