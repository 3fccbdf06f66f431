package dev.rensa.wallet.transfer.ledgerrestore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresSecondLedgerTest extends SecondLedgerTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldNotAdoptWhileAnotherReplicaRuns() {
        try (WalletBench _ = replica(node())) {
            beginSecondLedger(3);

            assertThatThrownBy(() -> adoption().adopt(false, () -> {})).hasMessageContaining("other replicas");
        }
    }
}
