package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.chain.storage.StorageSnapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A disk that outlasts its node's process, and can fail before or after any commit. */
public final class FaultyStorage implements ChainStorage {

    private final ChainStorage disk;
    private long commitsUntilFault = Long.MAX_VALUE;
    private boolean afterCommit;
    private boolean broken;
    private int commitsTooMany;
    private int largestBatch;
    private long storedCommits;
    private long syncs;
    private long stateReads;

    /** What undoes each commit since the last sync, oldest first; empty if all commits are durable at once. */
    private Optional<Deque<StorageBatch>> unsynced = Optional.empty();

    /** On a disk of any kind, which the process does not close when it fails. */
    public FaultyStorage(ChainStorage disk) {
        this.disk = disk;
    }

    /**
     * Plans a failure.
     *
     * @param commits how many commits succeed before it
     * @param after whether the failing one is stored anyway
     */
    public void failAfter(long commits, boolean after) {
        commitsUntilFault = commits;
        afterCommit = after;
    }

    /** Makes commits durable only with {@link #sync}. */
    public FaultyStorage withWriteCache() {
        unsynced = Optional.of(new ArrayDeque<>());
        return this;
    }

    /** Loses the commits since the last sync: all of them, or only the newest. */
    public void losePower(RandomGenerator random) {
        Deque<StorageBatch> undo = unsynced.orElseThrow();
        int kept = random.nextBoolean() ? 0 : random.nextInt(undo.size() + 1);
        while (undo.size() > kept) {
            disk.commit(undo.removeLast());
        }
        undo.clear();
    }

    private StorageBatch undoOf(StorageBatch batch) {
        StorageBatch undo = new StorageBatch();
        for (StorageBatch.Change change : batch.changes()) {
            byte[] before = disk.get(change.column(), change.key());
            if (before == null) {
                undo.delete(change.column(), change.key());
            } else {
                undo.put(change.column(), change.key(), before);
            }
            if (change.until() != null) {
                disk.scanWhile(change.column(), change.key(), change.until(), (key, value) -> {
                    undo.put(change.column(), key, value);
                    return true;
                });
            }
        }
        return undo;
    }

    /** A new process opens the same disk. */
    public void repair() {
        commitsUntilFault = Long.MAX_VALUE;
        broken = false;
    }

    /** Whether the planned failure has come. */
    public boolean isBroken() {
        return broken;
    }

    /** How often it was written to after its failure. */
    public int commitsTooMany() {
        return commitsTooMany;
    }

    public long storedCommits() {
        return storedCommits;
    }

    public long syncs() {
        return syncs;
    }

    /** How many entries of the state were read by their keys. */
    public long stateReads() {
        return stateReads;
    }

    /** Changes of the largest batch since it was created or reset. */
    public int largestBatch() {
        return largestBatch;
    }

    public void forgetBatches() {
        largestBatch = 0;
    }

    @Override
    public void commit(StorageBatch batch) {
        if (broken) {
            commitsTooMany++;
            throw new StorageException("the simulated disk has failed");
        }
        largestBatch = Math.max(largestBatch, batch.changes().size());
        broken = commitsUntilFault-- == 0;
        if (!broken || afterCommit) {
            unsynced.ifPresent(undo -> undo.add(undoOf(batch)));
            disk.commit(batch);
            storedCommits++;
        }
        if (broken) {
            throw new StorageException("the simulated disk fails " + (afterCommit ? "after" : "before") + " a commit");
        }
    }

    @Override
    public void sync() {
        syncs++;
        unsynced.ifPresent(Deque::clear);
        disk.sync();
    }

    @Override
    public StorageSnapshot snapshot() {
        return disk.snapshot();
    }

    @Override
    public <T> T read(Function<StorageReader, T> reading) {
        return disk.read(reading);
    }

    @Override
    public byte @Nullable [] get(Column column, byte[] key) {
        stateReads += column == Column.ACCOUNTS ? 1 : 0;
        return disk.get(column, key);
    }

    @Override
    public List<byte @Nullable []> getAll(Column column, List<byte[]> keys) {
        stateReads += column == Column.ACCOUNTS ? keys.size() : 0;
        return disk.getAll(column, keys);
    }

    @Override
    public void scanWhile(Column column, byte[] from, byte @Nullable [] until, Inspector inspector) {
        disk.scanWhile(column, from, until, inspector);
    }

    @Override
    public void close() {
        disk.close();
    }
}
