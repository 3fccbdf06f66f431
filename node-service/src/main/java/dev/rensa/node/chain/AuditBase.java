package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateBucket;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The starting point for auditing a node that joined from a snapshot: the lowest checkpoint whose accounts can be
 * restored by undoing later blocks. These accounts must match the state root in a header. A scratch chain then imports
 * them like a joining node.
 */
final class AuditBase {
    /** Headers per step. */
    private static final int HEADERS_PER_STEP = 2_000;

    /** Accounts that are copied with one batch. */
    private static final int ACCOUNTS_PER_BATCH = 10_000;

    /** Buckets that are imported with one batch. */
    private static final int BUCKETS_PER_BATCH = 256;

    private final Genesis genesis;
    private final StorageReader audited;
    private final ChainStorage scratch;
    private final HeaderRecord head;

    AuditBase(Genesis genesis, StorageReader audited, ChainStorage scratch, HeaderRecord head) {
        this.genesis = genesis;
        this.audited = audited;
        this.scratch = scratch;
        this.head = head;
    }

    /** See {@link ChainView#baseHeight}. */
    static long height(StorageReader storage) {
        return Math.max(importedHeight(storage), HeaderTree.lowest(storage));
    }

    /** Height of the block whose accounts the node began with; 0 if it began with block 0. */
    static long importedHeight(StorageReader storage) {
        HeaderRecord base = record(storage);
        return base == null ? 0 : base.height();
    }

    static @Nullable HeaderRecord record(StorageReader storage) {
        byte[] hash = storage.get(Column.META, Ledger.BASE_KEY);
        if (hash == null) {
            return null;
        }
        HeaderRecord record = HeaderTree.read(storage, BlockHash.of(hash));
        if (record == null) {
            throw new StorageException("the header of block " + BlockHash.of(hash) + ", the snapshot base, is missing");
        }
        return record;
    }

    /** The checkpoint to begin at; empty as long as none that can be reached has a header that commits to it. */
    OptionalLong checkpoint() {
        long interval = genesis.checkpointInterval();
        long reachable = Math.max(height(audited), Ledger.undoFrom(audited) - 1);
        long checkpoint = Math.ceilDiv(reachable, interval) * interval;
        return checkpoint <= head.height() && committing(checkpoint) != null
                ? OptionalLong.of(checkpoint)
                : OptionalLong.empty();
    }

    /** Puts the scratch chain's head at the checkpoint. */
    void install(Chain replayed, long checkpoint) {
        takeHeaders(replayed);
        restoreAccounts(checkpoint);
        BitSet all = new BitSet(BucketRoots.BUCKETS);
        all.set(0, BucketRoots.BUCKETS);
        BucketRoots roots = BucketRoots.EMPTY.with(StoredEntries.roots(scratch, all));
        HeaderRecord committing = committing(checkpoint);
        if (committing == null || !roots.stateRoot().equals(rootOf(committing))) {
            throw new StorageException(
                    "the accounts restored for block " + checkpoint + " do not match the state root in the header");
        }
        StateImport imports = replayed.stateImport();
        imports.begin(canonical(checkpoint).hash(), roots);
        for (int first = 0; first < BucketRoots.BUCKETS; first += BUCKETS_PER_BATCH) {
            List<StateBucket> buckets = new ArrayList<>();
            for (int bucket = first; bucket < first + BUCKETS_PER_BATCH; bucket++) {
                buckets.add(StoredEntries.bucket(scratch, bucket));
            }
            imports.store(first, buckets);
        }
        while (!imports.prepare()) {
            // A few thousand heights a step.
        }
        if (!replayed.installer().install()) {
            throw new StorageException("block " + checkpoint + " is not on the branch of the head");
        }
    }

    private static Hash rootOf(HeaderRecord record) {
        return record.header().stateRoot();
    }

    /** The header one interval above, on the canonical chain or, above its head, on the best branch on top of it. */
    private @Nullable HeaderRecord committing(long checkpoint) {
        long height = checkpoint + genesis.checkpointInterval();
        if (height <= head.height()) {
            return canonical(height);
        }
        byte[] onHead = audited.get(Column.BEST_HEADERS, Records.height(head.height()));
        byte[] hash = audited.get(Column.BEST_HEADERS, Records.height(height));
        return hash == null || onHead == null || !head.hash().equals(BlockHash.of(onHead))
                ? null
                : HeaderTree.read(audited, BlockHash.of(hash));
    }

    private HeaderRecord canonical(long height) {
        byte[] hash = audited.get(Column.CANONICAL, Records.height(height));
        HeaderRecord record = hash == null ? null : HeaderTree.read(audited, BlockHash.of(hash));
        if (record == null) {
            throw new StorageException("the canonical chain has no block at height " + height);
        }
        return record;
    }

    private void takeHeaders(Chain replayed) {
        long lowest = HeaderTree.lowest(audited);
        if (lowest > 0) {
            replayed.installer()
                    .beginAt(canonical(lowest).with(BlockState.HEADER_ONLY, false), replayed.headers.update());
        }
        for (long first = lowest + 1; first <= head.height(); first += HEADERS_PER_STEP) {
            List<BlockHeader> headers = new ArrayList<>();
            for (long height = first; height < first + HEADERS_PER_STEP && height <= head.height(); height++) {
                headers.add(canonical(height).header());
            }
            if (!(replayed.acceptHeaders(headers, HeaderAudit.END_OF_TIME_MILLIS) instanceof HeaderOutcome.Accepted)) {
                throw new StorageException(
                        "the headers of the canonical chain from height " + first + " onward are invalid");
            }
        }
    }

    /** Copies the accounts at the head, then undoes block by block. */
    private void restoreAccounts(long checkpoint) {
        StorageBatch[] batch = {new StorageBatch()};
        scratch.scan(Column.ACCOUNTS, new byte[0], null, (key, value) -> batch[0].delete(Column.ACCOUNTS, key));
        scratch.commit(batch[0]);
        batch[0] = new StorageBatch();
        audited.scan(Column.ACCOUNTS, new byte[0], null, (key, value) -> {
            batch[0].put(Column.ACCOUNTS, key, value);
            if (batch[0].changes().size() == ACCOUNTS_PER_BATCH) {
                scratch.commit(batch[0]);
                batch[0] = new StorageBatch();
            }
        });
        scratch.commit(batch[0]);
        for (long height = head.height(); height > checkpoint; height--) {
            scratch.commit(undo(height));
        }
    }

    private StorageBatch undo(long height) {
        byte[] undo = audited.get(Column.UNDO, canonical(height).hash().toBytes());
        if (undo == null) {
            throw new StorageException("block " + height + " cannot be undone: its undo record is missing");
        }
        StorageBatch batch = new StorageBatch();
        StoredEntries.stage(Records.decodeUndo(undo), batch);
        return batch;
    }
}
