package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.simulation.FloodingMember.Flood;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A quorum network as it runs in production: the default spacing, payments without a pause, and validators on several
 * continents. Faults come for some seconds. Then the network must recover by itself. {@link ServiceAudit} watches.
 */
final class BusyNetwork {

    static final long YEAR_MILLIS = 365 * 86_400_000L;

    private static final long FAULTS_MILLIS = 4_000;

    /** How many turns of each validator are counted after the recovery. */
    private static final long ROUNDS = 4;

    final World world;
    final List<SimulatedNode> validators;
    final ServiceAudit audit;

    private final Random random;
    private final List<SimulatedNode> far;
    private final Set<SimulatedNode> emptied = new HashSet<>();

    /** Mostly four validators, because seven cost five times as much. A third of the networks come from the chart. */
    static World world(long seed) {
        World world = World.atDefaultSpacing(seed, Math.floorMod(seed, 16) == 0 ? 7 : 4)
                .limitMempools(FloodingMember.LIMITS);
        return Math.floorMod(seed, 3) == 0 ? world.asNewNetwork().inProduction(Optional.empty()) : world;
    }

    /** Starts the validators at random sites, and runs until each has had a turn. */
    BusyNetwork(World world, Random random) {
        this.world = world;
        this.random = random;
        int count = world.money().genesis().quorum().orElseThrow().validators().size();
        validators = List.copyOf(world.addNodes(count).nodes());
        // One far validator is the hardest case, because the others have a quorum without it.
        int farCount = random.nextInt(3) > 0 ? 1 : random.nextInt(count);
        List<SimulatedNode> shuffled = some(count);
        far = shuffled.subList(0, farCount);
        far.forEach(node -> world.network().place(node, random.nextInt(1, 4)));
        world.network().mesh().latency(1, 3).distance(random.nextInt(75, 151)).start();
        audit = new ServiceAudit(
                world, new Customers(world, shuffled.subList(random.nextBoolean() ? 0 : farCount, count)));
        world.await("all vote", () -> validators.stream().allMatch(SimulatedNode::isDoingItsPart));
        world.awaitFinalBlocks(count);
    }

    /** The whole story. Peers and accounts that a test has added before go on throughout. */
    void play() {
        if (random.nextBoolean()) {
            Stranger.visit(world, validators, random);
        }
        if (random.nextInt(3) == 0) {
            Flood[] floods = Flood.values();
            new FloodingMember(world, some(1).getFirst(), floods[random.nextInt(floods.length)]);
        }
        switch (random.nextInt(20)) {
            case 0 -> starveAFollower();
            case 1, 2, 3, 4, 5 -> needOneThatIsBehind();
            case 6, 7 -> restartAFarOne();
            default -> suffer();
        }
        recover();
        check(validators);
    }

    /** Lets one to three kinds of faults begin at random moments. */
    void suffer() {
        List<Runnable> faults = new ArrayList<>(List.of(
                this::restart,
                this::loseVolume,
                this::partition,
                this::breakLinks,
                this::spoilALine,
                this::setClocks,
                this::tamper));
        Collections.shuffle(faults, random);
        faults.subList(0, random.nextInt(1, 4))
                .forEach(fault -> world.schedule().after(random.nextLong(FAULTS_MILLIS / 2), fault));
        world.runFor(FAULTS_MILLIS);
    }

    /** One validator is cut off. When it returns, so many others have crashed that no block follows without it. */
    private void needOneThatIsBehind() {
        List<SimulatedNode> shuffled = some(validators.size());
        int quorum = validators.getFirst().epoch().validators().quorum();
        List<SimulatedNode> crashing = shuffled.subList(quorum, shuffled.size());
        world.network().separate(shuffled.subList(0, 1));
        world.runFor(FAULTS_MILLIS);
        crashing.forEach(SimulatedNode::kill);
        world.runFor(500);
        world.network().heal();
        long height = highest();
        long endMillis = world.schedule().nowMillis() + ServiceAudit.MAX_PAYMENT_MILLIS;
        world.await(
                "a block follows", () -> highest() > height || world.schedule().nowMillis() > endMillis);
        if (highest() == height) {
            throw new AssertionError("a quorum runs, and no block follows: " + world.describe());
        }
        crashing.forEach(SimulatedNode::start);
    }

    /** A follower gets headers and no bodies, for longer than a ready node may be behind. */
    private void starveAFollower() {
        SimulatedNode follower = world.addNode(Mischief.NONE);
        world.await("the follower has a block", () -> follower.height() > 0);
        world.network().use((message, _, to) -> switch (message) {
            case Message.CompactBlock block
            when to == follower -> List.of(new Message.AnnounceTip(block.header(), block.work()));
            case Message.Bodies _ when to == follower -> List.of();
            default -> List.of(message);
        });
        world.runFor(ServiceAudit.NEAR_TIP_MILLIS + 1_000);
        follower.kill();
    }

    /** No other fault makes the others pause, so it must catch up with a network at full pace. */
    private void restartAFarOne() {
        SimulatedNode node = (far.isEmpty() ? some(1) : far).getFirst();
        node.kill();
        world.runFor(FAULTS_MILLIS / 2);
        node.start();
    }

    private void restart() {
        for (SimulatedNode node : some(random.nextBoolean() ? 1 : random.nextInt(validators.size()) + 1)) {
            node.losePower();
            startSoon(node);
        }
    }

    private void loseVolume() {
        SimulatedNode node = some(1).getFirst();
        emptied.add(node);
        node.loseDisk();
        startSoon(node);
    }

    private void startSoon(SimulatedNode node) {
        world.schedule().after(random.nextLong(FAULTS_MILLIS / 2), () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }

    private void partition() {
        world.network().partition();
        world.schedule().after(random.nextLong(FAULTS_MILLIS / 2), world.network()::heal);
    }

    private void spoilALine() {
        SimulatedNode node = some(1).getFirst();
        world.network().limit(node, random.nextLong(250_000, 1_250_000));
        world.network().stall(node, random.nextLong(FAULTS_MILLIS / 2));
    }

    private void breakLinks() {
        world.network().fullLinks(0.02);
        world.network().breakOne();
    }

    /**
     * Fewer than a quorum agree on a wrong time. Others may be down, so that these are most of those that run. In
     * production, all clocks may also jump by a year.
     */
    private void setClocks() {
        if (world.stepLimit().isEnforced() && random.nextBoolean()) {
            validators.forEach(node -> node.setClock(YEAR_MILLIS));
            return;
        }
        long error = clockError();
        int quorum = validators.getFirst().epoch().validators().quorum();
        some(random.nextInt(1, quorum)).forEach(node -> node.setClock(error));
    }

    private void tamper() {
        world.network().use(new LyingWire(random, clockError(), emptied::contains));
    }

    private long clockError() {
        return (random.nextBoolean() ? YEAR_MILLIS : random.nextLong(65_000, 600_000))
                * (random.nextInt(3) == 0 ? -1 : 1);
    }

    /** Ends the faults, and runs until every validator votes and has the blocks that were final by then. */
    void recover() {
        world.network().fullLinks(0).use(Wire.HONEST);
        validators.stream().filter(node -> Math.abs(node.skewMillis()) > 2_000).forEach(node -> node.setClock(0));
        audit.expectPayments();
        long height = highest();
        long endMillis = world.schedule().nowMillis() + ServiceAudit.MAX_PAYMENT_MILLIS;
        while (!validators.stream().allMatch(node -> node.isDoingItsPart() && node.height() > height)) {
            if (world.schedule().nowMillis() > endMillis) {
                throw new AssertionError("a validator has not returned: " + world.describe());
            }
            world.runFor(50);
        }
    }

    /** Runs for some rounds, in which each of these validators must propose its share. Then checks the votes. */
    void check(List<SimulatedNode> leaders) {
        // A validator that was absent is asked for its position once a second.
        world.runFor(1_500);
        long height = highest();
        world.await(
                "some rounds have passed", () -> leaders.getFirst().height() >= height + ROUNDS * validators.size());
        audit.checkBlocksAbove(height, leaders);
        world.audit().check(world.honest());
    }

    private long highest() {
        return validators.stream().mapToLong(SimulatedNode::height).max().orElseThrow();
    }

    private List<SimulatedNode> some(int count) {
        List<SimulatedNode> shuffled = new ArrayList<>(validators);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }
}
