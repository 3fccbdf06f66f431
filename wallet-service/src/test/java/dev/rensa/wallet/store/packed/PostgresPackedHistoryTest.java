package dev.rensa.wallet.store.packed;

import dev.rensa.fixture.TestPostgres;
import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("postgres")
@Tag("long")
class PostgresPackedHistoryTest extends PackedHistoryTest {

    @Override
    TestDatabase database(Path folder) {
        return TestDatabase.postgresql();
    }

    @Override
    TestDatabase withoutTables(Path folder) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(TestPostgres.shared().freshUrl());
        source.setUser("postgres");
        return TestDatabase.of(source);
    }
}
