package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.fixture.TestDatabase;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

@Tag("postgres")
@Tag("long")
class PostgresSaleSizeTest extends SaleSizeTest {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }

    @Override
    int column() {
        return 3;
    }

    /** PostgreSQL counts whole pages, so the figure needs more sales. */
    @Override
    int sales() {
        return 256;
    }

    @Override
    long compactedBytes(Cafe cafe) throws SQLException {
        execute(cafe, "VACUUM FULL");
        return cafe.shop
                .wallet
                .database()
                .number("SELECT SUM(pg_total_relation_size(relid)) FROM pg_stat_user_tables"
                        + " WHERE schemaname = current_schema()");
    }
}
