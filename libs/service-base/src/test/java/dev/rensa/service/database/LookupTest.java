package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.TestPostgres;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class LookupTest {

    private Database database;
    private Lookup<Integer> lookup;

    @BeforeEach
    void fill() {
        database = new Database(TestPostgres.shared().database(_ -> {}), "test", Map.of());
        database.update("CREATE TABLE lot (holder VARCHAR(8), units TEXT)");
        database.update("INSERT INTO lot VALUES ('a', '1'), ('b', '2'), ('a', '1'), ('damaged', 'x')");
        lookup = new Lookup<>(
                database, "SELECT units, holder FROM lot", "lot.holder", row -> Integer.valueOf(row.getString(1)));
    }

    @Test
    void shouldGiveEachKeyItsOwnRows() {
        assertThat(lookup.readAll(List.of("a", "b", "c")))
                .isEqualTo(Map.of("a", List.of(1, 1), "b", List.of(2), "c", List.of()));
    }

    @Test
    void shouldFailOnlyTheCallerOfADamagedRow() {
        assertThat(lookup.readAll(List.of("b", "damaged"))).isEmpty();

        assertThat(lookup.rows("b")).containsExactly(2);
        assertThatThrownBy(() -> lookup.rows("damaged")).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void shouldSeeTheWritesOfItsOwnTransaction() {
        List<Integer> seen = database.inTransaction(() -> {
            database.update("INSERT INTO lot VALUES ('c', '3')");
            return lookup.rows("c");
        });

        assertThat(seen).containsExactly(3);
    }
}
