package dev.rensa.wallet.shop.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

class SharedQueriesTest {

    @ParameterizedTest
    @ValueSource(ints = {4, 20, 100})
    void shouldGiveEachConcurrentRequestItsOwnRowsOnSqlite(int atOnce, @TempDir Path directory) {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("test.db"));
        Database database = new Database(source, "test", Map.of());
        List<String> keys = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
        database.update("CREATE TABLE card (id TEXT)");
        database.write(sql -> sql.batch("INSERT INTO card VALUES (?)", keys, Sql::values));
        Lookup<String> cards = new Lookup<>(database, "SELECT id FROM card", "id", row -> row.getString(1));

        assertThat(keys.stream().gather(Gatherers.mapConcurrent(atOnce, cards::rows)))
                .containsExactlyElementsOf(keys.stream().map(List::of).toList());
    }

    @Test
    @Tag("postgres")
    void shouldGiveEachTillItsOwnSum() {
        Database database = TestDatabase.postgresql().open();
        database.update(
                "INSERT INTO till_day (shop, till, asset, day, kind, units)"
                        + " VALUES (?, ?, ?, ?, ?, 5), (?, ?, ?, ?, ?, 7)",
                key("a"),
                key("c"));

        assertThat(new UsedLimits(database).readAll(List.of(key("c"), key("b"), key("a"))))
                .isEqualTo(Map.of(key("a"), 5L, key("b"), 0L, key("c"), 7L));
    }

    private static List<Object> key(String till) {
        return List.of("shop", till, "asset", 1, "charge");
    }
}
