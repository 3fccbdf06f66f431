package dev.rensa.wallet.store.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.received.HoldIncome.Origin;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.WalletDatabase;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventLogTest {

    private static final BlockHash NETWORK = BlockHash.fromHex("aa".repeat(32));

    /** That release reads the same fields, and skips an entry of another network. */
    @ParameterizedTest
    @EnumSource
    void shouldHideCoinsFromAHoldFromTheLastRelease(Origin origin, @TempDir Path directory) throws SQLException {
        ReceivedStep step = new ReceivedStep(ReceivedState.FINAL, 2, 0, 7, 0, BlockHash.ZERO, 4_000);
        LogEntry entry =
                new LogEntry.Received(NETWORK, Hash.fromHex("11".repeat(32)), step, 5_000, false, false, origin);
        WalletDatabase database = TestDatabase.sqlite(directory).open();

        database.write(sql -> EventLog.append(sql, List.of(entry)));

        Map<Long, LogEntry> read = database.inSnapshot(sql -> EventLog.between(sql, 0, 1));
        assertThat(read.values()).containsExactly(entry);
        byte[] stored = database.first("SELECT entries FROM event_log", row -> row.getBytes(1))
                .orElseThrow();
        assertThat(HexFormat.of().formatHex(Compression.expand(stored, Compression.NO_DICTIONARY)))
                .doesNotContain(NETWORK.toHex());
    }
}
