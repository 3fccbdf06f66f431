package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.BranchTip;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.chain.storage.WriteGuard;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The stored parts of a {@link Chain}, and the reads that any thread may make. {@link Chain} adds the writer's methods. */
public abstract sealed class StoredChain implements ChainView permits Chain {

    final HeaderTree headers;
    final BlockBodies bodies;
    final Ledger ledger;
    final BestBranch bestBranch;
    final StateImport imports;
    final ForkChoice forkChoice;
    final WriteGuard guard = new WriteGuard();

    private final Genesis genesis;
    private final BlockHash networkHash;
    private final BranchQueries branches;

    StoredChain(
            Genesis genesis,
            BlockHash networkHash,
            ChainStorage storage,
            int maxReorganisationDepth,
            BackgroundWork work) {
        this.genesis = genesis;
        this.networkHash = networkHash;
        this.headers = new HeaderTree(storage);
        this.bodies = new BlockBodies(storage);
        HeaderRecord head = storedTip(storage, Ledger.HEAD_KEY);
        this.ledger = new Ledger(genesis, storage, headers, head, maxReorganisationDepth, work);
        this.bestBranch = new BestBranch(storage, headers, storedTip(storage, BestBranch.TIP_KEY), head);
        this.imports = new StateImport(storage, headers, bestBranch, guard);
        this.forkChoice = new ForkChoice(storage, headers, bodies, ledger, bestBranch, imports, maxReorganisationDepth);
        this.branches = new BranchQueries(headers, ledger, bestBranch);
    }

    private HeaderRecord storedTip(StorageReader storage, byte[] key) {
        byte[] hash = storage.get(Column.META, key);
        if (hash == null) {
            throw new StorageException("the store is damaged: it has no tip");
        }
        return headers.require(BlockHash.of(hash));
    }

    @Override
    public Genesis genesis() {
        return genesis;
    }

    @Override
    public BlockHash networkHash() {
        return networkHash;
    }

    @Override
    public ChainHead head() {
        return ledger.head();
    }

    @Override
    public ChainHead bestHeader() {
        return bestBranch.tip().entry().asHead();
    }

    @Override
    public Optional<BlockEntry> find(BlockHash hash) {
        return Optional.ofNullable(headers.peek(hash))
                .filter(record -> !headers.isGone(record.height()))
                .map(HeaderRecord::entry);
    }

    @Override
    public Optional<BlockHash> canonicalHash(long height) {
        return height < 0 ? Optional.empty() : Optional.ofNullable(ledger.canonicalHash(height));
    }

    @Override
    public Optional<Block> block(BlockHash hash) {
        return Optional.ofNullable(headers.peek(hash))
                .filter(record -> record.height() == 0 || record.height() > headers.lowest())
                .map(bodies::find);
    }

    @Override
    public Optional<byte[]> storedBody(BlockHash hash) {
        return Optional.ofNullable(bodies.stored(hash));
    }

    @Override
    public Optional<TransactionPosition> position(TransactionId id) {
        return ledger.position(id);
    }

    @Override
    public StateEntry entry(StateKey key) {
        return ledger.state().entry(key);
    }

    @Override
    public StateReader stateForWriter() {
        return ledger.state()::entryForWriter;
    }

    @Override
    public AccountAtHead accountAtHead(PublicKey key) {
        return ledger.accountAtHead(key);
    }

    @Override
    public <T> Optional<T> atHead(Function<HeadState, T> reading) {
        return ledger.atHead(reading);
    }

    @Override
    public Optional<BlockEntry> bestAt(long height) {
        BlockHash hash = height < 0 || height > bestHeader().height() ? null : bestBranch.hashAt(height);
        return hash == null ? Optional.empty() : find(hash);
    }

    @Override
    public long baseHeight() {
        return ledger.baseHeight();
    }

    @Override
    public long lowestHeight() {
        return headers.lowest();
    }

    @Override
    public boolean isImporting() {
        return imports.isUnderWay();
    }

    @Override
    public boolean isBaseContested() {
        return forkChoice.isBaseContested();
    }

    @Override
    public List<CommittedState> committedStates() {
        return ledger.committedStates();
    }

    @Override
    public List<BlockHash> locator() {
        return locatorFrom(Long.MAX_VALUE);
    }

    /** A locator that is dense at a height, for a peer whose chain ends there. */
    public List<BlockHash> locatorFrom(long height) {
        return bestBranch.locator(Math.min(height, bestBranch.tip().height()));
    }

    @Override
    public List<BlockHeader> headersAfter(List<BlockHash> locator, int limit) {
        return branches.headersAfter(locator, limit);
    }

    @Override
    public MissingRange missing() {
        return bestBranch.missing();
    }

    @Override
    public List<BlockEntry> missingBodies(long from, long to) {
        return bestBranch.missingBodies(from, to);
    }

    @Override
    public List<BranchTip> branchTips() {
        return branches.branchTips();
    }

    /** Why a block is invalid; empty for one that is not, or is unknown. */
    public Optional<Rejection> rejectionOf(BlockHash block) {
        return find(block)
                .filter(entry -> entry.state() == BlockState.INVALID)
                .map(entry -> forkChoice.rejectionOf(block));
    }
}
