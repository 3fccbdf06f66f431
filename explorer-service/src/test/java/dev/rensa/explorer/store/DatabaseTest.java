package dev.rensa.explorer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.explorer.fixture.ExplorerPostgres;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class DatabaseTest {

    private static final String END_ME = "SELECT pg_terminate_backend(pg_backend_pid())";

    private final Database database = new ExplorerDatabase(ExplorerPostgres.database());

    @Test
    void shouldTellWhatEndedTheConnectionAndGoOnWithAnother() {
        Database.Call<List<Boolean>> end = sql -> sql.query(END_ME, row -> row.getBoolean(1));

        assertThatThrownBy(() -> database.writeAndGet(end))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("terminating connection");
        assertThatThrownBy(() -> database.snapshot(end))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("terminating connection");

        assertThat(database.first("SELECT 7", row -> row.getInt(1))).contains(7);
    }
}
