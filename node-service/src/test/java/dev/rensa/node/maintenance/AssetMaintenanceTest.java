package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.quorum.finality.QuorumAudit;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.genesis.Genesis;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup, restore and the check of a store, on a ledger with assets and open holds. */
class AssetMaintenanceTest {

    private static final InstantSource LATER = InstantSource.fixed(Instant.parse("2026-03-01T00:00:00Z"));

    @TempDir
    private Path directory;

    private final InMemoryStorage original = new InMemoryStorage();
    private final CafeChain cafe = new CafeChain(original).story().withHolds().placeHolds();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final ProgressBar progress =
            new ProgressBar(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> 0);

    @Test
    void shouldRestoreAStoreThatPassesItsCheck() {
        Path backup = directory.resolve("backup");
        ChainBackup.run(BackupSource.of(cafe.chain(), cafe.consensus()), backup, Optional.empty(), progress);
        ChainRestore restore = new ChainRestore(backup, Optional.empty(), Optional.empty(), 100, LATER, progress);
        restore.verify(directory.resolve("scratch"));
        restore.restore(directory.resolve("chain"));

        try (RocksStorage restored = RocksStorage.open(directory.resolve("chain"))) {
            Genesis genesis = CafeChain.GENESIS;
            new StoreCheck(genesis, true, progress, QuorumAudit.CHECKED).run(restored, directory.resolve("scratch"));

            assertThat(CafeChain.indexes(restored)).isEqualTo(CafeChain.indexes(original));
        }
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("backup is valid", "9 transactions, 3 accounts, 2 assets with 3 lots; signatures checked");
    }
}
