package dev.rensa.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** A store of the present format is brought to formats that exist only here. */
class StoreMigrationTest {

    private static final int RECORDS = 1_000;
    private static final byte[] BODY = new byte[10_000];

    /** Doubles the first byte of each position. */
    private static final FormatStep DOUBLE = (copy, tables) -> change(copy, tables, 0, 2);

    /** Adds three to it. */
    private static final FormatStep ADD = (copy, tables) -> change(copy, tables, 3, 1);

    @TempDir
    private Path home;

    private Path directory;

    @BeforeEach
    void writeAStore() {
        directory = home.resolve("chain");
        try (RocksStorage storage = RocksStorage.open(directory)) {
            for (int i = 0; i < RECORDS; i++) {
                storage.commit(new StorageBatch().put(Column.POSITIONS, key(i), new byte[] {1}));
            }
            storage.commit(new StorageBatch().put(Column.BODIES, key(0), BODY));
            storage.sync();
        }
    }

    @Test
    void shouldConvertAStoreThroughEachFormat() {
        assertPositions(new StoreFormat(List.of(DOUBLE)), 2);
        assertPositions(new StoreFormat(List.of(DOUBLE, ADD)), 5);
        assertPositions(new StoreFormat(List.of(DOUBLE, ADD)), 5);
    }

    @Test
    void shouldConvertAStoreThroughSeveralFormatsAtOnce() {
        assertPositions(new StoreFormat(List.of(DOUBLE, ADD)), 5);

        assertThat(directory.resolve("format-version")).hasContent("4");
        assertThat(directory.resolve("ledger")).doesNotExist();
    }

    @Test
    void shouldLeaveTheStoreAsItIsWhenAStepFailsHalfway() {
        FormatStep failing = (copy, tables) -> {
            DOUBLE.apply(copy, tables);
            throw new RocksDBException("no space left on device");
        };

        assertThatThrownBy(() -> RocksStorage.open(directory, true, new StoreFormat(List.of(failing))))
                .isInstanceOf(StorageException.class);

        assertPositions(StoreFormat.CURRENT, 1);
        assertPositions(new StoreFormat(List.of(DOUBLE)), 2);
    }

    @Test
    void shouldBeginAgainAfterAKillBeforeTheCopyWasInUse() throws IOException {
        StoreFormat next = new StoreFormat(List.of(DOUBLE));
        Path original = home.resolve("original");
        copy(directory, original);
        RocksStorage.open(directory, true, next).close();
        copy(original.resolve("ledger"), directory.resolve("ledger"));
        Files.writeString(directory.resolve("format-version"), "2\n");

        assertPositions(next, 2);
    }

    @Test
    void shouldDeleteTheFormerStoreAfterAKillThatLeftIt() throws IOException {
        StoreFormat next = new StoreFormat(List.of(DOUBLE));
        Path original = home.resolve("original");
        copy(directory, original);
        RocksStorage.open(directory, true, next).close();
        copy(original.resolve("ledger"), directory.resolve("ledger"));

        assertPositions(next, 2);
        assertThat(directory.resolve("ledger")).doesNotExist();
    }

    @Test
    void shouldNotConvertAStoreThatAnotherNodeUses() {
        try (RocksStorage running = RocksStorage.open(directory)) {
            assertThatThrownBy(() -> RocksStorage.open(directory, true, new StoreFormat(List.of(DOUBLE))))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("another node is running on it");

            assertThat(running.get(Column.POSITIONS, key(0))).containsExactly(1);
        }
    }

    private void assertPositions(StoreFormat format, int value) {
        try (RocksStorage storage = RocksStorage.open(directory, true, format)) {
            for (int i = 0; i < RECORDS; i++) {
                assertThat(storage.get(Column.POSITIONS, key(i))).containsExactly(value);
            }
            assertThat(storage.get(Column.BODIES, key(0))).isEqualTo(BODY);
        }
    }

    private static void change(RocksDB copy, Map<String, ColumnFamilyHandle> tables, int plus, int times)
            throws RocksDBException {
        ColumnFamilyHandle positions = tables.get(Column.POSITIONS.label());
        assertThat(positions).isNotNull();
        try (RocksIterator records = copy.newIterator(positions)) {
            for (records.seekToFirst(); records.isValid(); records.next()) {
                byte[] value = records.value();
                value[0] = (byte) (value[0] * times + plus);
                copy.put(positions, records.key(), value);
            }
            records.status();
        }
    }

    private static byte[] key(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
