package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.state.BucketTable;
import dev.rensa.node.chain.state.IndexRebuild;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.chain.storage.WriteGuard;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Imports a snapshot of the state after a block, instead of replaying the chain up to that block. The state is split by
 * key into buckets, each with a Merkle root. Buckets arrive in any order. Each batch is stored atomically with the
 * import's progress, so a crash loses nothing. A final batch makes the block the head. During an import the stored
 * accounts match no block, and the head does not move.
 *
 * <p>The caller must verify the data first. Writer thread only, except for {@link #isUnderWay}.
 */
public final class StateImport {
    private static final byte[] TARGET_KEY = "import".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ROOTS_KEY = "import-roots".getBytes(StandardCharsets.US_ASCII);

    /** Rows of the canonical chain that one step of {@link #prepare} writes. */
    private static final int HEIGHTS_PER_STEP = 5_000;

    /** Greater than the key of any entry. */
    private static final byte[] AFTER_ALL_KEYS = new byte[StateEntry.MAX_KEY_BYTES + 1];

    static {
        Arrays.fill(AFTER_ALL_KEYS, (byte) 0xff);
    }

    private final ChainStorage storage;
    private final HeaderTree headers;
    private final BestBranch bestBranch;
    private final WriteGuard guard;
    private final BitSet done = new BitSet(BucketRoots.BUCKETS);
    private BucketRoots roots = BucketRoots.EMPTY;
    private volatile @Nullable BlockHash target;
    private long preparedHeight;

    /** The value of {@link BestBranch#switches} when {@link #prepare} last ran. */
    private long preparedSwitchCount;

    /** The number of entries of block 0 restored so far. */
    private int restoredEntries;

    /** Null until {@link #prepare} has begun with the present buckets. After a crash it begins again. */
    private @Nullable IndexRebuild indexing;

    StateImport(ChainStorage storage, HeaderTree headers, BestBranch bestBranch, WriteGuard guard) {
        this.storage = storage;
        this.headers = headers;
        this.bestBranch = bestBranch;
        this.guard = guard;
        byte[] stored = storage.get(Column.META, TARGET_KEY);
        byte[] pages = storage.get(Column.META, ROOTS_KEY);
        if (stored != null && pages != null) {
            Progress progress = Records.decode(stored, Progress::read);
            target = progress.block();
            done.or(progress.done());
            roots = Records.decode(
                    pages,
                    reader -> BucketRoots.decode(
                            reader.readList(BucketRoots.PAGES, Short.BYTES, page -> page.readSized16(pages.length))));
        }
    }

    /** The stored progress of an import: the target block, and one bit for each stored bucket. */
    private record Progress(BlockHash block, BitSet done) {

        static Progress read(ByteReader reader) {
            BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
            return new Progress(block, BitSet.valueOf(reader.readBytes(reader.remaining())));
        }
    }

    /** Whether a storage has an unfinished import. */
    static boolean isStoredIn(StorageReader storage) {
        return storage.get(Column.META, TARGET_KEY) != null;
    }

    /** Whether an import is in progress, so that the stored accounts match no block. From any thread. */
    public boolean isUnderWay() {
        return target != null;
    }

    /** The block whose accounts are being imported. */
    public Optional<BlockHash> target() {
        return Optional.ofNullable(target);
    }

    /** The roots that buckets must have. */
    public BucketRoots roots() {
        return roots;
    }

    /** Buckets that are stored; a copy. */
    public BitSet done() {
        return (BitSet) done.clone();
    }

    public boolean isComplete() {
        return done.cardinality() == BucketRoots.BUCKETS;
    }

    /** Starts an import or switches to another block. Buckets that both states share are kept. */
    public void begin(BlockHash block, BucketRoots newRoots) {
        guard.writing(() -> {
            for (int bucket = done.nextSetBit(0); bucket >= 0; bucket = done.nextSetBit(bucket + 1)) {
                if (!newRoots.bucket(bucket).equals(roots.bucket(bucket))) {
                    done.clear(bucket);
                }
            }
            StorageBatch batch = new StorageBatch();
            stageProgress(block, done, batch);
            byte[] pages = new ByteWriter(1 << 16)
                    .writeList(newRoots.pages(), ByteWriter::writeSized16)
                    .toBytes();
            storage.commit(batch.put(Column.META, ROOTS_KEY, pages));
            roots = newRoots;
            target = block;
            preparedHeight = 0;
            indexing = null;
            restoredEntries = 0;
            return block;
        });
    }

    /** Stores neighbouring buckets in place of what is there. */
    public void store(int first, List<StateBucket> buckets) {
        guard.writing(() -> {
            StorageBatch batch = new StorageBatch();
            BitSet after = done();
            int end = first + buckets.size();
            List<StateEntry> entries = buckets.stream()
                    .flatMap(bucket -> bucket.entries().stream())
                    .toList();
            stageRange(entries, Records.bucket(first), StoredEntries.endOf(end), batch);
            after.set(first, end);
            stageProgress(requireTarget(), after, batch);
            storage.commit(batch);
            done.or(after);
            return after;
        });
    }

    /**
     * Stores a part of a bucket. The bucket is complete with its last part; after a crash before that it begins again.
     *
     * @param after the last key of the part before, null for the first part
     */
    public void storePart(int bucket, @Nullable StateKey after, StateBucket part, boolean last) {
        guard.writing(() -> {
            StorageBatch batch = new StorageBatch();
            StateKey end = part.entries().getLast().stateKey();
            stageRange(
                    part.entries(),
                    after == null ? Records.bucket(bucket) : Records.keyAfter(after),
                    last ? StoredEntries.endOf(bucket + 1) : Records.keyAfter(end),
                    batch);
            BitSet here = done();
            here.set(bucket, last);
            stageProgress(requireTarget(), here, batch);
            storage.commit(batch);
            done.set(bucket, last);
            return here;
        });
    }

    /**
     * Stores the next entries of a state that is read in the order of its keys, and deletes all later ones. No progress is
     * recorded, so this is only for a store that is thrown away after a crash.
     *
     * @param after the last key of the page before, null for the first page
     */
    public void storePage(@Nullable StateKey after, List<StateEntry> page) {
        guard.writing(() -> {
            StorageBatch batch = new StorageBatch();
            stageRange(page, after == null ? Records.bucket(0) : Records.keyAfter(after), null, batch);
            storage.commit(batch);
            return batch;
        });
    }

    /**
     * Replaces the entries in a key range with the given entries of that range. The cost does not depend on how many
     * are replaced.
     */
    private void stageRange(List<StateEntry> entries, byte[] from, byte @Nullable [] until, StorageBatch batch) {
        Set<ByteBuffer> kept = new HashSet<>();
        entries.forEach(entry -> kept.add(ByteBuffer.wrap(entry.stateKey().toBytes())));
        if (holdsOthers(kept, from, until)) {
            batch.deleteRange(Column.ACCOUNTS, from, until == null ? AFTER_ALL_KEYS : until);
        }
        StoredEntries.stage(entries, batch);
    }

    private boolean holdsOthers(Set<ByteBuffer> kept, byte[] from, byte @Nullable [] until) {
        boolean[] found = {false};
        storage.scanWhile(Column.ACCOUNTS, from, until, (key, value) -> {
            found[0] = !kept.contains(ByteBuffer.wrap(key));
            return !found[0];
        });
        return found[0];
    }

    /**
     * Rolls the import back to the accounts of block 0, a few thousand per call. The stored bucket roots need no
     * rollback, because an import replaces the roots only in {@link #stageInstall}.
     *
     * @return whether all are restored and the import is discarded
     */
    boolean undo(List<StateEntry> entries) {
        StorageBatch batch = new StorageBatch();
        if (restoredEntries == 0) {
            batch.deleteRange(Column.ACCOUNTS, Records.bucket(0), AFTER_ALL_KEYS);
            AssetIndex.stageClear(storage, batch);
        }
        int end = Math.min(restoredEntries + GenesisState.ENTRIES_PER_BATCH, entries.size());
        GenesisState.stage(entries.subList(restoredEntries, end), batch);
        boolean all = end == entries.size();
        if (all) {
            batch.delete(Column.META, TARGET_KEY).delete(Column.META, ROOTS_KEY);
        } else {
            // A crash from here on leaves an empty import.
            stageProgress(requireTarget(), new BitSet(), batch);
        }
        storage.commit(batch);
        done.clear();
        indexing = null;
        restoredEntries = all ? 0 : end;
        return all;
    }

    private static void stageProgress(BlockHash block, BitSet done, StorageBatch batch) {
        byte[] bits = done.toByteArray();
        batch.put(
                Column.META,
                TARGET_KEY,
                new ByteWriter(BlockHash.LENGTH + bits.length)
                        .writeFixed(block)
                        .writeBytes(bits)
                        .toBytes());
    }

    /**
     * Writes the canonical index below the new head and the indexes of assets, a few thousand rows per call. All
     * buckets must be stored, and the new head must be on the best branch. The rows are invisible until the head moves.
     * The work restarts if the best branch changes.
     *
     * @return whether all are written
     */
    public boolean prepare() {
        return guard.writing(() -> {
            HeaderRecord base = headers.require(requireTarget());
            if (preparedSwitchCount != bestBranch.switches()) {
                preparedSwitchCount = bestBranch.switches();
                preparedHeight = 0;
            }
            preparedHeight = Math.max(preparedHeight, headers.lowest() - 1);
            StorageBatch batch = new StorageBatch();
            long end = Math.min(base.height(), preparedHeight + HEIGHTS_PER_STEP);
            for (long height = preparedHeight + 1; height <= end; height++) {
                BlockHash hash = bestBranch.hashAt(height);
                if (hash == null) {
                    throw new StorageException(
                            "the store is damaged: the best branch has no block at height " + height);
                }
                batch.put(Column.CANONICAL, Records.height(height), hash.toBytes());
            }
            boolean indexed = stageIndexes(base, batch);
            storage.commit(batch);
            preparedHeight = end;
            return end == base.height() && indexed;
        });
    }

    /**
     * Stages the next rows of the asset indexes, and returns whether the indexes are complete. The rules version of the
     * imported block decides whether assets exist, not the version of the later checkpoint header.
     */
    private boolean stageIndexes(HeaderRecord base, StorageBatch batch) {
        if (indexing == null) {
            AssetIndex.stageClear(storage, batch);
            indexing = new IndexRebuild(storage);
        }
        return base.header().version() < RulesVersion.ASSETS || indexing.stageNext(batch);
    }

    /** Adds the changes that make the block the head. */
    HeaderRecord stageInstall(HeaderUpdate update) {
        HeaderRecord base = headers.require(requireTarget()).with(BlockState.CONNECTED, true);
        update.replace(base);
        StorageBatch batch = update.batch();
        byte[] hash = base.hash().toBytes();
        List<byte[]> rows = new ArrayList<>();
        storage.scan(Column.BUCKETS, new byte[0], null, (key, value) -> rows.add(key));
        rows.forEach(key -> batch.delete(Column.BUCKETS, key));
        BucketTable.stagePages(null, roots, batch);
        batch.put(Column.STATE_ROOTS, hash, roots.stateRoot().toBytes())
                .put(Column.META, Ledger.HEAD_KEY, hash)
                .put(Column.META, Ledger.BASE_KEY, hash)
                .put(Column.META, Ledger.UNDO_KEY, Records.height(base.height() + 1))
                .delete(Column.META, TARGET_KEY)
                .delete(Column.META, ROOTS_KEY);
        return base;
    }

    /** Called when the accounts match the head again. */
    void ended() {
        target = null;
        done.clear();
        roots = BucketRoots.EMPTY;
    }

    private BlockHash requireTarget() {
        BlockHash block = target;
        if (block == null) {
            throw new IllegalStateException("no import is in progress");
        }
        return block;
    }
}
