package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("postgres")
class PostgresErasureTest extends ErasureTest {
    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
