package dev.rensa.wallet.store.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.JdbcLeaseStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.ReplicaId;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new database has no statistics for up to a minute, and its writer adopts accounts several times in each lease. */
@Tag("postgres")
class PostgresLeasePlanTest {
    @Test
    void shouldReadOneClaimForEachOpenTransferWithoutStatistics() {
        WalletDatabase database = TestDatabase.postgresql().open();
        database.write(sql -> {
            sql.execute(
                    "ALTER TABLE lane SET (autovacuum_enabled = off); ALTER TABLE sent SET (autovacuum_enabled = off)");
            SearchRows.write(sql);
            sql.update("UPDATE sent SET state = 'requested', sender = counterparty WHERE nonce <= 100");
        });
        JdbcLeaseStore leases = new JdbcLeaseStore(database);
        ReplicaId replica = ReplicaId.fresh();
        leases.join(replica, Duration.ofMinutes(10));
        leases.claim(
                SearchTest.NETWORK,
                replica,
                IntStream.range(0, 2_000).mapToObj(SearchRows::key).toList());

        long claimsRead = database.inTransaction(() -> {
            String counter = "SELECT pg_stat_get_xact_tuples_returned('lane_pkey'::regclass)";
            long before = database.number(counter);
            leases.adopt(SearchTest.NETWORK, replica);
            return database.number(counter) - before;
        });

        assertThat(claimsRead).isBetween(1L, 200L);
    }
}
