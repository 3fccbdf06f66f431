package dev.rensa.node.store;

import dev.rensa.node.chain.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Applies steps to a copy of a store. The copy shares the files of the original as hard links, so it needs space only
 * for what the steps write. The original stays as it is, and locked against other nodes until the copy is in use.
 */
final class StoreMigration {

    private StoreMigration() {}

    /** An action on an open store, with its tables by label. */
    @FunctionalInterface
    private interface Use {
        void run(RocksDB store, Map<String, ColumnFamilyHandle> tables) throws RocksDBException, IOException;
    }

    /** The final step of a migration. */
    @FunctionalInterface
    interface Completion {
        void run() throws IOException;
    }

    /**
     * Makes the store of the new format. What an interrupted run has left there is deleted first.
     *
     * @throws StorageException if the original is damaged or in use, or if a step fails
     */
    static void run(Path directory, Path source, Path target, List<FormatStep> steps, Completion completion)
            throws IOException {
        RocksDB.loadLibrary();
        open(directory, source, (original, originalTables) -> {
            SyncMark.open(directory, original.getLatestSequenceNumber()).close();
            Folders.delete(target);
            try (Checkpoint checkpoint = Checkpoint.create(original)) {
                checkpoint.createCheckpoint(target.toString());
            }
            open(directory, target, (copy, tables) -> {
                for (FormatStep step : steps) {
                    step.apply(copy, tables);
                }
                copy.syncWal();
            });
            completion.run();
        });
    }

    /** Opens a store with all tables that it has, whatever this version knows of them. */
    private static void open(Path directory, Path database, Use use) throws IOException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (RocksSettings settings = new RocksSettings();
                Options options = new Options()) {
            List<ColumnFamilyDescriptor> tables = RocksDB.listColumnFamilies(options, database.toString()).stream()
                    .map(name -> new ColumnFamilyDescriptor(name, settings.table(label(name))))
                    .toList();
            try (RocksDB store = RocksDB.open(settings.database(), database.toString(), tables, handles)) {
                Map<String, ColumnFamilyHandle> byLabel = new HashMap<>();
                for (int i = 0; i < handles.size(); i++) {
                    byLabel.put(label(tables.get(i).getName()), handles.get(i));
                }
                try {
                    use.run(store, byLabel);
                } finally {
                    handles.forEach(ColumnFamilyHandle::close);
                }
            }
        } catch (RocksDBException e) {
            throw RocksErrors.opening(directory, e);
        }
    }

    private static String label(byte[] name) {
        return new String(name, StandardCharsets.UTF_8);
    }
}
