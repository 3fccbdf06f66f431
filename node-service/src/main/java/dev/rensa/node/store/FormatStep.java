package dev.rensa.node.store;

import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Changes a store from one format to the next. It works on a copy that no node uses yet, so it need not be crash-safe:
 * an interrupted step is repeated from the beginning, on a new copy.
 */
@FunctionalInterface
interface FormatStep {

    /**
     * Changes the copy.
     *
     * @param tables the store's column families by {@link dev.rensa.node.chain.storage.Column#label}; a table that is new in
     *     the next format is created by {@link RocksDB#createColumnFamily}
     * @throws RocksDBException if the copy cannot be read or written; the store keeps its format then
     */
    void apply(RocksDB copy, Map<String, ColumnFamilyHandle> tables) throws RocksDBException;
}
