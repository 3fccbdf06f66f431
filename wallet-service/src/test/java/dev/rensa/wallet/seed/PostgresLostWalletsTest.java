package dev.rensa.wallet.seed;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("postgres")
@Tag("long")
class PostgresLostWalletsTest extends LostWalletsTest {

    @Override
    TestDatabase into(Path home) {
        return TestDatabase.postgresql();
    }
}
