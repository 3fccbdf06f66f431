package dev.rensa.wallet.store;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL, where every request may come from another replica. */
@Tag("postgres")
class PostgresPolicyStoreTest extends JdbcPolicyStoreTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
