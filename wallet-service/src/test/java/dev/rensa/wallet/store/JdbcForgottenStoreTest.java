package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdbcForgottenStoreTest {

    @Test
    void shouldFindManyIdsByThePrimaryKey(@TempDir Path directory) {
        String query = "EXPLAIN QUERY PLAN SELECT raw" + JdbcForgottenStore.AMONG + "(" + "'a', ".repeat(100) + "'b')";

        List<String> plan =
                TestDatabase.sqlite(directory).open().query(query, row -> row.getString("detail"), "network");

        assertThat(plan).singleElement().asString().endsWith("(id=?)");
    }
}
