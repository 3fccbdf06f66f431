package dev.rensa.wallet.transfer;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.writer.SnapshotNodeTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL, where a process compares what it takes over with the chain. */
@Tag("postgres")
class PostgresSnapshotNodeTest extends SnapshotNodeTest {

    @Override
    public TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
