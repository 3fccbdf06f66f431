package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.chain.storage.StorageSnapshot;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateProof;
import dev.rensa.service.limit.BoundedMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * All entries after a block whose height is a multiple of the checkpoint interval. Any thread may read the state until
 * newer states replace it.
 */
public final class CheckpointState {
    /** Large buckets whose parts are remembered: 64 bytes for each 16,384 accounts. */
    private static final int MAX_LARGE = 1_024;

    /**
     * Maximum number of entries in a proof of absence: 3.5 MiB of text for lots. Only a deliberately filled bucket has more.
     */
    public static final int MAX_SHOWN = StateBucket.PART_ENTRIES;

    private final BlockHash block;
    private final long height;
    private final BucketRoots roots;
    private final StorageSnapshot accounts;

    /** Caches the parts of large buckets, so that requesting them one by one costs one scan. Guarded by itself. */
    private final Map<Integer, BucketParts> large = BoundedMap.fifo(MAX_LARGE);

    /** Buckets that were found to be large, so that they are not read again. Guarded by {@link #large}. */
    private final BitSet foundLarge = new BitSet();

    /** The number of readers and holds, plus the node itself while it keeps the state. Guarded by this. */
    private int users = 1;

    /**
     * The result of a proof request.
     *
     * @param inBucket entries in its bucket
     * @param proof empty if there is no such entry and its bucket has more than {@link #MAX_SHOWN}
     */
    public record Proving(int inBucket, Optional<StateProof> proof) {}

    CheckpointState(BlockHash block, long height, BucketRoots roots, StorageSnapshot accounts) {
        this.block = block;
        this.height = height;
        this.roots = roots;
        this.accounts = accounts;
    }

    public BlockHash block() {
        return block;
    }

    public long height() {
        return height;
    }

    public BucketRoots roots() {
        return roots;
    }

    /**
     * Returns as many of the requested buckets as fit, in ascending order, and at least one. It stops before a bucket
     * that is sent in parts, so the list is empty if that is the first.
     *
     * @param first the first wanted bucket
     * @param end the first bucket not wanted any more
     * @param fillBytes none is added once those before it take this many
     * @return empty if the state is not kept any more
     */
    public Optional<List<StateBucket>> buckets(int first, int end, long fillBytes) {
        return reading(reader -> {
            List<StateBucket> buckets = new ArrayList<>();
            long bytes = 0;
            for (int bucket = first; bucket < end && bytes < fillBytes; bucket++) {
                Optional<StateBucket> next = wholeBucket(reader, bucket);
                if (next.isEmpty()) {
                    break;
                }
                bytes += next.get().size();
                buckets.add(next.get());
            }
            return buckets;
        });
    }

    /**
     * The canonical bytes of the next entries, one after another; none after the last entry.
     *
     * @param after the key of the last entry of the page before; no bytes begin the state
     * @param fillBytes none is added once those before it take this many
     * @return empty if the state is not kept any more
     */
    public Optional<byte[]> page(byte[] after, int fillBytes) {
        return reading(reader -> {
            ByteWriter page = new ByteWriter(StateEntry.MAX_BYTES);
            reader.scanWhile(
                    Column.ACCOUNTS,
                    Arrays.copyOf(after, after.length + 1),
                    null,
                    (key, value) -> page.writeBytes(key).writeBytes(value).length() < fillBytes);
            return page.toBytes();
        });
    }

    /** A part of a bucket; empty if the bucket has no such part, or the state is not kept any more. */
    public Optional<BucketPart> part(int bucket, int part) {
        return reading(reader -> {
                    BucketParts parts = parts(reader, bucket);
                    return part >= parts.count()
                            ? Optional.<BucketPart>empty()
                            : Optional.of(new BucketPart(
                                    StoredEntries.range(reader, parts.from(part), parts.until(part, bucket)),
                                    parts.roots()));
                })
                .flatMap(found -> found);
    }

    private Optional<StateBucket> wholeBucket(StorageReader reader, int bucket) {
        synchronized (large) {
            if (foundLarge.get(bucket)) {
                return Optional.empty();
            }
        }
        Optional<StateBucket> whole = StoredEntries.wholeBucket(reader, bucket);
        if (whole.isEmpty()) {
            synchronized (large) {
                foundLarge.set(bucket);
            }
        }
        return whole;
    }

    /** Runs one scan at a time. Concurrent callers for the same bucket wait for it. */
    private BucketParts parts(StorageReader reader, int bucket) {
        synchronized (large) {
            BucketParts known = large.get(bucket);
            if (known != null) {
                return known;
            }
            BucketParts parts = BucketParts.of(reader, bucket);
            if (parts.count() > 1) {
                large.put(bucket, parts);
            }
            return parts;
        }
    }

    /**
     * Proves an entry or its absence. A large bucket is loaded one part at a time.
     *
     * @return empty if the state is not kept any more
     */
    public Optional<Proving> prove(StateKey key) {
        return reading(reader -> {
            int bucket = key.bucket();
            return wholeBucket(reader, bucket)
                    .map(accounts -> shown(key, accounts))
                    .orElseGet(() -> proveInParts(reader, key, bucket));
        });
    }

    private Proving proveInParts(StorageReader reader, StateKey key, int bucket) {
        BucketParts parts = parts(reader, bucket);
        return new Proving(parts.entries(), parts.prove(reader, key, roots.path(bucket)));
    }

    private Proving shown(StateKey key, StateBucket bucket) {
        List<Hash> path = roots.path(key.bucket());
        return new Proving(bucket.entries().size(), Optional.of(StateProof.of(key, bucket, path)));
    }

    private <T> Optional<T> reading(Function<StorageReader, T> reading) {
        if (!hold()) {
            return Optional.empty();
        }
        try {
            return Optional.of(reading.apply(accounts));
        } finally {
            release();
        }
    }

    /** Keeps the state readable until {@link #release}. Returns false if it is closed already. */
    public synchronized boolean hold() {
        if (users == 0) {
            return false;
        }
        users++;
        return true;
    }

    /** Ends one {@link #hold}, or the node's own use. The last user closes the state. */
    public synchronized void release() {
        if (--users == 0) {
            accounts.close();
        }
    }
}
