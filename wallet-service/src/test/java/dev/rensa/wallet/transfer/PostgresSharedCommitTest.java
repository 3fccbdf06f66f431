package dev.rensa.wallet.transfer;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.writer.SharedCommitTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresSharedCommitTest extends SharedCommitTest {

    @Override
    public TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
