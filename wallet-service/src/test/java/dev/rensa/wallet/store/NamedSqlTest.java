package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.StoreException;
import java.nio.file.Path;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedSqlTest {

    @Test
    void shouldRollBackAndKeepBoundValuesOutOfTheError(@TempDir Path directory) {
        Database database = TestDatabase.sqlite(directory).open();

        Throwable failure =
                catchThrowable(() -> database.together("two wallets", () -> insert(database) + insert(database)));

        assertThat(failure).isInstanceOf(StoreException.class);
        assertThat(Throwables.getStackTrace(failure)).contains("UNIQUE").doesNotContain("top secret");
        assertThat(new JdbcWalletStore(database).list(0, 1)).isEmpty();
    }

    private static int insert(Database database) {
        return database.change(
                "a wallet",
                sql -> sql.createUpdate("INSERT INTO wallet (id, label, created_at) VALUES ('same', :label, 0)")
                        .bind("label", "top secret")
                        .execute());
    }
}
