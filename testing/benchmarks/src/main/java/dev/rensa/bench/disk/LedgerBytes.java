package dev.rensa.bench.disk;

import dev.rensa.node.store.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Measures a node's ledger as it will be after RocksDB has flushed and compacted it. */
final class LedgerBytes {

    private LedgerBytes() {}

    /** The bytes of each table, from a compacted copy. The node must be idle. */
    static Map<String, Long> of(Path nodeDirectory) {
        Path copy = nodeDirectory.resolveSibling("ledger-copy");
        try (Stream<Path> folders = Files.list(nodeDirectory.resolve("chain"))) {
            Path ledger = folders.filter(folder -> Files.exists(folder.resolve("CURRENT")))
                    .findFirst()
                    .orElseThrow();
            Files.createDirectories(copy);
            try (Stream<Path> files = Files.list(ledger)) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
            Map<String, Long> bytes = compacted(copy.toString());
            Folders.delete(copy);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RocksDBException e) {
            throw new IllegalStateException("could not compact a copy of the ledger", e);
        }
    }

    private static Map<String, Long> compacted(String path) throws RocksDBException {
        RocksDB.loadLibrary();
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        List<ColumnFamilyHandle> tables = new ArrayList<>();
        Map<String, Long> bytes = new TreeMap<>();
        try (ConfigOptions reading = new ConfigOptions();
                DBOptions options = new DBOptions();
                // Otherwise a table may only be moved, with the markers of its deletions.
                CompactRangeOptions rewriting = new CompactRangeOptions()
                        .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
            OptionsUtil.loadLatestOptions(reading, path, options, descriptors);
            try (RocksDB ledger = RocksDB.open(options, path, descriptors, tables)) {
                for (ColumnFamilyHandle table : tables) {
                    ledger.compactRange(table, null, null, rewriting);
                    bytes.put(
                            new String(table.getName(), StandardCharsets.UTF_8),
                            ledger.getLongProperty(table, "rocksdb.live-sst-files-size")
                                    + ledger.getLongProperty(table, "rocksdb.live-blob-file-size"));
                }
            }
        }
        return bytes;
    }
}
