package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageSnapshot;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketRoots;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * State roots (docs/internals/protocol.md §6): the commitment to all accounts after each block at a multiple of the
 * checkpoint interval, keyed by that block's hash. The writer only takes a snapshot when such a block is connected.
 * Hashing runs in the background and may take a whole interval. The root of a bucket stays valid until one of its
 * accounts changes, on any branch, so only the buckets changed since the last root are hashed.
 *
 * <p>Owned by the writer thread, except for {@link #find} and {@link #kept}.
 */
public final class StateRoots {
    /**
     * States that stay readable on every network, also after a restart: the two newest that a header commits to, and the
     * one that waits for its header.
     */
    public static final int ALWAYS_KEPT = 3;

    /** With this spacing, one interval of a usual genesis takes 100 s. That is enough to download a state. */
    private static final long SLOW_SPACING_MILLIS = 100;

    /** Each costs up to 2 MiB of memory, and disk space for the entries that were overwritten since. */
    private static final int MAX_FURTHER_KEPT = 9;

    /**
     * A few hundred payments change all pages of bucket roots, 2 MiB on a large ledger. More bytes than this are stored
     * only once in {@link #MAX_ROWS} blocks. Until then the rows stay, and a restart hashes their buckets again.
     */
    static final int CHEAP_PAGES_BYTES = 64 << 10;

    static final int MAX_ROWS = 1_000;

    private final ChainStorage storage;
    private final BackgroundWork work;
    private final int maxKept;

    /** The bucket roots of the last computed state. */
    private BucketRoots roots;

    /** The bucket roots in the stored pages. */
    private BucketRoots storedRoots;

    /** Buckets touched since the last snapshot. */
    private BitSet touched;

    /** The rows of touched buckets range from {@code firstRow} up to, but excluding, the next row. */
    private long firstRow;

    private long nextRow;

    /** At most one is computed and at most one waits: the newer one replaces it. */
    private @Nullable Job running;

    private @Nullable Job waiting;

    private final Deque<CheckpointState> newest = new ArrayDeque<>();
    private volatile List<CheckpointState> kept = List.of();
    private Runnable onComputed = () -> {};

    /** One root to be computed: the state, and what is touched since the state before it. */
    private record Job(BlockHash block, long height, StorageSnapshot state, BitSet buckets, long endRow) {}

    /** A network with a shorter spacing keeps more states, so that a download has the same time. */
    public StateRoots(ChainStorage storage, BackgroundWork work, long spacingMillis) {
        this.maxKept =
                ALWAYS_KEPT + Math.clamp(Math.ceilDiv(SLOW_SPACING_MILLIS, spacingMillis) - 1, 0, MAX_FURTHER_KEPT);
        this.storage = storage;
        this.work = work;
        BucketTable.Stored stored = BucketTable.load(storage);
        this.roots = stored.roots();
        this.storedRoots = roots;
        this.touched = stored.touched();
        this.firstRow = stored.firstRow();
        this.nextRow = stored.nextRow();
    }

    /** Sets the listener for computed roots. It is called on the writer thread, outside of any other call. */
    public void whenComputed(Runnable listener) {
        onComputed = listener;
    }

    /** The root over all accounts after a block, once it is computed. From any thread. */
    public Optional<Hash> find(BlockHash block) {
        return Optional.ofNullable(storage.get(Column.STATE_ROOTS, block.toBytes()))
                .map(Hash::of);
    }

    /** States that can be read, the newest first, on whatever branch. From any thread. */
    public List<CheckpointState> kept() {
        return kept;
    }

    /** Records in the batch that these buckets change with it. Call {@link #touched} once it is stored. */
    void stageTouched(BitSet buckets, StorageBatch batch) {
        BitSet first = (BitSet) buckets.clone();
        first.andNot(touched);
        if (!first.isEmpty()) {
            BucketTable.stageRow(nextRow, first, batch);
        }
    }

    void touched(BitSet buckets) {
        touched.or(buckets);
        nextRow++;
    }

    /**
     * Starts computing the root of the currently stored accounts, and keeps their state readable.
     *
     * @param block the last block that was applied to them
     */
    public void request(BlockHash block, long height) {
        if (isKnown(block)) {
            return;
        }
        Job job = new Job(block, height, storage.snapshot(), touched, nextRow);
        touched = new BitSet(BucketRoots.BUCKETS);
        if (waiting != null) {
            // Its block was abandoned meanwhile. The root is requested again if the block is reconnected.
            job.buckets().or(waiting.buckets());
            waiting.state().close();
        }
        waiting = job;
        startNext();
    }

    /** Whether a block's root is stored and its state kept, or both are in progress. */
    private boolean isKnown(BlockHash block) {
        boolean underWay = (running != null && running.block().equals(block))
                || (waiting != null && waiting.block().equals(block));
        return underWay || newest.stream().anyMatch(state -> state.block().equals(block));
    }

    private void startNext() {
        if (running != null || waiting == null) {
            return;
        }
        Job job = waiting;
        running = job;
        waiting = null;
        BucketRoots before = roots;
        BucketRoots stored = storedRoots;
        work.run(() -> {
            BucketRoots after = before.with(StoredEntries.roots(job.state(), job.buckets()));
            StorageBatch pages = new StorageBatch();
            BucketTable.stagePages(stored, after, pages);
            return () -> finish(job, after, pages);
        });
    }

    private void finish(Job job, BucketRoots after, StorageBatch pages) {
        boolean storesPages = job.endRow() - firstRow >= MAX_ROWS || pages.valueBytes() <= CHEAP_PAGES_BYTES;
        StorageBatch batch = storesPages ? pages : new StorageBatch();
        if (storesPages) {
            BucketTable.deleteRows(firstRow, job.endRow(), batch);
            firstRow = job.endRow();
            storedRoots = after;
        }
        batch.put(Column.STATE_ROOTS, job.block().toBytes(), after.stateRoot().toBytes());
        storage.commit(batch);
        roots = after;
        keep(new CheckpointState(job.block(), job.height(), after, job.state()));
        running = null;
        startNext();
        onComputed.run();
    }

    /** Whether no root is being computed. */
    public boolean isIdle() {
        return running == null && waiting == null;
    }

    /** All accounts were replaced by those after a block, and stored with these roots. */
    public void restart(BlockHash block, long height, BucketRoots installed) {
        roots = installed;
        storedRoots = installed;
        touched = new BitSet(BucketRoots.BUCKETS);
        firstRow = 0;
        nextRow = 0;
        keep(new CheckpointState(block, height, installed, storage.snapshot()));
    }

    /**
     * Rebuilds the newest states of the previous run in the background. To be called before anything is requested.
     *
     * @param headHeight height of the last block applied to the stored accounts
     * @param lowest height down to which there are undo records
     * @param isNeeded whether other nodes may be able to join only from such a state
     */
    public void restore(long headHeight, long checkpointInterval, long lowest, boolean isNeeded) {
        StateRewind rewind = new StateRewind(storage, headHeight, checkpointInterval, lowest, roots, touched);
        work.run(() -> {
            List<CheckpointState> found = rewind.states(isNeeded);
            return () -> found.forEach(this::keepBehindNewer);
        });
    }

    private void keepBehindNewer(CheckpointState state) {
        if (newest.size() < maxKept && (newest.isEmpty() || newest.getLast().height() > state.height())) {
            newest.addLast(state);
            kept = List.copyOf(newest);
        } else {
            state.release();
        }
    }

    /** A state that is as high or higher belongs to an abandoned branch. */
    private void keep(CheckpointState state) {
        while (!newest.isEmpty() && newest.getFirst().height() >= state.height()) {
            newest.removeFirst().release();
        }
        newest.addFirst(state);
        while (newest.size() > maxKept) {
            newest.removeLast().release();
        }
        kept = List.copyOf(newest);
    }
}
