package dev.rensa.node.store;

import dev.rensa.node.chain.storage.Column;
import java.util.ArrayDeque;
import java.util.Deque;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/** The RocksDB options. The native objects live until this is closed. */
final class RocksSettings implements AutoCloseable {
    /** Decompressed blocks, indexes and filters of all tables together. */
    private static final long BLOCK_CACHE_BYTES = 48L << 20;

    /**
     * Four shards of 12 MiB. Files of earlier versions have one filter of up to 2 MiB each. A shard that is smaller than
     * such a filter cannot keep it, and every look-up then reads the whole filter again.
     */
    private static final int BLOCK_CACHE_SHARD_BITS = 2;

    /** Indexes and filters keep up to this share of the cache, however much data is read. */
    private static final double INDEX_SHARE = 0.75;

    /** The total size of the write buffers of all tables. */
    private static final long MEMTABLE_BYTES = 48L << 20;

    private static final long MEMTABLE_BYTES_PER_COLUMN = 16L << 20;

    /** The log size at which idle tables are also flushed, so that opening stays fast. */
    private static final long MAX_LOG_BYTES = 128L << 20;

    /** Values above this are kept beside the tables and not copied again when tables are merged. */
    private static final long MIN_BLOB_BYTES = 4_096;

    private static final int MAX_OPEN_FILES = 512;

    /** Ten bits per key: one look-up in a hundred of a key that is not there reads a block. */
    private static final double BLOOM_BITS_PER_KEY = 10;

    /** 320 KiB, about ten bits per account. Most accounts of a large ledger are not in the write buffer. */
    private static final double MEMTABLE_FILTER_SHARE = 0.02;

    private final Deque<AutoCloseable> natives = new ArrayDeque<>();
    private final Cache cache = keep(new LRUCache(BLOCK_CACHE_BYTES, BLOCK_CACHE_SHARD_BITS, false, INDEX_SHARE));
    private final BloomFilter bloom = keep(new BloomFilter(BLOOM_BITS_PER_KEY, false));

    DBOptions database() {
        return keep(new DBOptions())
                .setCreateMissingColumnFamilies(true)
                .setDbWriteBufferSize(MEMTABLE_BYTES)
                .setMaxTotalWalSize(MAX_LOG_BYTES)
                // Report corruption as an error immediately, instead of as a missing value.
                .setParanoidChecks(true)
                // A record that a power loss tore ends the log; SyncMark notices if that was not the tail.
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setMaxBackgroundJobs(2)
                // There is one writer: inserting without atomic operations is quicker.
                .setAllowConcurrentMemtableWrite(false)
                .setBytesPerSync(1 << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(4);
    }

    /** Reads the newest state. */
    ReadOptions reading() {
        return keep(new ReadOptions()).setVerifyChecksums(true);
    }

    /** Writes through the log to the operating system, so the data survives a process crash. */
    WriteOptions writing() {
        return keep(new WriteOptions());
    }

    ColumnFamilyOptions column(Column column) {
        ColumnFamilyOptions options = keep(new ColumnFamilyOptions())
                .setWriteBufferSize(MEMTABLE_BYTES_PER_COLUMN)
                .setCompressionType(compression(column))
                .setTableFormatConfig(tableFormat());
        if (column == Column.ACCOUNTS) {
            options.setMemtableWholeKeyFiltering(true).setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE);
        }
        if (column == Column.BODIES || column == Column.UNDO) {
            options.setEnableBlobFiles(true)
                    .setMinBlobSize(MIN_BLOB_BYTES)
                    .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
                    .setEnableBlobGarbageCollection(true);
        }
        return options;
    }

    /**
     * Indexes and filters are split into blocks of 4 KiB. They grow with the chain and one day exceed the cache. A miss
     * then reads one block, and not megabytes. Each file names its own layout, so earlier versions read these files too.
     */
    private BlockBasedTableConfig tableFormat() {
        return new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setFilterPolicy(bloom)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setFormatVersion(5);
    }

    /** Hashes and keys do not compress. Values with integers and text do. */
    private static CompressionType compression(Column column) {
        return switch (column) {
            case HEADERS, BODIES, UNDO, ACCOUNTS, META, REJECTIONS -> CompressionType.LZ4_COMPRESSION;
            case CHILDREN, BEST_HEADERS, TIPS, CANONICAL, POSITIONS, BUCKETS, STATE_ROOTS ->
                CompressionType.NO_COMPRESSION;
        };
    }

    private <T extends AutoCloseable> T keep(T object) {
        natives.push(object);
        return object;
    }

    @Override
    public void close() {
        for (AutoCloseable object : natives) {
            try {
                object.close();
            } catch (Exception e) {
                throw new IllegalStateException("could not release native memory", e);
            }
        }
        natives.clear();
    }
}
