package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.WalletQuery;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlTest {

    @Test
    void shouldRollBackAndKeepBoundValuesOutOfTheError(@TempDir Path directory) {
        WalletDatabase database = TestDatabase.sqlite(directory).open();

        Throwable failure = catchThrowable(() -> database.inTransaction(() -> insert(database) + insert(database)));

        assertThat(failure).isInstanceOf(DatabaseException.class);
        assertThat(Throwables.getStackTrace(failure)).contains("UNIQUE").doesNotContain("top secret");
        assertThat(new JdbcWalletStore(database).list(new WalletQuery(List.of(), null, null, null, null, 0, 1)))
                .isEmpty();
    }

    @Test
    void shouldRefuseWhatSqliteWouldStoreAsNullOrAsText(@TempDir Path directory) {
        WalletDatabase database = TestDatabase.sqlite(directory).open();

        assertThatThrownBy(() -> database.number("SELECT ? + ?", 1))
                .hasMessageContaining("has 2 parameters, but got 1");
        assertThatThrownBy(() -> database.number("SELECT ?", directory)).hasMessageContaining("not a parameter");
        assertThat(database.number("SELECT ? * ? - ?", List.of(3, 4L), 5)).isEqualTo(7);
    }

    private static int insert(WalletDatabase database) {
        return database.update("INSERT INTO wallet (id, label, created_at) VALUES ('same', ?, 0)", "top secret");
    }
}
