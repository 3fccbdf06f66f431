package dev.rensa.wallet.books;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
@Tag("long")
class PostgresBooksStoryTest extends BooksStoryTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
