package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.record.TransferRows;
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
    void shouldCheckForeignKeysByThePrimaryKeyAlthoughTheTableWasEmptyAtItsLastAnalysis() {
        database.write(sql -> sql.execute("TRUNCATE sent CASCADE"));
        database.write(sql -> sql.execute("ANALYZE sent"));
        List<Transition> steps = steps(number -> transfer(number, 0, TransferState.SIGNED, null));
        database.update("INSERT INTO payout (id, network, wallet_id, idempotency_key, request_hash, created_at,"
                + " line_count, total) VALUES ('p', 'n', 'till', 'k', 'h', 1, 10, 10)");
        String count = "SELECT pg_stat_get_xact_numscans('sent_pkey'::regclass)";

        long scans = database.inTransaction(() -> {
            store.record(REPLICA, steps.subList(0, 10));
            long before = database.number(count);
            for (int line = 0; line < 10; line++) {
                database.update(
                        "INSERT INTO payout_transfer VALUES ('p', ?, ?, 1)",
                        line,
                        TransferRows.key(steps.get(line).after().id()));
            }
            return database.number(count) - before;
        });

        assertThat(scans).as("one for each new line").isGreaterThanOrEqualTo(10);
    }
}
