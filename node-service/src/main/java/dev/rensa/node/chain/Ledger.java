package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.Redemptions;
import dev.rensa.node.chain.asset.ShopIssues;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.node.chain.state.StateRoots;
import dev.rensa.node.chain.state.StateStore;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The canonical chain and the accounts at its head. A block is connected or disconnected by one batch, so that a reader
 * sees the state either before or after the block, even after a crash.
 *
 * <p>The writer thread changes it; any thread reads.
 */
final class Ledger {
    static final byte[] HEAD_KEY = {'h', 'e', 'a', 'd'};

    /** The block whose accounts were imported, if any were. */
    static final byte[] BASE_KEY = {'b', 'a', 's', 'e'};

    /** Lowest height whose block can still be undone. */
    static final byte[] UNDO_KEY = {'u', 'n', 'd', 'o'};

    /** Undo records deleted per block. It is more than one, so that a lowered limit takes effect over time. */
    private static final int DROPPED_PER_BLOCK = 4;

    private final Genesis genesis;
    private final ChainStorage storage;
    private final HeaderTree headers;
    private final StateRoots roots;
    private final StateStore state;
    private final int maxReorganisationDepth;
    private volatile ChainHead head;
    private volatile long baseHeight;

    /** Blocks at this height and above can be undone. Writer thread only. */
    private long undoFrom;

    /** Odd while storage, cached accounts and head are inconsistent. Only the writer thread sets it. */
    private volatile long version;

    /** The last valid block that was executed on the head's state. Writer thread only. */
    private @Nullable Executed executed;

    private record Executed(BlockHash block, StateOverlay changes) {}

    Ledger(
            Genesis genesis,
            ChainStorage storage,
            HeaderTree headers,
            HeaderRecord head,
            int maxReorganisationDepth,
            BackgroundWork work) {
        this.genesis = genesis;
        this.storage = storage;
        this.headers = headers;
        this.roots = new StateRoots(storage, work, genesis.spacingMillis());
        this.state = new StateStore(storage, roots);
        this.head = head.entry().asHead();
        byte[] base = storage.get(Column.META, BASE_KEY);
        this.baseHeight = base == null ? 0 : headers.require(BlockHash.of(base)).height();
        this.maxReorganisationDepth = maxReorganisationDepth;
        this.undoFrom = undoFrom(storage);
    }

    /** Lowest height whose block can still be undone, as a storage has it. */
    static long undoFrom(StorageReader reader) {
        byte[] stored = reader.get(Column.META, UNDO_KEY);
        return stored == null ? 1 : Records.decodeHeight(stored);
    }

    ChainHead head() {
        return head;
    }

    /** Height of the lowest block at which a branch may fork. */
    long lowestReachable() {
        return Math.max(undoFrom - 1, head.height() - maxReorganisationDepth);
    }

    boolean isCanonical(HeaderRecord record) {
        return record.height() <= head.height() && record.hash().equals(canonicalHash(storage, record.height()));
    }

    @Nullable
    BlockHash canonicalHash(long height) {
        // An import writes rows above the head before it moves it.
        return height > head.height() || headers.isGone(height) ? null : canonicalHash(storage, height);
    }

    /** See {@link ChainView#baseHeight}. Blocks up to it are never undone. */
    long baseHeight() {
        return Math.max(baseHeight, headers.lowest());
    }

    /** See {@link ChainView#awaitsState}. */
    boolean awaitsState() {
        return head.height() < headers.lowest();
    }

    /** The lowest block whose state the undo records lead to. */
    long lowestUndone() {
        return undoFrom - 1;
    }

    /** The stored accounts were replaced by those that the head has. */
    void accountsReplaced() {
        executed = null;
        state.forget();
    }

    /** Makes the block whose accounts were imported the head. */
    void install(HeaderUpdate update, HeaderRecord base, BucketRoots imported) {
        long before = version;
        version = before + 1;
        headers.commit(update);
        accountsReplaced();
        roots.restart(base.hash(), base.height(), imported);
        baseHeight = base.height();
        undoFrom = base.height() + 1;
        head = base.entry().asHead();
        version = before + 2;
    }

    /** Commits an update with which all blocks below the base are stored. */
    void dropBase(HeaderUpdate update) {
        update.batch().delete(Column.META, BASE_KEY);
        headers.commitFrom(0, update);
        baseHeight = 0;
    }

    private static @Nullable BlockHash canonicalHash(StorageReader reader, long height) {
        byte[] hash = reader.get(Column.CANONICAL, Records.height(height));
        return hash == null ? null : BlockHash.of(hash);
    }

    /** The state at the head. */
    StateStore state() {
        return state;
    }

    ChainView.AccountAtHead accountAtHead(PublicKey key) {
        long before = version;
        if ((before & 1) == 0) {
            AccountState account = state.account(key);
            ChainHead at = head;
            if (version == before) {
                return new ChainView.AccountAtHead(account, at);
            }
        }
        return storage.read(reader -> {
            HeadState stored = new HeadState(readHead(reader), reader);
            return new ChainView.AccountAtHead(stored.account(key), stored.head());
        });
    }

    <T> Optional<T> atHead(Function<HeadState, T> reading) {
        return storage.read(reader -> StateImport.isStoredIn(reader)
                ? Optional.empty()
                : Optional.of(reading.apply(new HeadState(readHead(reader), reader))));
    }

    private static ChainHead readHead(StorageReader reader) {
        byte[] hash = reader.get(Column.META, HEAD_KEY);
        HeaderRecord record = hash == null ? null : HeaderTree.read(reader, BlockHash.of(hash));
        if (record == null) {
            throw new StorageException("the store is damaged: it has no head");
        }
        return record.entry().asHead();
    }

    Optional<TransactionPosition> position(TransactionId id) {
        return storage.read(reader -> {
            byte[] value = reader.get(Column.POSITIONS, id.toBytes());
            if (value == null) {
                return Optional.empty();
            }
            Records.Place place = Records.decodePlace(value);
            return Optional.ofNullable(canonicalHash(reader, place.height()))
                    .filter(_ -> place.height() > baseHeight())
                    .map(block -> new TransactionPosition(block, place.height(), place.index()));
        });
    }

    StateRoots stateRoots() {
        return roots;
    }

    /**
     * The state root that the block on top of the head must carry: 32 zero bytes if it is not a checkpoint. Empty while
     * it is being computed.
     */
    Optional<Hash> nextStateRoot() {
        long height = head.height() + 1;
        return genesis.isCheckpoint(height)
                ? storedRoot(height - genesis.checkpointInterval())
                : Optional.of(Hash.ZERO);
    }

    /** Whether a crash prevented the state root of the last checkpoint from being stored. */
    boolean lacksStateRoot() {
        return storedRoot(head.height() - head.height() % genesis.checkpointInterval())
                .isEmpty();
    }

    boolean isAtCheckpoint() {
        return head.height() % genesis.checkpointInterval() == 0;
    }

    /** Rebuilds the checkpoint states after a restart. */
    void restoreStates() {
        roots.restore(
                head.height(),
                genesis.checkpointInterval(),
                undoFrom - 1,
                head.header().version() >= RulesVersion.REFUNDS);
    }

    /** From any thread. */
    List<CommittedState> committedStates() {
        List<CommittedState> committed = new ArrayList<>();
        for (CheckpointState kept : roots.kept()) {
            BlockHash committing = canonicalHash(kept.height() + genesis.checkpointInterval());
            HeaderRecord record = committing == null ? null : headers.peek(committing);
            if (record != null && kept.block().equals(canonicalHash(kept.height()))) {
                committed.add(new CommittedState(kept, record.header()));
            }
        }
        return committed;
    }

    private Optional<Hash> storedRoot(long height) {
        BlockHash block = canonicalHash(height);
        if (block == null) {
            throw new StorageException("the store is damaged: it has no canonical block at height " + height);
        }
        return roots.find(block);
    }

    /** Applies a block on top of the head, or says which rule it breaks and changes nothing. */
    Optional<Rejection> connect(HeaderRecord record, Block block) {
        return connect(headers.update(), record, block, () -> {});
    }

    /**
     * The same in one write with other changes.
     *
     * @param whenStored runs after the write, before {@link #head} shows the block
     */
    Optional<Rejection> connect(HeaderUpdate update, HeaderRecord record, Block block, Runnable whenStored) {
        Optional<Rejection> rejection = tryOut(block);
        if (rejection.isPresent()) {
            return rejection;
        }
        StateOverlay changes = Objects.requireNonNull(executed).changes();
        update.replace(record.with(BlockState.CONNECTED, true));
        StorageBatch batch = update.batch();
        stagePositions(block, batch);
        Redemptions.stageConnected(block, changes, storage, batch);
        ShopIssues.stageConnected(block, changes, storage, batch);
        batch.put(Column.UNDO, block.hash().toBytes(), Records.encodeUndo(changes.previous()))
                .put(
                        Column.CANONICAL,
                        Records.height(block.height()),
                        block.hash().toBytes());
        long keptFrom = dropOldUndo(block.height(), batch);
        moveHead(update, changes.changed(), record, whenStored);
        undoFrom = keptFrom;
        requestStateRoot();
        return Optional.empty();
    }

    /** R-H4: the state root commits to the accounts one interval earlier. */
    private Optional<Rejection> checkStateRoot(Block block) {
        Hash stateRoot = nextStateRoot()
                .orElseThrow(() -> new IllegalStateException("the block must wait until the state root is computed"));
        if (!genesis.isCheckpoint(block.height())
                || stateRoot.equals(block.header().stateRoot())) {
            return Optional.empty();
        }
        return BodyRules.rejected(
                RejectionReason.WRONG_STATE_ROOT,
                "the block has state root " + block.header().stateRoot() + ", the accounts have " + stateRoot);
    }

    /**
     * Says which rule a block on top of the head breaks, and stores nothing. The changes of a valid block are kept
     * until another one is tried or the head moves, so that {@link #connect} does not execute it again.
     */
    Optional<Rejection> tryOut(Block block) {
        if (executed != null && executed.block().equals(block.hash())) {
            return Optional.empty();
        }
        StateOverlay changes = new StateOverlay(state);
        Optional<Rejection> rejection = checkStateRoot(block).or(() -> StateTransition.apply(block, genesis, changes));
        if (rejection.isEmpty()) {
            executed = new Executed(block.hash(), changes);
        }
        return rejection;
    }

    /** Deletes a few undo records per block that no reorganisation can need, which limits their number. */
    private long dropOldUndo(long newHeight, StorageBatch batch) {
        long wanted = Math.max(1, newHeight - undoRecordsNeeded() + 1);
        long kept = undoFrom;
        for (int dropped = 0; kept < wanted && dropped < DROPPED_PER_BLOCK; dropped++, kept++) {
            BlockHash old = canonicalHash(kept);
            if (old != null) {
                batch.delete(Column.UNDO, old.toBytes());
            }
        }
        if (kept != undoFrom) {
            batch.put(Column.META, UNDO_KEY, Records.height(kept));
        }
        return kept;
    }

    private long undoRecordsNeeded() {
        long interval = genesis.checkpointInterval();
        long depth = maxReorganisationDepth;
        if (genesis.quorum().isPresent()) {
            // Final blocks stay. Their records only rebuild the kept states after a restart.
            depth = Math.min(depth, StateRoots.ALWAYS_KEPT * Math.min(interval, depth));
        }
        // After a crash the head may return to the last checkpoint, regardless of the limit.
        return Math.max(depth, interval);
    }

    /** Undoes the head block. */
    void disconnect(Block block) {
        BlockHash hash = head.hash();
        byte[] undo = storage.get(Column.UNDO, hash.toBytes());
        if (undo == null || !block.hash().equals(hash)) {
            throw new StorageException("the store is damaged: block " + hash + " cannot be undone");
        }
        List<StateEntry> restored = Records.decodeUndo(undo);
        HeaderUpdate update = headers.update();
        StorageBatch batch = update.batch();
        block.transactions()
                .forEach(transaction ->
                        batch.delete(Column.POSITIONS, transaction.id().toBytes()));
        Redemptions.stageDisconnected(block, state, storage, batch);
        ShopIssues.stageDisconnected(block, state, storage, batch);
        batch.delete(Column.UNDO, hash.toBytes()).delete(Column.CANONICAL, Records.height(block.height()));
        moveHead(update, restored, headers.require(block.header().parent()), () -> {});
    }

    private void moveHead(HeaderUpdate update, List<StateEntry> changed, HeaderRecord newHead, Runnable whenStored) {
        executed = null;
        StorageBatch batch = update.batch();
        BitSet buckets = state.stage(changed, batch);
        batch.put(Column.META, HEAD_KEY, newHead.hash().toBytes());
        long before = version;
        version = before + 1;
        headers.commit(update);
        whenStored.run();
        state.stored(changed, buckets);
        head = newHead.entry().asHead();
        version = before + 2;
    }

    static void stagePositions(Block block, StorageBatch batch) {
        List<Transaction> transactions = block.transactions();
        for (int i = 0; i < transactions.size(); i++) {
            batch.put(
                    Column.POSITIONS,
                    transactions.get(i).id().toBytes(),
                    Records.encode(new Records.Place(block.height(), i)));
        }
    }

    /** The checkpoint one interval above needs the root over the current accounts. */
    void requestStateRoot() {
        if (isAtCheckpoint()) {
            roots.request(head.hash(), head.height());
        }
    }
}
