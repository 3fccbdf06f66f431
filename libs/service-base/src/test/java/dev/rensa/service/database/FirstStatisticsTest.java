package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.TestPostgres;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class FirstStatisticsTest {

    @Test
    void shouldAnalyseANewTableWhenItHasEnoughRows() {
        Database database = new Database(TestPostgres.shared().database(_ -> {}), "test", Map.of());
        database.update("CREATE TABLE payment (id INTEGER) WITH (autovacuum_enabled = false)");
        database.update("INSERT INTO payment SELECT generate_series(1, ?)", FirstStatistics.ROWS);
        String analysed = "SELECT COUNT(*) FROM pg_stats WHERE tablename = 'payment'";
        FirstStatistics statistics = new FirstStatistics(database, "payment");

        statistics.added(FirstStatistics.ROWS - 1);
        assertThat(database.number(analysed)).isZero();

        statistics.added(1);
        assertThat(database.number(analysed)).isOne();
    }
}
