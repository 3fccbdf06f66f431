package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.asset.Redemptions;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.BucketTable;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the consistency of a storage without writing to it. The audit walks the header tree, replays every canonical
 * block from block 0 on a scratch storage, and compares the result with the stored data.
 *
 * <p>If the node joined from a snapshot, the replay starts at the lowest checkpoint whose accounts can be restored and
 * checked against a state root. Between the node's base and that checkpoint, only the bodies are checked.
 *
 * <p>Call {@link #checkHeaders} and {@link #begin}, then {@link #replay} with every {@link #block} above
 * {@link #baseHeight} to {@link #headHeight} in order, then {@link #compare}. Each of them throws a
 * {@link StorageException} whose message is the first inconsistency. Not thread-safe, except for {@link #block}.
 */
public final class ChainAudit {
    /** Keys that are looked up at once while two tables are compared. */
    private static final int COMPARED_AT_ONCE = 1_000;

    private final Genesis genesis;
    private final BlockHash network;
    private final ChainStorage audited;
    private final ChainStorage scratch;
    private final Chain replayed;
    private final AuditProgress progress;
    private final HeaderRecord head;
    private final HeaderRecord best;
    private final long baseHeight;
    private final long lowestHeight;
    private final Consensus consensus;

    /** Blocks above it are applied. */
    private long appliedAbove;

    /**
     * Checks the metadata first.
     *
     * @param scratch an empty storage, for about as much as is stored without the bodies
     * @param consensus its rules for headers; whether headers are proven otherwise is not checked
     * @throws StorageException if the storage is another network's, or has no head
     */
    public ChainAudit(
            Genesis genesis, ChainStorage audited, ChainStorage scratch, AuditProgress progress, Consensus consensus) {
        this.genesis = genesis;
        this.network = genesis.networkHash();
        this.audited = audited;
        this.progress = progress;
        GenesisState.requireNetwork(network, audited);
        this.head = storedTip(Ledger.HEAD_KEY, "head");
        this.best = storedTip(BestBranch.TIP_KEY, "best header");
        this.scratch = new AuditScratch(scratch, audited);
        this.replayed = Chain.open(genesis, this.scratch, Integer.MAX_VALUE, BackgroundWork.AT_ONCE, consensus);
        this.consensus = consensus;
        this.baseHeight = AuditBase.height(audited);
        this.lowestHeight = HeaderTree.lowest(audited);
    }

    /** Whether a snapshot join is in progress in a storage. Its accounts then match no block. */
    public static boolean isJoining(StorageReader storage) {
        byte[] hash = storage.get(Column.META, Ledger.HEAD_KEY);
        HeaderRecord head = hash == null ? null : HeaderTree.read(storage, BlockHash.of(hash));
        return StateImport.isStoredIn(storage) || (head != null && head.height() < HeaderTree.lowest(storage));
    }

    private HeaderRecord storedTip(byte[] key, String name) {
        byte[] hash = audited.get(Column.META, key);
        if (hash == null) {
            throw new StorageException("the store has no " + name);
        }
        return header(BlockHash.of(hash), name);
    }

    private HeaderRecord header(BlockHash hash, String name) {
        HeaderRecord record = HeaderTree.read(audited, hash);
        if (record == null) {
            throw new StorageException("the header of block " + hash + ", the " + name + ", is missing");
        }
        return record;
    }

    public long headHeight() {
        return head.height();
    }

    /** Height of the block whose accounts the node began with, and below which it has no bodies; 0 for block 0. */
    public long baseHeight() {
        return baseHeight;
    }

    /**
     * Moves the scratch chain to the block at which the replay starts.
     *
     * @return the height of that block; empty if no state root is known yet that the accounts could be checked against
     */
    public OptionalLong begin() {
        if (baseHeight == 0) {
            return OptionalLong.of(0);
        }
        AuditBase base = new AuditBase(genesis, audited, scratch, head);
        OptionalLong checkpoint = base.checkpoint();
        if (checkpoint.isPresent()) {
            appliedAbove = checkpoint.getAsLong();
            base.install(replayed, appliedAbove);
        }
        return checkpoint;
    }

    /** Checks every header, on whatever branch, and the branch of the best one. Returns how many there are. */
    public long checkHeaders() {
        long headers =
                new HeaderAudit(genesis, audited, network, head.height(), best.height() + 1, progress, consensus).run();
        BlockHash parent = null;
        long unindexed = History.thinned(audited);
        for (long height = lowestHeight; height <= best.height(); height++) {
            Column index = height > 0 && height <= unindexed ? Column.CANONICAL : Column.BEST_HEADERS;
            parent = linked(index, "branch of the best header", height, parent).hash();
        }
        if (!best.hash().equals(parent)) {
            throw new StorageException("the branch of the best header ends in " + parent + ", not in " + best.hash());
        }
        return headers;
    }

    private HeaderRecord linked(Column index, String name, long height, @Nullable BlockHash parent) {
        byte[] hash = audited.get(index, Records.height(height));
        if (hash == null) {
            throw new StorageException("the " + name + " has no block at height " + height);
        }
        HeaderRecord record = header(BlockHash.of(hash), name + " at height " + height);
        if (record.height() != height || (parent != null && !record.parent().equals(parent))) {
            throw new StorageException("the " + name + " has block " + record.hash() + " at height " + height
                    + ", which does not build on the previous block");
        }
        return record;
    }

    /** Reads a canonical block, from any thread. */
    public Block block(long height) {
        HeaderRecord record = linked(Column.CANONICAL, "canonical chain", height, null);
        if (record.state() != BlockState.CONNECTED || !record.complete()) {
            throw new StorageException("block " + height + " (" + record.hash()
                    + ") is canonical but is not marked as connected and complete");
        }
        byte[] body = audited.get(Column.BODIES, record.hash().toBytes());
        if (body == null) {
            throw new StorageException("the body of block " + height + " (" + record.hash() + ") is missing");
        }
        return new Block(record.header(), Records.decodeBody(body));
    }

    /** Applies the next canonical block and compares what is stored of it. */
    public void replay(Block block) {
        if (block.height() <= appliedAbove) {
            checkBody(block);
            return;
        }
        BlockOutcome outcome = replayed.acceptBlock(block, HeaderAudit.END_OF_TIME_MILLIS);
        String name = "block " + block.height() + " (" + block.hash() + ")";
        if (outcome instanceof BlockOutcome.Rejected(var rejection, var changes)) {
            throw new StorageException(name + " is canonical and breaks a rule: " + rejection);
        }
        if (!replayed.head().hash().equals(block.hash())) {
            throw new StorageException(name + " is canonical but does not build on the previous block");
        }
        byte[] key = block.hash().toBytes();
        if (!replayed.find(block.hash())
                .equals(Optional.of(header(block.hash(), name).entry()))) {
            throw new StorageException(name + " is stored with a state or work that does not match its branch");
        }
        if (block.height() >= Ledger.undoFrom(audited)) {
            checkUndo(key, name);
        }
        progress.at("blocks", block.height(), head.height());
    }

    /** Runs the checks of a block that need no accounts. */
    private void checkBody(Block block) {
        if (!(replayed.prepare(block) instanceof PreparedBlock.Valid)) {
            throw new StorageException("the body of block " + block.height() + " (" + block.hash()
                    + ") belongs to another block or breaks a rule");
        }
        StorageBatch batch = new StorageBatch();
        Ledger.stagePositions(block, batch);
        Redemptions.stageConnected(block, replayed, scratch, batch);
        scratch.commit(batch);
        progress.at("blocks", block.height(), head.height());
    }

    private void checkUndo(byte[] key, String name) {
        byte[] undo = audited.get(Column.UNDO, key);
        if (undo == null) {
            throw new StorageException(name + " cannot be undone: its undo record is missing");
        }
        if (!entries(undo).equals(entries(scratch.get(Column.UNDO, key)))) {
            throw new StorageException(name + " has an undo record that does not restore the previous accounts");
        }
    }

    private static Set<StateEntry> entries(byte @Nullable [] undo) {
        return undo == null ? Set.of() : new HashSet<>(Records.decodeUndo(undo));
    }

    /** Compares the stored tables with the replayed ones. Checks the totals of assets, and counts. */
    public StateCensus compare() {
        if (!replayed.head().hash().equals(head.hash())) {
            throw new StorageException("the canonical chain ends in "
                    + replayed.head().hash() + ", but the stored head is " + head.hash());
        }
        requireCanonical();
        // The rows of blocks below the base may still wait for their deletion.
        requireSame(
                Column.POSITIONS,
                new byte[0],
                null,
                "the index of transactions",
                place -> lowestHeight == 0 || Records.decodePlace(place).height() > baseHeight);
        requireSame(Column.ACCOUNTS, new byte[0], null, "the table of accounts");
        // Sums that include blocks below the base cannot be computed again.
        boolean hasOlderSums = baseHeight > AuditBase.importedHeight(audited) || Backfill.hasBegun(audited);
        byte[] end = hasOlderSums ? AssetIndex.endOfCopies() : AssetIndex.endKey();
        requireSame(AssetIndex.COLUMN, AssetIndex.firstKey(), end, "the index of assets");
        requireStateRoots();
        requireBucketRoots();
        return StateCensus.of(replayed.head(), audited);
    }

    /** Ignores rows above the head, which an aborted import may have left. */
    private void requireCanonical() {
        requireSame(
                Column.CANONICAL,
                Records.height(lowestHeight),
                Records.height(head.height() + 1),
                "the canonical index");
    }

    /**
     * Compares the bucket roots. Skips buckets that changed since their root was computed, because those are recomputed
     * anyway.
     */
    private void requireBucketRoots() {
        BucketTable.Stored stored = BucketTable.load(audited);
        BitSet settled = new BitSet(BucketRoots.BUCKETS);
        settled.set(0, BucketRoots.BUCKETS);
        settled.andNot(stored.touched());
        StoredEntries.roots(audited, settled).forEach((bucket, root) -> {
            if (!stored.roots().bucket(bucket).equals(root)) {
                throw new StorageException("the table of bucket roots does not match the accounts: the root of bucket "
                        + bucket + " is different");
            }
        });
    }

    /** The root after the last checkpoint may be missing: it is computed in the background, or when the node starts. */
    private void requireStateRoots() {
        byte[] last = audited.get(
                Column.CANONICAL, Records.height(head.height() - head.height() % genesis.checkpointInterval()));
        scratch.scan(Column.STATE_ROOTS, new byte[0], null, (block, root) -> {
            byte[] stored = audited.get(Column.STATE_ROOTS, block);
            boolean mayLack = Arrays.equals(block, last) || (lowestHeight > 0 && network.equals(BlockHash.of(block)));
            if (!(stored == null && mayLack) && !Arrays.equals(stored, root)) {
                throw new StorageException("the table of state roots does not match the blocks: the root after block "
                        + BlockHash.of(block) + " is missing or different");
            }
        });
    }

    /** Requires that a range of keys has the same rows in both storages. */
    private void requireSame(Column column, byte[] from, byte @Nullable [] until, String table) {
        requireSame(column, from, until, table, _ -> true);
    }

    /** The same, but of the audited rows only those count whose value passes a test. */
    private void requireSame(
            Column column, byte[] from, byte @Nullable [] until, String table, Predicate<byte[]> counts) {
        TableComparison expected = new TableComparison(audited, column, table, "is missing or different");
        scratch.scan(column, from, until, expected);
        expected.finish();
        TableComparison found = new TableComparison(scratch, column, table, "is unexpected");
        audited.scan(column, from, until, (key, value) -> {
            if (counts.test(value)) {
                found.visit(key, value);
            }
        });
        found.finish();
    }

    private final class TableComparison implements StorageReader.Visitor {
        private final StorageReader other;
        private final Column column;
        private final String table;
        private final String otherwise;
        private final List<byte[]> keys = new ArrayList<>(COMPARED_AT_ONCE);
        private final List<byte[]> values = new ArrayList<>(COMPARED_AT_ONCE);
        private long entries;

        TableComparison(StorageReader other, Column column, String table, String otherwise) {
            this.other = other;
            this.column = column;
            this.table = table;
            this.otherwise = otherwise;
        }

        @Override
        public void visit(byte[] key, byte[] value) {
            keys.add(key);
            values.add(value);
            entries++;
            if (keys.size() == COMPARED_AT_ONCE) {
                finish();
            }
        }

        void finish() {
            List<byte @Nullable []> there = other.getAll(column, keys);
            for (int i = 0; i < keys.size(); i++) {
                if (!Arrays.equals(values.get(i), there.get(i))) {
                    throw new StorageException(table + " does not match the blocks: the entry "
                            + HexFormat.of().formatHex(keys.get(i)) + " " + otherwise);
                }
            }
            keys.clear();
            values.clear();
            progress.at("entries of " + column.label(), Math.max(1, entries), 0);
        }
    }
}
