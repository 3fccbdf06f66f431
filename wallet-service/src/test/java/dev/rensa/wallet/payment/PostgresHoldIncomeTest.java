package dev.rensa.wallet.payment;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL. */
@Tag("postgres")
@Tag("long")
class PostgresHoldIncomeTest extends HoldIncomeTest {

    @Override
    TestDatabase database(Path at) {
        return TestDatabase.postgresql();
    }
}
