package dev.rensa.node.simulation;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.FaultyStorage;
import dev.rensa.node.chain.ProofOfWork;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.core.NodeCore;
import dev.rensa.node.core.NodeListener;
import dev.rensa.node.lab.Lab;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.SenderView;
import dev.rensa.node.mining.BlockAssembler;
import dev.rensa.node.mining.BlockTemplate;
import dev.rensa.node.mining.NonceSearch;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.quorum.ValidatorLab;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.RulesSwitch;
import dev.rensa.node.quorum.time.Clocks;
import dev.rensa.node.snapshot.HistoryPolicy;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.node.snapshot.SyncMode;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A node's machine: the disk stays, the process comes and goes, the clock is a little wrong. */
final class SimulatedNode implements NodeListener {

    /** Longest time that one piece of work beside the writer takes. */
    static final long MAX_WORK_MILLIS = 20;

    private final World world;
    private final int index;
    private final PrivateKey secret;
    private final NodeKey key;
    private FaultyStorage storage;
    private long skewMillis;
    private final Mischief mischief;
    private HistoryPolicy history;
    private final Random random;

    /** When the last piece of work beside the writer ends. */
    private long workedUntilMillis;

    /** Of its own, so that how long work takes changes nothing else. */
    private final Random workTime;

    private final Deque<Background<?>> background = new ArrayDeque<>();
    private Optional<VotingConsensus> votes = Optional.empty();
    private Optional<TrustedBlock> trusted = Optional.empty();
    private Optional<QuorumNode> quorum = Optional.empty();
    private Optional<ValidatorLab> validatorLab = Optional.empty();
    private Chain chain;
    private AdjustedClock ledgerClock;
    private Mempool mempool;
    private NodeCore core;
    private Lab lab;
    private int life;
    private int signatureChecks;

    /** How many names it has gone by, if it changes them. */
    private long names;

    private int refusedBranches;
    private boolean up;

    /** The setting that arms it. */
    private int armedRules;

    /** Whether the lab has made its validator lie, or another node has its key. */
    private boolean mayContradictItself;

    /** Reports the votes that it has signed, once they are stored or sent. A crash before that voids them. */
    private final List<Runnable> signed = new ArrayList<>();

    private long commitsAtSigning;

    /** The canonical chain as its changes tell it. */
    private final List<BlockHash> told = new ArrayList<>();

    SimulatedNode(
            World world,
            int index,
            PrivateKey secret,
            long skewMillis,
            Mischief mischief,
            boolean joinsFromSnapshot,
            Random random) {
        this.world = world;
        this.index = index;
        this.secret = secret;
        this.key = new NodeKey(secret.publicKey());
        this.skewMillis = skewMillis;
        this.mischief = mischief;
        this.history = new HistoryPolicy(
                joinsFromSnapshot ? SyncMode.SNAPSHOT : SyncMode.FULL, Optional.empty(), secret.publicKey());
        this.random = random;
        this.workTime = new Random(index);
        this.storage = emptyDisk();
        if (!mischief.isNone()) {
            world.audit().markAsMalicious(secret.publicKey());
        }
    }

    private FaultyStorage emptyDisk() {
        FaultyStorage disk = new FaultyStorage(new InMemoryStorage());
        return world.money().genesis().quorum().isPresent() ? disk.withWriteCache() : disk;
    }

    static PrivateKey keyOf(int index) {
        return Money.key(100_000 + index);
    }

    /** Starts a process on what the disk holds. It may die while it does. */
    void start() {
        storage.repair();
        life++;
        up = true;
        run(() -> {
            background.clear();
            Genesis genesis = world.money().genesis();
            votes = genesis.quorum().map(_ -> new VotingConsensus(genesis, genesis.networkHash(), storage));
            chain = votes.map(consensus ->
                            Chain.open(genesis, storage, world.maxReorganisationDepth(), this::computeRoot, consensus))
                    .orElseGet(() -> Chain.open(
                            genesis,
                            storage,
                            world.maxReorganisationDepth(),
                            this::computeRoot,
                            new ProofOfWork(genesis)));
            trusted.ifPresent(this::trust);
            InstantSource clock = () -> Instant.ofEpochMilli(world.schedule().nowMillis() + skewMillis);
            ledgerClock = new AdjustedClock(chain, clock);
            mempool = new Mempool(chain, ledgerClock, world.mempoolLimits(), this);
            int thisLife = life;
            Timers timers = (delay, task) -> world.schedule().after(delay, () -> {
                if (up && life == thisLife) {
                    run(task);
                }
            });
            core = new NodeCore(
                    chain,
                    mempool,
                    signatures(),
                    this::work,
                    this::work,
                    clock,
                    new Random(random.nextLong()),
                    timers,
                    history,
                    (_, _) -> false,
                    this);
            quorum = votes.map(consensus -> takePart(consensus, timers));
            validatorLab = quorum.map(it -> new ValidatorLab(it, votes.orElseThrow(), self(), storage));
            lab = new Lab(validatorLab.<PeerEvents>map(it -> it).orElse(core), clock, timers, Random::new);
            readTold();
            world.trace().add(this + " starts at " + Words.shorten(chain.head().hash()));
            if (!chain.isImporting()) {
                world.observer().started(this);
            }
            core.start();
            quorum.filter(_ -> life == 1 && world.marksFirstStartOf(this)).ifPresent(QuorumNode::markFirstStart);
            quorum.ifPresent(it -> world.isNewNetwork().ifPresent(it::expectNewNetwork));
            quorum.ifPresent(QuorumNode::start);
        });
    }

    private QuorumNode takePart(VotingConsensus consensus, Timers timers) {

        return new QuorumNode(
                chain,
                consensus,
                storage,
                mempool,
                signatures(),
                core,
                core.relay(),
                block -> core.mined(block, _ -> {}),
                self(),
                new Clocks(ledgerClock, world.schedule()::nowMillis, timers, world.stepLimit()),
                new Random(random.nextLong()),
                world.validatorEvents(this));
    }

    private QuorumNode.Self self() {
        return new QuorumNode.Self(
                secret.publicKey(),
                this::sign,
                hash -> Schnorr.sign(secret, hash, new byte[32]),
                Money.miner(index),
                armedRules,
                world.hasLabClocks());
    }

    private Vote sign(VoteStatement statement) {
        Vote vote = Vote.sign(statement, chain.networkHash(), secret);
        long next = height() + 1;
        Validators validators = epoch().validators();
        if (storage.storedCommits() > commitsAtSigning) {
            releaseVotes();
        }
        commitsAtSigning = storage.storedCommits();
        signed.add(() -> world.audit().signed(vote, next, validators));
        return vote;
    }

    /** Called when it sends something. */
    void releaseVotes() {
        signed.forEach(Runnable::run);
        signed.clear();
    }

    /** Orders its lab to let its validator lie, or to end that. */
    void behave(ValidatorBehaviour behaviour) {
        if (behaviour == ValidatorBehaviour.TWO_FACED) {
            markAsFaulty();
        }
        run(() -> validatorLab.orElseThrow().behave(behaviour));
    }

    /** Its key may sign votes that contradict each other. */
    void markAsFaulty() {
        mayContradictItself = true;
        world.audit().markAsMalicious(secret.publicKey());
    }

    void trust(TrustedBlock block) {
        votes.orElseThrow().trust(block, Instant.ofEpochMilli(world.schedule().nowMillis()));
    }

    /** Starts it with a setting that stays on. */
    void restartWith(TrustedBlock block) {
        kill();
        trusted = Optional.of(block);
        start();
    }

    /** Starts it with {@code rensa.sync.mode} and {@code rensa.history.window}. */
    void restartWith(SyncMode mode, Optional<Duration> window) {
        kill();
        history = new HistoryPolicy(mode, window, secret.publicKey());
        start();
    }

    /** Its volume is replaced by a copy of a store while it is down. */
    void replaceDisk(StorageReader store) {
        loseDisk();
        storage.commit(rowsOf(store));
        storage.sync();
    }

    InMemoryStorage copyOfDisk() {
        InMemoryStorage copy = new InMemoryStorage();
        copy.commit(rowsOf(storage));
        return copy;
    }

    private static StorageBatch rowsOf(StorageReader store) {
        StorageBatch all = new StorageBatch();
        for (Column column : Column.values()) {
            store.scan(column, new byte[0], null, (row, value) -> all.put(column, row, value));
        }
        return all;
    }

    VotingConsensus consensus() {
        return votes.orElseThrow();
    }

    /** Headers that it has given up count as zero. */
    private void readTold() {
        told.clear();
        for (long height = 0; height <= chain.head().height(); height++) {
            told.add(chain.canonicalHash(height).orElse(BlockHash.ZERO));
        }
    }

    /** Starts it with {@code rensa.arm-rules}. */
    void restartArmedFor(int rules) {
        kill();
        armedRules = rules;
        start();
    }

    AdjustedClock ledgerClock() {
        return ledgerClock;
    }

    long nextNonceOf(PublicKey sender) {
        return mempool.sender(sender)
                .map(SenderView::pendingNextNonce)
                .orElse(chain.account(sender).nextNonce());
    }

    RulesSwitch rulesSwitch() {
        return quorum.orElseThrow().rules();
    }

    /** The version of its head. */
    int rules() {
        return chain.head().header().version();
    }

    boolean hasAllBodies() {
        return chain.head().equals(chain.bestHeader());
    }

    EpochState epoch() {
        return votes.orElseThrow().state();
    }

    long height() {
        return chain.head().height();
    }

    /** The slot that it works on. */
    long slot() {
        return quorum.orElseThrow().role().slot();
    }

    /** Whether it votes, or is a follower. */
    boolean isDoingItsPart() {
        ConsensusRole role = quorum.orElseThrow().role();
        return role.isVoting() || (height() > 0 && !role.isValidator());
    }

    List<PublicKey> validators() {
        return votes.orElseThrow().state().validators().keys();
    }

    Optional<QuorumNode> quorum() {
        return quorum;
    }

    Optional<StandstillView> standstill() {
        return quorum().orElseThrow().role().standstill();
    }

    List<Certificate> certificatesFor(List<BlockHeader> headers) {
        return votes.orElseThrow().certificatesFor(headers);
    }

    /** The process dies this instant. */
    void kill() {
        if (up) {
            world.trace().add(this + " dies");
            up = false;
            world.observer().died(this);
            world.network().nodeDied(this);
        }
    }

    /** The process dies, and what it has not synced is lost. */
    void losePower() {
        kill();
        storage.losePower(random);
    }

    /** Its volume is lost while it is down. Its key comes from elsewhere. */
    void loseDisk() {
        kill();
        world.trace().add(this + " loses its disk");
        storage = emptyDisk();
        world.observer().forget(this);
    }

    /** Runs a piece of the process; a failing disk ends it. */
    void run(Runnable piece) {
        try {
            piece.run();
            releaseVotes();
        } catch (StorageException e) {
            if (storage.storedCommits() > commitsAtSigning) {
                releaseVotes();
            }
            signed.clear();
            kill();
            world.restartLater(this);
        }
    }

    /** Another thread: it works some time later, and tells still later, unless the process dies before. */
    private <T> void computeRoot(Supplier<T> work, Consumer<T> whenDone) {
        int thisLife = life;
        Background<T> piece = new Background<>(work, whenDone);
        background.add(piece);
        world.schedule().after(random.nextLong(world.maxBackgroundMillis()), () -> {
            if (up && life == thisLife) {
                piece.work();
                world.schedule().after(random.nextLong(world.maxBackgroundMillis()), () -> {
                    if (up && life == thisLife && background.remove(piece)) {
                        run(piece::tell);
                    }
                });
            }
        });
    }

    /** Lets background work end now, for a miner that has waited for it. */
    private void finishBackground() {
        while (!chain.isTemplateReady()) {
            Background<?> piece = background.remove();
            piece.work();
            piece.tell();
        }
    }

    /** Work that is done at one time and told of at another. */
    private static final class Background<T> {
        private final Supplier<T> work;
        private final Consumer<T> whenDone;
        private Optional<T> result = Optional.empty();

        Background(Supplier<T> work, Consumer<T> whenDone) {
            this.work = work;
            this.whenDone = whenDone;
        }

        void work() {
            if (result.isEmpty()) {
                result = Optional.of(work.get());
            }
        }

        void tell() {
            whenDone.accept(result.orElseThrow());
        }
    }

    /** Finds a block on top of its head, if it can. */
    void mine() {
        if (!up || core.snapshot().state() != SnapshotProgress.State.NONE) {
            return;
        }
        run(() -> {
            finishBackground();
            BlockTemplate template = BlockAssembler.assemble(
                    chain.template(world.schedule().nowMillis() + skewMillis),
                    world.money().genesis().maxBlockBytes(),
                    mempool,
                    Money.miner(index));
            if (mischief.minesForgeries()) {
                template = withForgery(template);
            }
            Block block = template.withNonce(
                    NonceSearch.search(template.header(), 0, Long.MAX_VALUE).orElseThrow());
            world.trace().add(this + " mines " + block.height() + " " + Words.shorten(block.hash()));
            core.mined(block, outcome -> {
                if (!(outcome instanceof BlockOutcome.Connected)) {
                    throw new AssertionError(this + " mined what it does not connect: " + outcome);
                }
            });
        });
    }

    /** Its own chain takes the forgery, as it takes all blocks for checked. */
    private BlockTemplate withForgery(BlockTemplate template) {
        List<Transaction> transactions = new ArrayList<>(template.transactions());
        if (!transactions.isEmpty()) {
            transactions.set(0, Mischief.forge(transactions.getFirst()));
        }
        BlockHeader h = template.header();
        BlockHeader header = new BlockHeader(
                h.height(),
                h.parent(),
                Block.transactionsRoot(transactions),
                h.stateRoot(),
                h.timestampMillis(),
                h.target(),
                h.miner(),
                0);
        return new BlockTemplate(new Block(header, transactions), false);
    }

    /** Gives work beside the writer thread the time it takes. */
    void letItThink() {
        world.runFor(MAX_WORK_MILLIS);
    }

    /** What is done beside the writer takes a while, in which everything else goes on; what comes first ends first. */
    private <T> void work(Supplier<T> work, Consumer<T> whenDone) {
        int thisLife = life;
        long maxMillis = Math.min(MAX_WORK_MILLIS, world.maxBackgroundMillis());
        workedUntilMillis = Math.max(workedUntilMillis, world.schedule().nowMillis() + workTime.nextLong(maxMillis));
        long delay = workedUntilMillis - world.schedule().nowMillis();
        world.schedule().after(delay, () -> {
            if (up && life == thisLife) {
                run(() -> {
                    T result = work.get();
                    world.schedule().after(0, () -> {
                        if (up && life == thisLife) {
                            run(() -> whenDone.accept(result));
                        }
                    });
                });
            }
        });
    }

    private SignatureChecks signatures() {
        return new SignatureChecks() {
            @Override
            public void check(List<Transaction> transactions, Consumer<boolean[]> whenDone) {
                boolean[] valid = new boolean[transactions.size()];
                signatureChecks += valid.length;
                for (int i = 0; i < valid.length; i++) {
                    valid[i] = world.isSigned(transactions.get(i));
                }
                whenDone.accept(valid);
            }

            @Override
            public <T> void check(
                    Supplier<T> preparing, Function<T, List<Transaction>> signed, BiConsumer<T, boolean[]> whenDone) {
                work(preparing, prepared -> check(signed.apply(prepared), valid -> whenDone.accept(prepared, valid)));
            }
        };
    }

    /** Its clock minus the true time. */
    long skewMillis() {
        return skewMillis;
    }

    void setClock(long newSkewMillis) {
        skewMillis = newSkewMillis;
    }

    PeerInfo introduction(boolean outbound) {
        PeerAddress address = new PeerAddress("node-" + index, 7_000);
        return new PeerInfo(
                mischief.changesName()
                        ? new NodeKey(
                                Money.key(1_000_000L + names++ * 1_000 + index).publicKey())
                        : key,
                toString(),
                PeerInfo.agentOf("simulation"),
                outbound,
                address,
                Optional.of(address),
                chain.head().height(),
                chain.head().hash(),
                mischief.claim(chain.head().work()));
    }

    int index() {
        return index;
    }

    int signatureChecks() {
        return signatureChecks;
    }

    int refusedBranches() {
        return refusedBranches;
    }

    boolean isHonest() {
        return mischief.isNone() && !mayContradictItself;
    }

    Mischief mischief() {
        return mischief;
    }

    boolean isUp() {
        return up;
    }

    int life() {
        return life;
    }

    Chain chain() {
        return chain;
    }

    Mempool mempool() {
        return mempool;
    }

    NodeCore core() {
        return core;
    }

    /** Whom connections tell. */
    PeerEvents events() {
        return lab;
    }

    Lab lab() {
        return lab;
    }

    NodeKey key() {
        return key;
    }

    FaultyStorage storage() {
        return storage;
    }

    List<BlockHash> told() {
        return told;
    }

    @Override
    public void chainChanged(ChainChange change, Optional<NodeKey> from) {
        quorum.filter(_ -> from.isPresent()).ifPresent(it -> it.pacemaker().blockArrived());
        for (Block block : change.disconnected()) {
            if (!told.removeLast().equals(block.hash())) {
                throw new AssertionError(this + " disconnects what is not its tip: " + block);
            }
        }
        if (!told.getLast().equals(change.fork().hash())) {
            throw new AssertionError(this + " tells of a fork at " + change.fork() + " and is not there");
        }
        for (Block block : change.connected()) {
            if (!block.header().parent().equals(told.getLast())) {
                throw new AssertionError(this + " connects what does not fit: " + block);
            }
            told.add(block.hash());
        }
        if (!told.getLast().equals(change.head().hash())) {
            throw new AssertionError(this + " tells of another head than it moved to");
        }
        world.trace()
                .add(this + " head " + change.head().height() + " "
                        + Words.shorten(change.head().hash()));
        world.observer().chainChanged(this, change);
    }

    @Override
    public void admitted(Transaction transaction, boolean pending) {
        world.observer().admitted(this, transaction);
        quorum.filter(_ -> pending).ifPresent(it -> it.pacemaker().workArrived());
    }

    @Override
    public void evicted(Transaction transaction, RejectionReason reason) {
        world.trace().add(this + " evicts " + Words.shorten(transaction.id()) + " " + reason);
        world.observer().evicted(transaction, reason);
    }

    @Override
    public void peerConnected(PeerLink link) {
        world.trace().add(this + " meets " + link.info().name());
    }

    @Override
    public void peerDisconnected(PeerLink link, Rejection rejection) {
        world.trace().add(this + " loses " + link.info().name());
    }

    @Override
    public void addressesLearned(PeerInfo from, List<PeerAddress> addresses) {
        world.observer().learned(this, addresses);
    }

    @Override
    public void baseInstalled(ChainHead base) {
        world.trace().add(this + " joins at " + base.height() + " " + Words.shorten(base.hash()));
        readTold();
        world.observer().started(this);
    }

    @Override
    public void branchRefused(NodeKey peer, Rejection rejection) {
        refusedBranches++;
        world.trace().add(this + " refuses a branch: " + rejection);
    }

    @Override
    public void transactionsRelayed(TransactionEvent event, int count) {
        world.traffic().relayed(event, count);
    }

    @Override
    public void compactBlockEnded(CompactOutcome outcome) {
        world.traffic().rebuilt(outcome);
    }

    @Override
    public String toString() {
        return "n" + index;
    }
}
