package dev.rensa.node.mempool;

import dev.rensa.node.chain.Account;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.HeadState;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BranchTip;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.CompactTarget;
import dev.rensa.protocol.work.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A ledger without rules or work. Tests add and undo blocks directly. */
final class FakeChain implements ChainView {

    private static final CompactTarget EASY = CompactTarget.fromHex("207fffff");

    private final Genesis genesis;
    private final BlockHash networkHash;
    private final Map<PublicKey, Account> accounts = new HashMap<>();
    private final Map<TransactionId, TransactionPosition> positions = new HashMap<>();
    private final Map<StateKey, StateEntry> others = new HashMap<>();
    private final List<Block> blocks = new ArrayList<>();

    private long reads;

    FakeChain(long minimumFee) {
        this(minimumFee, 4_194_304);
    }

    FakeChain(long minimumFee, int maxBlockBytes) {
        genesis = new Genesis(
                "test",
                "rns",
                "RNS",
                1_000,
                EASY,
                EASY,
                Retargeting.NONE,
                5_000,
                600_000,
                Amount.ofMon(50),
                1_000_000,
                100,
                maxBlockBytes,
                Amount.ofMon(minimumFee),
                List.of());
        blocks.add(genesis.block0());
        networkHash = genesis.networkHash();
    }

    int networkId() {
        return Genesis.networkId(networkHash);
    }

    void fund(PublicKey key, long mon) {
        accounts.put(key, new Account(Amount.ofMon(mon), account(key).nextNonce()));
    }

    /** How many entries were read. */
    long reads() {
        return reads;
    }

    /** Applies transactions of any version with the real rules, and puts their block on top. */
    ChainChange execute(List<Transaction> transactions, BlockContext context) {
        StateOverlay state = new StateOverlay(this);
        for (Transaction transaction : transactions) {
            if (StateTransition.apply(transaction, context, state) instanceof ExecutionResult.Rejected rejected) {
                throw new AssertionError(rejected.rejection());
            }
        }
        for (StateEntry entry : state.changed()) {
            if (entry instanceof AccountState account) {
                accounts.put(account.key(), new Account(account.balance(), account.nextNonce()));
            } else {
                others.put(entry.stateKey(), entry);
            }
        }
        ChainHead fork = head();
        return new ChainChange(fork, List.of(), List.of(append(transactions)), head());
    }

    /** Puts a block on top and tells the change. */
    ChainChange connect(List<Transaction> transactions) {
        ChainHead fork = head();
        Block block = add(transactions);
        return new ChainChange(fork, List.of(), List.of(block), head());
    }

    /** Takes the newest blocks back and puts others in their place. */
    ChainChange reorganise(int depth, List<List<Transaction>> replacement) {
        List<Block> disconnected = new ArrayList<>();
        for (int i = 0; i < depth; i++) {
            disconnected.add(takeBack());
        }
        ChainHead fork = head();
        List<Block> connected = replacement.stream().map(this::add).toList();
        return new ChainChange(fork, disconnected, connected, head());
    }

    private Block append(List<Transaction> transactions) {
        BlockHeader header = new BlockHeader(
                blocks.size(),
                blocks.getLast().hash(),
                Block.transactionsRoot(transactions),
                Hash.ZERO,
                1_000 + blocks.size(),
                EASY,
                Offers.key("miner"),
                0);
        Block block = new Block(header, transactions);
        for (int i = 0; i < transactions.size(); i++) {
            positions.put(transactions.get(i).id(), new TransactionPosition(block.hash(), block.height(), i));
        }
        blocks.add(block);
        return block;
    }

    private Block add(List<Transaction> transactions) {
        for (Transaction each : transactions) {
            CoinTransaction transaction = (CoinTransaction) each;
            AccountState sender = account(transaction.sender());
            accounts.put(
                    transaction.sender(),
                    new Account(sender.balance().minus(transaction.cost()), transaction.nonce() + 1));
            AccountState recipient = account(transaction.recipient());
            accounts.put(
                    transaction.recipient(),
                    new Account(recipient.balance().plus(transaction.amount()), recipient.nextNonce()));
        }
        return append(transactions);
    }

    private Block takeBack() {
        Block block = blocks.removeLast();
        for (Transaction each : block.transactions().reversed()) {
            CoinTransaction transaction = (CoinTransaction) each;
            AccountState sender = account(transaction.sender());
            accounts.put(
                    transaction.sender(), new Account(sender.balance().plus(transaction.cost()), transaction.nonce()));
            AccountState recipient = account(transaction.recipient());
            accounts.put(
                    transaction.recipient(),
                    new Account(recipient.balance().minus(transaction.amount()), recipient.nextNonce()));
            positions.remove(transaction.id());
        }
        return block;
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
        Block tip = blocks.getLast();
        return new ChainHead(tip.hash(), tip.header(), Work.ZERO);
    }

    @Override
    public ChainHead bestHeader() {
        return head();
    }

    @Override
    public Optional<BlockEntry> find(BlockHash hash) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<BlockHash> canonicalHash(long height) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Block> block(BlockHash hash) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<TransactionPosition> position(TransactionId id) {
        return Optional.ofNullable(positions.get(id));
    }

    @Override
    public StateEntry entry(StateKey key) {
        reads++;
        if (!(key instanceof AccountKey(PublicKey owner))) {
            return others.getOrDefault(key, key.absent());
        }
        Account account = accounts.getOrDefault(owner, Account.EMPTY);
        return new AccountState(owner, account.balance(), account.nextNonce());
    }

    @Override
    public AccountAtHead accountAtHead(PublicKey key) {
        return new AccountAtHead(account(key), head());
    }

    @Override
    public <T> Optional<T> atHead(Function<HeadState, T> reading) {
        throw new UnsupportedOperationException("the mempool reads no indexes");
    }

    @Override
    public Optional<BlockEntry> bestAt(long height) {
        throw new UnsupportedOperationException("the mempool never asks for it");
    }

    @Override
    public long baseHeight() {
        return 0;
    }

    @Override
    public boolean isImporting() {
        return false;
    }

    @Override
    public boolean isBaseContested() {
        return false;
    }

    @Override
    public List<CommittedState> committedStates() {
        throw new UnsupportedOperationException("the mempool never asks for it");
    }

    @Override
    public List<BlockHash> locator() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<BlockHeader> headersAfter(List<BlockHash> locator, int limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MissingRange missing() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<BlockEntry> missingBodies(long from, long to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<byte[]> storedBody(BlockHash hash) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<BranchTip> branchTips() {
        throw new UnsupportedOperationException();
    }
}
