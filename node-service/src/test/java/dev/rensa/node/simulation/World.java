package dev.rensa.node.simulation;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.MempoolLimits;
import dev.rensa.node.quorum.ValidatorEvents;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.time.StepLimit;
import dev.rensa.node.sync.SyncProgress;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.Transaction;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Many nodes in one thread, on one virtual clock, all from one seed. */
final class World {

    /** Time in which all that can talk must agree, once it is quiet: several time-outs and pauses in a row. */
    static final long QUIET_MILLIS = 240_000;

    /** Small, so that blocks are full now and then. */
    private static final int MAX_BLOCK_BYTES = 16 * 1024;

    private final Schedule schedule = new Schedule(Money.START_MILLIS);
    private final Trace trace = new Trace(schedule);
    private final Money money;
    private final Traffic traffic = new Traffic();
    private final VoteAudit audit = new VoteAudit();
    private final Random random;
    private final Network network;
    private final Observer observer;
    private final ProgressAudit progress;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<TransactionId, Boolean> signatures = new HashMap<>();

    private int maxReorganisationDepth = 10_000;
    private MempoolLimits mempoolLimits = MempoolLimits.DEFAULT;
    private long maxBackgroundMillis = 20;
    private boolean busy = true;
    private boolean pinned;
    private final long seed;
    private boolean hasLabClocks;
    private boolean marksFirstStarts = true;
    private Optional<Boolean> isNewNetwork = Optional.empty();
    private StepLimit stepLimit = StepLimit.NONE;
    private long blocksMined;

    /** Validators that contradicted themselves. */
    private final Set<PublicKey> accused = new HashSet<>();

    /** Validators that saw their key vote elsewhere. */
    private final Set<SimulatedNode> halted = new HashSet<>();

    private long slowestFinalityMillis;

    World(long seed) {
        this(seed, MAX_BLOCK_BYTES);
    }

    World(long seed, int maxBlockBytes) {
        this(seed, new Money(maxBlockBytes));
    }

    /** A network that agrees by votes. The first nodes that are added are its validators. */
    static World ofValidators(long seed, int count) {
        return ofValidators(seed, count, RulesVersion.COIN);
    }

    /** The same with the genesis that the {@link RulesPlan} of the seed needs. */
    static World withRulesPlan(long seed, int count) {
        return ofValidators(seed, count, RulesPlan.of(seed).genesisRules());
    }

    /** The same with the rules of its genesis. */
    static World ofValidators(long seed, int count, int rules) {
        return new World(seed, new Money(MAX_BLOCK_BYTES, new QuorumRules(firstNodes(count), 20_000, rules)));
    }

    /** Validators with the defaults of a new genesis: rules 2, the shortest usual spacing, and a block a minute when idle. */
    static World atDefaultSpacing(long seed, int count) {
        return atDefaultSpacing(seed, count, MAX_BLOCK_BYTES);
    }

    static World atDefaultSpacing(long seed, int count, int maxBlockBytes) {
        QuorumRules rules = new QuorumRules(firstNodes(count), 60_000, RulesVersion.ASSETS);
        return new World(seed, new Money(maxBlockBytes, rules, QuorumRules.DEFAULT_SPACING_MILLIS)).backgroundTakes(3);
    }

    private static Validators firstNodes(int count) {
        return new Validators(IntStream.range(0, count)
                .mapToObj(index -> SimulatedNode.keyOf(index).publicKey())
                .toList());
    }

    private World(long seed, Money money) {
        this.seed = seed;
        this.money = money;
        this.random = new Random(seed);
        this.network = new Network(this, new Random(random.nextLong()));
        this.observer = new Observer(this);
        this.progress = new ProgressAudit(this);
    }

    /** One validator under rules 2, whose blocks hold the largest transactions. */
    static World ofLargeBlocks(long seed) {
        return ofOneValidator(seed, RulesVersion.ASSETS, 1 << 20);
    }

    static World ofOneValidator(long seed, int rules, int maxBlockBytes) {
        return new World(seed, new Money(maxBlockBytes, new QuorumRules(firstNodes(1), 20_000, rules)));
    }

    /** For the nodes that are added from now on. */
    World limitReorganisations(int depth) {
        maxReorganisationDepth = depth;
        return this;
    }

    /** For the nodes that start from now on. */
    World limitMempools(MempoolLimits limits) {
        mempoolLimits = limits;
        return this;
    }

    MempoolLimits mempoolLimits() {
        return mempoolLimits;
    }

    /** Longest time that a piece of background work takes, such as computing a state root. */
    World backgroundTakes(long maxMillis) {
        maxBackgroundMillis = maxMillis;
        return this;
    }

    /** Validators that are added from now on cannot tell their first start from a lost volume, as in a cluster. */
    World withoutFirstStartMarks() {
        marksFirstStarts = false;
        return this;
    }

    /** The nodes that start from now on have {@code rensa.new-network}, as after the chart's first installation. */
    World asNewNetwork() {
        return asNewNetwork(true);
    }

    World asNewNetwork(boolean isNew) {
        isNewNetwork = Optional.of(isNew);
        return withoutFirstStartMarks();
    }

    Optional<Boolean> isNewNetwork() {
        return isNewNetwork;
    }

    /** The nodes that start from now on run in production, with this {@code rensa.confirmed-date}. */
    World inProduction(Optional<LocalDate> confirmed) {
        stepLimit = new StepLimit(true, confirmed);
        return this;
    }

    StepLimit stepLimit() {
        return stepLimit;
    }

    /** Only the validators of the genesis get the mark, and not their clones. */
    boolean marksFirstStartOf(SimulatedNode node) {
        return marksFirstStarts
                && node.key().key().equals(SimulatedNode.keyOf(node.index()).publicKey())
                && node.validators().contains(node.key().key());
    }

    /** For the nodes that start from now on. */
    World withLabClocks(boolean enabled) {
        hasLabClocks = enabled;
        return this;
    }

    boolean hasLabClocks() {
        return hasLabClocks;
    }

    RulesPlan rulesPlan() {
        return RulesPlan.of(seed);
    }

    VoteAudit audit() {
        return audit;
    }

    long maxBackgroundMillis() {
        return maxBackgroundMillis;
    }

    int maxReorganisationDepth() {
        return maxReorganisationDepth;
    }

    /** Counts what validators report. */
    ValidatorEvents validatorEvents(SimulatedNode node) {
        return new ValidatorEvents() {
            @Override
            public void evidence(Vote one, Vote other) {
                accused.add(one.validator());
            }

            @Override
            public void keyUsedElsewhere(Vote vote) {
                if (node.isHonest()) {
                    throw new AssertionError(node + " sees its key used elsewhere: " + vote);
                }
                halted.add(node);
            }

            @Override
            public void finalized(BlockHash block, long millis) {
                slowestFinalityMillis = Math.max(slowestFinalityMillis, millis);
            }
        };
    }

    /** Whether two honest nodes have different blocks at one height, on a network where that must never happen. */
    boolean hasContradictingFinalBlocks() {
        List<SimulatedNode> honest = honest();
        Chain one = honest.get(0).chain();
        Chain other = honest.get(1).chain();
        long height = Math.min(one.head().height(), other.head().height());
        return !one.canonicalHash(height).equals(other.canonicalHash(height));
    }

    /** Lets the operators of all validators vote for a change. A process that is down is told once it is back. */
    World vote(PublicKey key, boolean shouldBeValidator) {
        for (SimulatedNode node : nodes) {
            order(node, () -> node.quorum().orElseThrow().castBallot(key, shouldBeValidator));
        }
        return this;
    }

    /** An operator repeats an administrative call until the node has survived it. */
    void order(SimulatedNode node, Runnable call) {
        if (node.isUp()) {
            node.run(call);
        }
        if (!node.isUp()) {
            schedule.after(1_000, () -> order(node, call));
        }
    }

    /** The present validators, as the first node knows them. */
    List<PublicKey> validators() {
        return nodes.getFirst().validators();
    }

    Set<PublicKey> accused() {
        return accused;
    }

    Set<SimulatedNode> halted() {
        return halted;
    }

    long slowestFinalityMillis() {
        return slowestFinalityMillis;
    }

    SimulatedNode addNode(Mischief mischief) {
        return addNode(mischief, false);
    }

    /** A node that begins with the accounts at a checkpoint. */
    SimulatedNode addJoiner() {
        return addNode(Mischief.NONE, true);
    }

    /** A node whose key is not among the first ones, which a {@link MaliciousValidator} may hold. */
    SimulatedNode addFollower() {
        return addNode(SimulatedNode.keyOf(100 + nodes.size()), Mischief.NONE, false);
    }

    /** A second node with the key of another one. Together they count as one malicious validator. */
    SimulatedNode addClone(SimulatedNode original) {
        SimulatedNode clone = addNode(SimulatedNode.keyOf(original.index()), Mischief.NONE, false);
        original.markAsFaulty();
        clone.markAsFaulty();
        return clone;
    }

    private SimulatedNode addNode(Mischief mischief, boolean joinsFromSnapshot) {
        return addNode(SimulatedNode.keyOf(nodes.size()), mischief, joinsFromSnapshot);
    }

    private SimulatedNode addNode(PrivateKey key, Mischief mischief, boolean joinsFromSnapshot) {
        SimulatedNode node = new SimulatedNode(
                this,
                nodes.size(),
                key,
                random.nextInt(-2_000, 2_001),
                mischief,
                joinsFromSnapshot,
                new Random(random.nextLong()));
        nodes.add(node);
        node.start();
        return node;
    }

    World addNodes(int count) {
        for (int i = 0; i < count; i++) {
            addNode(Mischief.NONE);
        }
        return this;
    }

    /** Lets blocks be found, each by a random node; the average pause is that of the whole network. */
    World mineEvery(long averageMillis) {
        repeat(averageMillis, () -> {
            SimulatedNode node = anyNode();
            if (node.isUp()) {
                blocksMined++;
                node.mine();
            }
        });
        return this;
    }

    /** Lets transfers be made, each at a random node. */
    World transferEvery(long averageMillis) {
        repeat(averageMillis, this::transfer);
        return this;
    }

    /**
     * From now on each account speaks to one node only and never spends what another branch may not have given it, so
     * that no transfer depends on the order in which a node hears of things.
     */
    World pinAccounts() {
        pinned = true;
        return this;
    }

    /** Lets points be issued, paid and frozen, at random nodes that have assets. */
    World payPointsEvery(long averageMillis) {
        PointsTraffic points = new PointsTraffic(this, random);
        repeat(averageMillis, () -> points.act(anyNode(), anyNode()));
        return this;
    }

    /** Kills nodes, some of them in the middle of a commit, and lets them return. */
    World crashEvery(long averageMillis) {
        repeat(averageMillis, () -> {
            SimulatedNode node = anyNode();
            if (node.isUp() && random.nextBoolean()) {
                node.storage().failAfter(random.nextInt(12), random.nextBoolean());
            } else if (node.isUp()) {
                node.kill();
                restartLater(node);
            }
        });
        return this;
    }

    /** Lets one validator at a time lose its disk. A second loss before it votes again would need an operator. */
    World loseDisksEvery(long averageMillis) {
        repeat(averageMillis, () -> {
            SimulatedNode node = anyNode();
            if (nodes.stream().allMatch(each -> each.isUp() && each.isDoingItsPart())) {
                node.loseDisk();
                restartLater(node);
            }
        });
        return this;
    }

    World breakConnectionsEvery(long averageMillis) {
        repeat(averageMillis, network::breakOne);
        return this;
    }

    /** Lines become narrow or stall, routers restart, and pairs of nodes lose their link. */
    World spoilLinesEvery(long averageMillis) {
        repeat(averageMillis, () -> {
            switch (random.nextInt(4)) {
                case 0 -> network.limit(anyNode(), random.nextLong(64_000, 1_000_000));
                case 1 -> network.stall(anyNode(), random.nextLong(200, 3_000));
                case 2 -> network.restartRouter(anyNode());
                default -> network.unlink(anyNode(), anyNode());
            }
        });
        return this;
    }

    World partitionEvery(long averageMillis, long durationMillis) {
        repeat(averageMillis, () -> {
            network.partition();
            schedule.after(durationMillis, network::heal);
        });
        return this;
    }

    void restartLater(SimulatedNode node) {
        schedule.after(random.nextLong(200, 8_200), () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }

    void runFor(long millis) {
        schedule.runFor(millis);
    }

    /** Runs until a condition holds. It repairs nothing and restarts nobody. */
    void await(String what, BooleanSupplier condition) {
        long begin = schedule.nowMillis();
        while (!condition.getAsBoolean()) {
            if (schedule.nowMillis() - begin > QUIET_MILLIS) {
                throw new AssertionError("waited in vain until " + what + ": " + describe());
            }
            schedule.runFor(50);
        }
    }

    /** Runs until so many more blocks are final. */
    void awaitFinalBlocks(int count) {
        long height = highest() + count;
        await("block " + height + " is final", () -> highest() >= height);
    }

    private void endFaults() {
        busy = false;
        network.heal();
        network.fullLinks(0);
        nodes.forEach(node -> node.storage().repair());
        nodes.stream().filter(node -> !node.isUp()).forEach(SimulatedNode::start);
    }

    /** Ends a story's faults. All accepted work and a new payment must then finish without an operator. */
    void checkRecovery() {
        network.use(Wire.HONEST);
        endFaults();
        payAt(honest().getFirst());
        progress.awaitFinishedWork();
    }

    /** Submits a small payment, and lets the node check it. The first nodes each have an account of their own. */
    void payAt(SimulatedNode node) {
        PrivateKey from = Money.account(node.index() % Money.FUNDED);
        PublicKey to = Money.account(Money.FUNDED).publicKey();
        submit(node, money.sign(from, node.nextNonceOf(from.publicKey()), to, 1, 10, 0));
        node.letItThink();
    }

    /** Ends all faults at once; returns how long it takes then until another block is final. */
    long nextFinalMillis() {
        endFaults();
        long begin = schedule.nowMillis();
        long height = highest();
        while (highest() == height) {
            if (schedule.nowMillis() - begin > QUIET_MILLIS) {
                throw new AssertionError("no further block is final: " + describe());
            }
            transfer();
            schedule.runFor(100);
        }
        return schedule.nowMillis() - begin;
    }

    private long highest() {
        return nodes.stream()
                .mapToLong(node -> node.chain().head().height())
                .max()
                .orElseThrow();
    }

    /** Stops all that disturbs, and waits until all honest nodes agree. */
    long settle() {
        busy = false;
        network.heal();
        network.fullLinks(0);
        long start = schedule.nowMillis();
        while (!isSettled()) {
            if (schedule.nowMillis() - start > QUIET_MILLIS) {
                throw new AssertionError(
                        "no agreement after " + QUIET_MILLIS / 1_000 + " quiet seconds: " + describe());
            }
            schedule.runFor(500);
        }
        return schedule.nowMillis() - start;
    }

    /** That all have the same accounts; for runs in which not everybody has every block. */
    void checkHeads() {
        SimulatedNode reference = honest().getFirst();
        honest().forEach(node -> checkSame(node, reference.chain()));
    }

    /** What must be true of any run once it is settled. */
    void checkEverything() {
        money.genesis().quorum().ifPresent(_ -> audit.check(honest()));
        SimulatedNode reference = honest().stream()
                .filter(node -> node.chain().baseHeight() == 0)
                .findFirst()
                .orElseThrow();
        Chain rebuilt = rebuild(reference);
        for (SimulatedNode node : honest()) {
            checkSame(node, reference.chain());
            checkSame(node, rebuilt);
            if (node.refusedBranches() > 0) {
                throw new AssertionError(node + " refused a branch, though none parts so deep");
            }
            for (int height = (int) node.chain().lowestHeight();
                    height < node.told().size();
                    height++) {
                BlockHash told = node.told().get(height);
                if (!told.equals(BlockHash.ZERO)
                        && !node.chain().canonicalHash(height).equals(Optional.of(told))) {
                    throw new AssertionError(node + " told of another block than it has at height " + height);
                }
            }
        }
        observer.checkNothingLost(reference, honest());
    }

    private void checkSame(SimulatedNode node, Chain expected) {
        if (!node.chain().head().equals(expected.head())) {
            throw new AssertionError(node + " has another head than " + expected.head());
        }
        if (!PointsTraffic.entries(node.chain()).equals(PointsTraffic.entries(expected))) {
            throw new AssertionError(node + " has other points than " + PointsTraffic.entries(expected));
        }
        for (PublicKey key : Money.everyone(nodes.size())) {
            AccountState account = node.chain().account(key);
            if (!account.equals(expected.account(key))) {
                throw new AssertionError(node + " has " + account + " of " + key + ", not " + expected.account(key));
            }
        }
    }

    /** The ledger that comes of the canonical blocks alone, applied to nothing. */
    private Chain rebuild(SimulatedNode node) {
        Chain original = node.chain();
        InMemoryStorage storage = new InMemoryStorage();
        Optional<VotingConsensus> consensus = money.genesis()
                .quorum()
                .map(_ -> new VotingConsensus(money.genesis(), original.networkHash(), storage));
        Chain chain = consensus
                .map(votes -> Chain.open(money.genesis(), storage, 10_000, BackgroundWork.AT_ONCE, votes))
                .orElseGet(() -> Chain.open(money.genesis(), storage, 10_000));
        consensus.ifPresent(votes -> {
            List<BlockHeader> headers = LongStream.rangeClosed(
                            1, original.head().height())
                    .mapToObj(height -> original.bestAt(height).orElseThrow().header())
                    .toList();
            votes.offer(node.certificatesFor(headers));
            chain.acceptHeaders(headers, schedule.nowMillis());
        });
        for (long height = 1; height <= original.head().height(); height++) {
            BlockHash hash = original.canonicalHash(height).orElseThrow();
            Block block = original.block(hash).orElseThrow();
            if (!(chain.acceptBlock(block, schedule.nowMillis() + 60_000) instanceof BlockOutcome.Connected)) {
                throw new AssertionError("the canonical block " + block + " does not connect to an empty ledger");
            }
        }
        return chain;
    }

    private boolean isSettled() {
        List<SimulatedNode> honest = honest();
        if (honest.stream().anyMatch(node -> !node.isUp())) {
            return false;
        }
        BlockHash head = honest.getFirst().chain().head().hash();
        // A dishonest miner may keep back for ever what its headers announce: nobody can be synced with that.
        boolean allHonest = honest.size() == nodes.size();
        return honest.stream()
                .allMatch(node -> node.chain().head().hash().equals(head)
                        && node.core().progress().ready()
                        && (!allHonest || node.core().progress().state() == SyncProgress.State.SYNCED));
    }

    String describe() {
        StringBuilder words = new StringBuilder();
        for (SimulatedNode node : nodes) {
            words.append('\n').append(node).append(node.isHonest() ? "" : " (dishonest)");
            words.append(node.isUp() ? " up " : " down ");
            words.append(node.chain().head().height())
                    .append(' ')
                    .append(node.chain().head().hash());
            words.append(' ').append(node.core().progress());
            words.append(" peers ").append(node.core().peers().size());
            node.quorum().ifPresent(quorum -> words.append(' ').append(quorum.role()));
        }
        return words.toString();
    }

    private void transfer() {
        int account = random.nextInt(pinned ? Money.FUNDED : Money.accounts());
        SimulatedNode node = pinned ? nodes.get(account % nodes.size()) : anyNode();
        if (!node.isUp()) {
            return;
        }
        PrivateKey from = Money.account(account);
        AccountState state = node.chain().account(from.publicKey());
        long nonce = node.nextNonceOf(from.publicKey());
        if (random.nextInt(10) == 0) {
            nonce += random.nextInt(3);
        }
        long amount = 1 + (long) (random.nextDouble() * state.balance().mon() / (pinned ? 10_000 : 4));
        long height = node.chain().head().height();
        long validUntil = random.nextInt(5) == 0 ? height + 1 + random.nextInt(10) : 0;
        PublicKey to = Money.account(random.nextInt(Money.accounts())).publicKey();
        Transaction transaction = money.sign(from, nonce, to, amount, random.nextLong(10, 1_000), validUntil);
        submit(node, transaction);
        if (!pinned && random.nextInt(8) == 0) {
            submit(anyNode(), transaction);
        }
    }

    void submit(SimulatedNode node, Transaction transaction) {
        if (node.isUp()) {
            node.run(() -> node.core().submit(List.of(transaction), admissions -> {
                Admission admission = admissions.getFirst();
                trace.add(node + " takes " + Words.shorten(transaction.id()) + " "
                        + admission.getClass().getSimpleName());
            }));
        }
    }

    private void repeat(long averageMillis, Runnable task) {
        long pause = (long) (-Math.log(1 - random.nextDouble()) * averageMillis);
        schedule.after(pause, () -> {
            if (busy) {
                task.run();
                repeat(averageMillis, task);
            }
        });
    }

    private SimulatedNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Real signatures, each checked once: the answer is the same for every node. */
    boolean isSigned(Transaction transaction) {
        return signatures.computeIfAbsent(
                transaction.id(), id -> transaction.isSignedFor(money.genesis().networkHash()));
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    List<SimulatedNode> honest() {
        return nodes.stream().filter(SimulatedNode::isHonest).toList();
    }

    Schedule schedule() {
        return schedule;
    }

    Trace trace() {
        return trace;
    }

    Money money() {
        return money;
    }

    Network network() {
        return network;
    }

    Traffic traffic() {
        return traffic;
    }

    Observer observer() {
        return observer;
    }

    long blocksMined() {
        return blocksMined;
    }
}
