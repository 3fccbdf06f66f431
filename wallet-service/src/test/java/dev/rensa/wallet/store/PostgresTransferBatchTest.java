package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresTransferBatchTest extends TransferBatchTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldCheckForeignKeysByThePrimaryKeyAlthoughTheTableWasSmallAtItsLastAnalysis() {
        database.write(sql -> sql.execute("TRUNCATE sent CASCADE"));
        database.write(sql -> sql.execute("ANALYZE wallet"));
        List<Transition> steps = steps(number -> transfer(number, 0, TransferState.SIGNED, null));
        String count = "SELECT pg_stat_get_xact_numscans('wallet_pkey'::regclass)";

        long scans = database.inTransaction(() -> {
            long before = database.number(count);
            store.record(REPLICA, steps.subList(0, 10));
            return database.number(count) - before;
        });

        assertThat(scans).as("one for each new transfer").isGreaterThanOrEqualTo(10);
    }
}
