package dev.rensa.explorer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.explorer.fixture.ExplorerPostgres;
import dev.rensa.explorer.index.IndexStoreException;
import dev.rensa.service.database.DatabaseTransaction;
import dev.rensa.service.database.Query;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class DatabaseTest {

    private static final String END_ME = "SELECT pg_terminate_backend(pg_backend_pid())";

    private final Database database = new Database(ExplorerPostgres.database());

    @Test
    void shouldTellWhatEndedTheConnectionAndGoOnWithAnother() {
        DatabaseTransaction.Work<List<Boolean>> end =
                connection -> Query.run(connection, END_ME, _ -> {}, row -> row.getBoolean(1));

        assertThatThrownBy(() -> database.write(end))
                .isInstanceOf(IndexStoreException.class)
                .hasMessageContaining("terminating connection");
        assertThatThrownBy(() -> database.read(end))
                .isInstanceOf(IndexStoreException.class)
                .hasMessageContaining("terminating connection");

        assertThat(database.queryOne("SELECT 7", _ -> {}, row -> row.getInt(1))).contains(7);
    }
}
