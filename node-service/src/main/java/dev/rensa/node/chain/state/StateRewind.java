package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageSnapshot;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the newest checkpoint states after a restart, by walking the undo records down from the head. It reads only
 * snapshots, so it may run concurrently with the writer. Each instance is used once.
 */
final class StateRewind {
    /** Maximum number of changes to undo: about 20 MB for all states. A busier network soon has new states. */
    static final int MAX_CHANGES = 200_000;

    /** The limit for a state that is needed: about 100 MB. */
    private static final int MAX_NEEDED_KEYS = 1_000_000;

    /** The store as it is now, once for each state that may be found. */
    private final Deque<StorageSnapshot> snapshots = new ArrayDeque<>();

    private final StorageSnapshot store;
    private final long checkpointInterval;
    private final long lowest;
    private final List<CheckpointState> found = new ArrayList<>();
    private final NavigableMap<byte[], byte[]> prior = new TreeMap<>(Arrays::compareUnsigned);
    private BucketRoots roots;

    /** Buckets whose roots are out of date. */
    private BitSet changed;

    private long height;
    private int changes;

    /**
     * Takes snapshots of the storage.
     *
     * @param height of the head
     * @param lowest height of the lowest block that undo records lead to
     * @param roots as they are stored
     * @param touched buckets whose stored root is not right any more
     */
    StateRewind(
            ChainStorage storage,
            long height,
            long checkpointInterval,
            long lowest,
            BucketRoots roots,
            BitSet touched) {
        for (int i = 0; i < StateRoots.ALWAYS_KEPT; i++) {
            snapshots.add(storage.snapshot());
        }
        this.store = snapshots.getFirst();
        this.height = height;
        this.checkpointInterval = checkpointInterval;
        this.lowest = lowest;
        this.roots = roots;
        this.changed = (BitSet) touched.clone();
    }

    /**
     * The states, the newest first.
     *
     * @param isNeeded whether the newest committed state is worth more changes than usual
     * @throws StorageException if accounts are not those that a stored root commits to
     */
    List<CheckpointState> states(boolean isNeeded) {
        try {
            walk(isNeeded ? height - height % checkpointInterval - checkpointInterval : height);
            return found;
        } catch (StorageException e) {
            found.forEach(CheckpointState::release);
            throw e;
        } finally {
            snapshots.forEach(StorageSnapshot::close);
        }
    }

    private void walk(long neededHeight) {
        boolean above = true;
        while (above && !snapshots.isEmpty()) {
            BlockHash block = blockAt(height);
            if (height % checkpointInterval == 0) {
                keep(block);
            }
            above = !snapshots.isEmpty()
                    && height > lowest
                    && (takeBack(block) || (height >= neededHeight && prior.size() <= MAX_NEEDED_KEYS));
        }
    }

    private BlockHash blockAt(long at) {
        return BlockHash.of(require(store.get(Column.CANONICAL, Records.height(at)), "no block at height " + at));
    }

    /** Keeps the state after a block, unless a crash kept its root from being stored. */
    private void keep(BlockHash block) {
        Optional<Hash> stored = Optional.ofNullable(store.get(Column.STATE_ROOTS, block.toBytes()))
                .map(Hash::of);
        if (stored.isEmpty()) {
            return;
        }
        RewoundState state = new RewoundState(snapshots.element(), prior);
        if (!roots.stateRoot().equals(stored.get())) {
            roots = roots.with(StoredEntries.roots(state, changed));
        }
        if (!roots.stateRoot().equals(stored.get())) {
            throw new StorageException(
                    "the store is damaged: the accounts after block " + block + " do not match its state root");
        }
        changed = new BitSet(BucketRoots.BUCKETS);
        snapshots.remove();
        found.add(new CheckpointState(block, height, roots, state));
    }

    /** Goes down by one block, and returns whether the work is still within its limit. */
    private boolean takeBack(BlockHash block) {
        List<StateEntry> undo = Records.decodeUndo(
                require(store.get(Column.UNDO, block.toBytes()), "no undo record of block " + block));
        changes += undo.size();
        for (StateEntry entry : undo) {
            byte[] key = entry.stateKey().toBytes();
            prior.put(key, entry.isEmpty() ? new byte[0] : StoredEntries.value(entry, key));
            changed.set(entry.stateKey().bucket());
        }
        height--;
        return changes <= MAX_CHANGES;
    }

    private static byte[] require(byte @Nullable [] value, String missing) {
        if (value == null) {
            throw new StorageException("the store is damaged: it has " + missing);
        }
        return value;
    }
}
