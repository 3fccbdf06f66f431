package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresStoresTest extends JdbcStoresTest {

    @Test
    void shouldLimitThePausesOfEachTransactionWithoutASettingOfTheSession() {
        WalletDatabase database = TestDatabase.postgresql().open();

        List<String> limit = database.inTransaction(
                () -> database.query("SHOW idle_in_transaction_session_timeout", row -> row.getString(1)));

        assertThat(limit).containsExactly("10s");
    }

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }
}
