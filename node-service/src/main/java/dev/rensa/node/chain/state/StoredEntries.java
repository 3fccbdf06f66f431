package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketCollector;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state entries of a storage. The key and the value of a row together are the canonical bytes of an entry. */
public final class StoredEntries {
    /** Neighbouring buckets that one scan passes at most, so that nothing waits long for a scan to end. */
    private static final int MAX_RUN = 256;

    private StoredEntries() {}

    public static StateEntry get(StorageReader reader, StateKey key) {
        byte[] keyBytes = key.toBytes();
        byte[] value = reader.get(Column.ACCOUNTS, keyBytes);
        return value == null ? key.absent() : decode(keyBytes, value);
    }

    /** Adds entries to a batch, and returns their buckets. Empty entries are deleted. */
    public static BitSet stage(List<? extends StateEntry> entries, StorageBatch batch) {
        BitSet buckets = new BitSet(BucketRoots.BUCKETS);
        for (StateEntry entry : entries) {
            byte[] key = entry.stateKey().toBytes();
            buckets.set(bucketOf(key));
            if (entry.isEmpty()) {
                batch.delete(Column.ACCOUNTS, key);
            } else {
                batch.put(Column.ACCOUNTS, key, value(entry, key));
            }
        }
        return buckets;
    }

    /** The part of an entry that is stored under its key. */
    static byte[] value(StateEntry entry, byte[] key) {
        if (entry instanceof HashedEntry hashed) {
            // Its canonical bytes would hash the key again.
            return hashed.valueBytes();
        }
        return Arrays.copyOfRange(entry.toBytes(), key.length, entry.size());
    }

    /** The entry of a row. */
    public static StateEntry decode(byte[] key, byte[] value) {
        return decode(leaf(key, value));
    }

    public static StateBucket bucket(StorageReader reader, int bucket) {
        return range(reader, Records.bucket(bucket), endOf(bucket + 1));
    }

    /**
     * The entries of a bucket, empty if there are more than {@link StateBucket#PART_ENTRIES}: then no more are read.
     */
    static Optional<StateBucket> wholeBucket(StorageReader reader, int bucket) {
        List<byte[]> leaves = new ArrayList<>();
        reader.scanWhile(Column.ACCOUNTS, Records.bucket(bucket), endOf(bucket + 1), (key, value) -> {
            leaves.add(leaf(key, value));
            return leaves.size() <= StateBucket.PART_ENTRIES;
        });
        return leaves.size() > StateBucket.PART_ENTRIES
                ? Optional.empty()
                : Optional.of(new StateBucket(
                        leaves.stream().map(StoredEntries::decode).toList()));
    }

    /** Entries that lie in one bucket, from one key to before another. */
    static StateBucket range(StorageReader reader, byte[] from, byte @Nullable [] until) {
        List<StateEntry> entries = new ArrayList<>();
        reader.scan(Column.ACCOUNTS, from, until, (key, value) -> entries.add(decode(key, value)));
        return new StateBucket(entries);
    }

    /** Visits each entry of a bucket by its key and its leaf. */
    static void scanLeaves(StorageReader reader, int bucket, StorageReader.Visitor visitor) {
        reader.scan(
                Column.ACCOUNTS,
                Records.bucket(bucket),
                endOf(bucket + 1),
                (key, value) -> visitor.visit(key, leaf(key, value)));
    }

    private static StateEntry decode(byte[] leaf) {
        return Records.decode(leaf, StateEntry::read);
    }

    /** The roots of some buckets; at most {@link StateBucket#PART_ENTRIES} entries are in memory at a time. */
    public static Map<Integer, Hash> roots(StorageReader reader, BitSet buckets) {
        Map<Integer, Hash> roots = new HashMap<>();
        for (int first = buckets.nextSetBit(0); first >= 0; ) {
            int end = Math.min(buckets.nextClearBit(first), first + MAX_RUN);
            for (int bucket = first; bucket < end; bucket++) {
                roots.put(bucket, BucketRoots.EMPTY_BUCKET);
            }
            BucketCollector collector = new BucketCollector(roots::put);
            reader.scan(
                    Column.ACCOUNTS,
                    Records.bucket(first),
                    endOf(end),
                    (key, value) -> collector.add(leaf(key, value)));
            collector.finish();
            first = buckets.nextSetBit(end);
        }
        return roots;
    }

    /** The bucket that a key of the column lies in, or that it begins. */
    static int bucketOf(byte[] key) {
        return ((key[0] & 0xff) << 8) | (key[1] & 0xff);
    }

    /** The first key after the buckets below this one. */
    public static byte @Nullable [] endOf(int bucket) {
        return bucket == BucketRoots.BUCKETS ? null : Records.bucket(bucket);
    }

    private static byte[] leaf(byte[] key, byte[] value) {
        byte[] leaf = new byte[key.length + value.length];
        System.arraycopy(key, 0, leaf, 0, key.length);
        System.arraycopy(value, 0, leaf, key.length, value.length);
        return leaf;
    }
}
