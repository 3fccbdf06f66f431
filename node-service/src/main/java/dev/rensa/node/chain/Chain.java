package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.block.UncheckedBlock;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * The ledger of one node. It validates headers and blocks, follows the best branch, and serves reads.
 *
 * <p>Only the writer thread may call modifying methods and {@link #template}. Any thread may call the methods of
 * {@link ChainView}. A {@link StorageException} from a modifying method is a local failure. All later writes fail, and
 * the process should exit and reopen the storage.
 */
public final class Chain extends StoredChain {

    /** How far a block may be dated ahead of the validating node's clock: R-H6 of docs/internals/protocol.md. */
    public static final long MAX_FUTURE_MILLIS = ProofOfWork.MAX_FUTURE_MILLIS;

    private final Consensus consensus;
    private final HeaderRules headerRules;
    private final BodyRules bodyRules;
    private final BodyIntake bodyIntake;
    private final NextBlock nextBlock;
    private final SnapshotInstaller installer;
    private final History history;
    private final Backfill backfill;

    private Chain(
            Genesis genesis,
            Block block0,
            ChainStorage storage,
            int maxReorganisationDepth,
            BackgroundWork work,
            Consensus consensus) {
        super(genesis, block0.hash(), storage, maxReorganisationDepth, work);
        this.consensus = consensus;
        this.headerRules = new HeaderRules(genesis, consensus);
        this.bodyRules = new BodyRules(genesis, Genesis.networkId(block0.hash()));
        this.bodyIntake = new BodyIntake(headers, bodies, bodyRules, ledger, bestBranch, forkChoice);
        this.nextBlock = new NextBlock(this, consensus, bodyRules, this::intake);
        this.installer = new SnapshotInstaller(
                genesis, storage, headers, ledger, bestBranch, forkChoice, bodyIntake, imports, guard);
        this.history = new History(this, storage, consensus.baseRules());
        this.backfill = new Backfill(this, storage);
        if (!imports.isUnderWay() && !ledger.awaitsState()) {
            ledger.restoreStates();
            forkChoice.returnToMissingRoot();
        }
    }

    /** Opens a chain whose blocks are mined. It computes state roots within the calls that ask for them. */
    public static Chain open(Genesis genesis, ChainStorage storage, int maxReorganisationDepth) {
        return open(genesis, storage, maxReorganisationDepth, BackgroundWork.AT_ONCE, new ProofOfWork(genesis));
    }

    /**
     * Opens the chain that the storage holds, or begins it at the genesis, and moves on to the best branch whose bodies
     * are stored.
     *
     * @param maxReorganisationDepth maximum number of blocks that are ever abandoned for a better branch, at least 1
     * @param work where state roots are computed
     * @param consensus how this network agrees
     * @throws StorageException if the storage fails, is damaged or holds another network
     */
    public static Chain open(
            Genesis genesis,
            ChainStorage storage,
            int maxReorganisationDepth,
            BackgroundWork work,
            Consensus consensus) {
        if (maxReorganisationDepth < 1) {
            throw new IllegalArgumentException("max-reorg-depth must be at least 1, not " + maxReorganisationDepth);
        }
        Block block0 = genesis.block0();
        GenesisState.ensure(genesis, block0, storage);
        Chain chain = new Chain(genesis, block0, storage, maxReorganisationDepth, work, consensus);
        while (!chain.advance().isEmpty()) {
            // Finish a long move of the head that a crash interrupted.
        }
        return chain;
    }

    /**
     * Validates consecutive headers that start at a known parent. Stores them if their branch comes close to the head's
     * work.
     */
    public HeaderOutcome acceptHeaders(List<BlockHeader> offered, long nowMillis) {
        return guard.writing(() -> intake().accept(offered, false, nowMillis));
    }

    /** See {@link Consensus#trustedHeight}. */
    public long trustedHeight() {
        return consensus.trustedHeight();
    }

    /** Validates headers on top of a branch that showed too little work so far. Nothing is stored. */
    public HeaderOutcome extend(HeaderBranch branch, List<BlockHeader> offered, long nowMillis) {
        return guard.writing(() -> intake().extend(branch, offered, nowMillis));
    }

    /** Stores headers that were seen to lead to enough work: those of a {@link HeaderOutcome.Proven} branch. */
    public HeaderOutcome acceptProven(List<BlockHeader> offered, long nowMillis) {
        return guard.writing(() -> intake().accept(offered, true, nowMillis));
    }

    private HeaderIntake intake() {
        return new HeaderIntake(headers, headerRules, consensus, forkChoice, bestBranch);
    }

    /**
     * Validates a block whose signatures were checked, stores it and follows the best branch.
     *
     * <p>One call moves the head by at most 1,024 blocks or 64 MiB. {@link #advance} continues from there.
     */
    public BlockOutcome acceptBlock(Block block, long nowMillis) {
        return guard.writing(() -> {
            Optional<List<ChainChange>> changes = nextBlock.connect(block, nowMillis);
            if (changes.isPresent()) {
                return new BlockOutcome.Connected(changes.get());
            }
            HeaderOutcome outcome = acceptHeaders(List.of(block.header()), nowMillis);
            return switch (outcome) {
                case HeaderOutcome.Rejected(int index, Rejection rejection) ->
                    new BlockOutcome.Rejected(rejection, List.of());
                case HeaderOutcome.Accepted(int added, BlockEntry last) -> bodyIntake.accept(block);
                case HeaderOutcome.Unproven _, HeaderOutcome.Proven _ ->
                    new BlockOutcome.Rejected(forkChoice.tooLittleWork(), List.of());
            };
        });
    }

    /** Decodes a body and checks it against its header, without accounts and signatures. From any thread. */
    public PreparedBlock prepare(UncheckedBlock unchecked) {
        return bodyRules.prepare(unchecked);
    }

    /** The same for a block that was rebuilt from known transactions. From any thread. */
    public PreparedBlock prepare(Block block) {
        return bodyRules.prepare(block);
    }

    /**
     * Validates a block on top of the head as if it were connected, and stores nothing. Its signatures were checked. If
     * it is accepted next, it is not executed again.
     *
     * @throws IllegalStateException if {@link #isTemplateReady} is false
     */
    public Optional<Rejection> tryOut(CheckedBlock checked, long nowMillis) {
        return guard.writing(() -> {
            nextBlock.expect(checked);
            Block block = checked.block();
            HeaderRecord head = headers.require(ledger.head().hash());
            return headerRules
                    .check(block.header(), block.hash(), head, nowMillis, headers::require)
                    .or(() -> ledger.tryOut(block));
        });
    }

    /** Stores a block whose header is known and whose signatures were checked too, and follows the best branch. */
    public BlockOutcome accept(CheckedBlock checked) {
        return guard.writing(() -> bodyIntake.accept(checked));
    }

    /** The import of a snapshot; see {@link #installer}. */
    public StateImport stateImport() {
        return imports;
    }

    /** Begins and ends an import. */
    public SnapshotInstaller installer() {
        return installer;
    }

    /** Deletes old blocks. */
    public History history() {
        return history;
    }

    /** Stores and serves the blocks below a base. */
    public Backfill backfill() {
        return backfill;
    }

    /** See {@link Consensus#baseRules}. */
    public Optional<BaseRules> baseRules() {
        return consensus.baseRules();
    }

    @Override
    public Optional<byte[]> proveBase(long checkpoint, long trustedHeight) {
        return baseRules().flatMap(rules -> rules.prove(this, checkpoint, trustedHeight));
    }

    @Override
    public Optional<byte[]> proveState(long height) {
        return baseRules().flatMap(rules -> rules.proveState(this, height));
    }

    /**
     * Keeps the head from moving while a snapshot may still arrive. While bodies are held, none is reported as missing,
     * received ones are only stored, and there is no template. {@link #advance} continues after the hold ends.
     */
    public void holdBodies(boolean hold) {
        bestBranch.holdBodies(hold);
    }

    /**
     * Marks a block and its descendants as invalid. It is for a body that matches its header but fails a check made
     * elsewhere, such as a signature. Block 0 and blocks with unknown headers are ignored.
     *
     * @return how the canonical chain moved
     */
    public List<ChainChange> invalidate(BlockHash block, Rejection why) {
        return guard.writing(() -> {
            HeaderRecord record = headers.find(block);
            if (record == null || record.isInvalid() || record.height() <= headers.lowest()) {
                return List.of();
            }
            return bodyIntake.invalidate(record, why);
        });
    }

    /** Continues towards the best branch where the last call stopped at its bound; empty when the head is there. */
    public List<ChainChange> advance() {
        return guard.writing(() -> forkChoice.advance().changes());
    }

    /**
     * Whether the head stopped below a block whose state root is still being computed. It may have less work than it
     * had before, so it should not be announced yet.
     */
    public boolean waitsForStateRoot() {
        return forkChoice.waitsForRoot();
    }

    /**
     * Sets the listener for when {@link #advance} can continue, after {@link #waitsForStateRoot} was true. It is called
     * on the writer thread, outside of any other call of this class.
     */
    public void whenStateRootIsComputed(Runnable listener) {
        ledger.stateRoots().whenComputed(() -> {
            if (forkChoice.waitsForRoot()) {
                listener.run();
            }
        });
    }

    /**
     * Whether the next block's state root is available to {@link #template}. At checkpoints it must be computed first.
     */
    public boolean isTemplateReady() {
        return !imports.isUnderWay()
                && !bestBranch.isHeld()
                && ledger.nextStateRoot().isPresent();
    }

    /**
     * The required header fields of a block on top of the head.
     *
     * @throws IllegalStateException if {@link #isTemplateReady} is false
     */
    public HeaderTemplate template(long nowMillis) {
        return template(head().header().version(), nowMillis);
    }

    /** The same under given rules. They differ from the head's only in the block that switches. */
    public HeaderTemplate template(int rules, long nowMillis) {
        HeaderRecord parent = headers.require(ledger.head().hash());
        return new HeaderTemplate(
                rules,
                parent.height() + 1,
                parent.hash(),
                headerRules.requiredTarget(parent),
                Math.max(nowMillis, HeaderRules.earliestMillis(rules, parent, headers::require)),
                ledger.nextStateRoot()
                        .orElseThrow(
                                () -> new IllegalStateException("the next block's state root is not computed yet")));
    }

    /**
     * How long no block can follow the head, because the blocks before it are dated too far ahead of this time; else 0.
     */
    public long blockedMillis(long nowMillis) {
        HeaderRecord parent = headers.require(ledger.head().hash());
        long earliest = HeaderRules.earliestMillis(parent.header().version(), parent, headers::require);
        return Math.max(0, earliest - MAX_FUTURE_MILLIS - nowMillis);
    }
}
