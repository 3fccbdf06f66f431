package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
@Tag("long")
class PostgresUndoStoryTest extends UndoStoryTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }

    /** No test here, because the fixture takes snapshots only of SQLite. */
    @Override
    void shouldFinishARepeatedRefundThatARestoreHasInterrupted(boolean hasWaited) {}

    /** No test here, for the same reason. */
    @Override
    void shouldFindDebtsAndLastDaysAgainAfterTheDatabaseWentBack() {}
}
