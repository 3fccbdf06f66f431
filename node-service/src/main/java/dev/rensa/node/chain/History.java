package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.ShopIssues;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Makes old final blocks cheaper, and deletes those below the base. Both happen in small steps, and only under rules
 * that no earlier release can open. Writer thread only, except for {@link #backupHeight}.
 */
public final class History {

    /** Blocks below the head that stay as they are, for the participation of validators. Undo records may need more. */
    private static final int UNTOUCHED_BLOCKS = 128;

    /** The work of one step, a few milliseconds. A transaction costs about a sixteenth of a block. */
    private static final int BLOCKS_PER_STEP = 64;

    private static final int TRANSACTIONS_PER_STEP = 1_024;

    /** Reclaiming rewrites all kept blocks, so it waits until a twentieth of them was deleted, and at least this many. */
    private static final int MIN_RECLAIMED_BLOCKS = 1_000;

    /** The lowest height whose rows may not be deleted yet. */
    private static final byte[] SWEPT_KEY = {'s', 'w', 'e', 'p', 't'};

    /** The highest block that was made cheaper. */
    private static final byte[] THINNED_KEY = {'t', 'h', 'i', 'n', 'n', 'e', 'd'};

    private static final byte[] BACKUP_KEY = {'b', 'a', 'c', 'k', 'u', 'p'};

    private final StoredChain chain;
    private final ChainStorage storage;
    private final Optional<BaseRules> rules;

    private long swept;
    private long thinned;
    private long unreclaimedBlocks;
    private volatile OptionalLong backupHeight;

    History(StoredChain chain, ChainStorage storage, Optional<BaseRules> rules) {
        this.chain = chain;
        this.storage = storage;
        this.rules = rules;
        this.swept = stored(storage, SWEPT_KEY).orElse(1);
        this.thinned = thinned(storage);
        this.backupHeight = stored(storage, BACKUP_KEY);
    }

    /** Blocks up to this height are in no index of forks. */
    static long thinned(StorageReader storage) {
        return stored(storage, THINNED_KEY).orElse(0);
    }

    private static OptionalLong stored(StorageReader storage, byte[] key) {
        byte[] value = storage.get(Column.META, key);
        return value == null ? OptionalLong.empty() : OptionalLong.of(Records.decodeHeight(value));
    }

    /** The end of a backup, above which no block is deleted. From any thread. */
    public OptionalLong backupHeight() {
        return backupHeight;
    }

    /** Sets the end of a backup, or with an empty value stops waiting for one. */
    public void waitForBackup(OptionalLong height) {
        chain.guard.writing(() -> {
            StorageBatch batch = new StorageBatch();
            height.ifPresentOrElse(
                    end -> batch.put(Column.META, BACKUP_KEY, Records.height(end)),
                    () -> batch.delete(Column.META, BACKUP_KEY));
            storage.commit(batch);
            storage.sync();
            backupHeight = height;
            return batch;
        });
    }

    /**
     * Moves the base to the newest checkpoint before a time, if that is possible. {@link #step} then deletes the rows.
     *
     * @param highest the base does not move above it
     */
    public void giveUpBefore(long timeMillis, long highest) {
        if (!isActive()) {
            return;
        }
        long base = newestCheckpointBefore(
                timeMillis, Math.min(Math.min(highest, lastOld()), backupHeight.orElse(Long.MAX_VALUE)));
        if (base > chain.lowestHeight()
                && rules.orElseThrow().isSeal(require(base + 1).header())) {
            chain.guard.writing(() -> {
                HeaderUpdate update = chain.headers.update();
                rules.orElseThrow().keepProofs(chain, base, update.batch());
                chain.headers.commitFrom(base, update);
                return update;
            });
        }
    }

    private long newestCheckpointBefore(long timeMillis, long highest) {
        long interval = chain.genesis().checkpointInterval();
        long before = chain.lowestHeight() / interval;
        long notBefore = highest / interval + 1;
        while (notBefore - before > 1) {
            long middle = (before + notBefore) >>> 1;
            if (require(middle * interval).header().timestampMillis() < timeMillis) {
                before = middle;
            } else {
                notBefore = middle;
            }
        }
        return before * interval;
    }

    /** Does a few milliseconds of the work that is due, and returns whether there may be more. */
    public boolean step() {
        if (!isActive()) {
            return false;
        }
        boolean sweeps = swept < chain.lowestHeight();
        boolean thins = Math.max(thinned, chain.lowestHeight()) < lastOld();
        return (sweeps || thins) && chain.guard.writing(() -> sweeps ? sweep() : thinOut());
    }

    /** Adds some blocks to {@link ShopIssues} that it lacks, and returns whether there may be more. */
    public boolean indexIssues() {
        if (chain.awaitsState() || chain.isImporting() || chain.head().header().version() < RulesVersion.ASSETS) {
            return false;
        }
        StorageBatch batch = new StorageBatch();
        var kept = new ShopIssues.KeptBlocks(
                chain.baseHeight(), chain.head().height(), chain::canonicalHash, chain::block);
        ShopIssues.stageMissing(kept, chain, storage, batch);
        return !batch.changes().isEmpty()
                && chain.guard.writing(() -> {
                    storage.commit(batch);
                    return true;
                });
    }

    /** Whether the head is on the chain, and nothing below the base waits for its deletion. */
    boolean isSwept() {
        return isActive() && swept >= chain.lowestHeight();
    }

    /** The blocks below the base are stored again with this batch, in no index of forks. */
    void stageWhole(StorageBatch batch) {
        swept = 1;
        thinned = Math.max(thinned, chain.lowestHeight());
        batch.delete(Column.META, SWEPT_KEY).put(Column.META, THINNED_KEY, Records.height(thinned));
    }

    private boolean isActive() {
        return rules.isPresent()
                && chain.head().header().version() >= RulesVersion.REFUNDS
                && !chain.awaitsState()
                && !chain.isImporting();
    }

    /** The newest block that is never undone, and from which no state is rebuilt after a restart. */
    private long lastOld() {
        return Math.max(0, Math.min(chain.head().height() - UNTOUCHED_BLOCKS, chain.ledger.lowestUndone()));
    }

    private boolean thinOut() {
        StorageBatch batch = new StorageBatch();
        long from = Math.max(thinned, chain.lowestHeight());
        long end = Math.min(from + BLOCKS_PER_STEP, lastOld());
        for (long height = from + 1; height <= end; height++) {
            BlockEntry block = require(height);
            stageForkIndexes(block, batch);
            rules.orElseThrow().thinOut(chain, block, batch);
        }
        storage.commit(batch.put(Column.META, THINNED_KEY, Records.height(end)));
        thinned = end;
        return end < lastOld();
    }

    private static void stageForkIndexes(BlockEntry block, StorageBatch batch) {
        batch.delete(Column.CHILDREN, Records.child(block.header().parent(), block.hash()))
                .delete(Column.BEST_HEADERS, Records.height(block.header().height()));
    }

    private boolean sweep() {
        StorageBatch batch = new StorageBatch();
        HeaderRecord imported = AuditBase.record(storage);
        long height = Backfill.stageEndIfOutdated(storage, chain.lowestHeight(), batch) ? 1 : swept;
        for (int blocks = 0, transactions = 0;
                height < chain.lowestHeight() && blocks < BLOCKS_PER_STEP && transactions < TRANSACTIONS_PER_STEP;
                blocks++) {
            BlockHash hash = chain.bestBranch.hashAt(height);
            HeaderRecord record = hash == null ? null : HeaderTree.read(storage, hash);
            if (record == null) {
                // A node that joined has never had these headers.
                height = Math.min(nextRow(Column.CANONICAL, height), nextRow(Column.BEST_HEADERS, height));
                continue;
            }
            transactions += stageDeletion(record.entry(), batch);
            // The indexes of assets begin after the imported block, so its header says from when on they are complete.
            if (imported == null || !imported.hash().equals(hash)) {
                batch.delete(Column.HEADERS, record.hash().toBytes());
            }
            unreclaimedBlocks++;
            height++;
        }
        storage.commit(batch.put(Column.META, SWEPT_KEY, Records.height(height)));
        swept = height;
        reclaimIfDue();
        return true;
    }

    /** The next height above this one that has a row, at most that of the oldest header that is kept. */
    private long nextRow(Column index, long height) {
        long[] next = {chain.lowestHeight()};
        storage.scanWhile(index, Records.height(height + 1), Records.height(next[0]), (key, _) -> {
            next[0] = Records.decodeHeight(key);
            return false;
        });
        return next[0];
    }

    /** Deletes all rows of a block but its header, and returns the number of its transactions. */
    private int stageDeletion(BlockEntry block, StorageBatch batch) {
        byte[] hash = block.hash().toBytes();
        long height = block.header().height();
        byte[] body = storage.get(Column.BODIES, hash);
        List<Transaction> transactions = body == null ? List.of() : Records.decodeBody(body);
        transactions.forEach(
                transaction -> batch.delete(Column.POSITIONS, transaction.id().toBytes()));
        batch.delete(Column.BODIES, hash).delete(Column.CANONICAL, Records.height(height));
        if (height % chain.genesis().checkpointInterval() == 0) {
            batch.delete(Column.STATE_ROOTS, hash);
        }
        // Only a node that has jumped ahead still has the undo records of such a block.
        if (storage.get(Column.UNDO, hash) != null) {
            batch.delete(Column.UNDO, hash);
        }
        if (storage.get(Column.BEST_HEADERS, Records.height(height)) != null) {
            stageForkIndexes(block, batch);
        }
        rules.orElseThrow().forget(block, batch);
        return transactions.size();
    }

    /** A long backlog is reclaimed only a few times, because it takes most of the store to be rewritten. */
    private void reclaimIfDue() {
        long stored = chain.head().height() - swept;
        long due = swept < chain.lowestHeight() ? stored : stored / 20;
        if (unreclaimedBlocks >= Math.max(MIN_RECLAIMED_BLOCKS, due)) {
            unreclaimedBlocks = 0;
            storage.reclaim();
        }
    }

    private BlockEntry require(long height) {
        return chain.canonicalHash(height)
                .flatMap(chain::find)
                .orElseThrow(() -> new StorageException("the store is damaged: it has no block at height " + height));
    }
}
