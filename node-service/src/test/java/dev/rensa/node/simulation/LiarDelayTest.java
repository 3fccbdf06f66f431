package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.simulation.DelayingValidator.Offer;
import dev.rensa.node.simulation.DelayingValidator.Plan;
import dev.rensa.node.simulation.DelayingValidator.Treatment;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How long one malicious validator of four can delay a payment, in simulated time. The measure is a validator that
 * stays connected and says nothing, because no protocol can tell that one from a slow leader.
 */
@Tag("simulation")
class LiarDelayTest {

    private static final int MAX_RATIO = 3;

    /** The pauses between payments. */
    enum Load {
        /** Long enough for timeouts to grow, and for a heartbeat. */
        IDLE(8, 90_000),
        BUSY(150, 400);

        final int payments;
        final int maxPauseMillis;

        Load(int payments, int maxPauseMillis) {
            this.payments = payments;
            this.maxPauseMillis = maxPauseMillis;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotLetVotesToSkipRaiseTheTimeouts(Load load) {
        long silent = slowestPayment(load, Plan.SILENCE, 1);

        assertThat(silent).isBetween(2_000L, 3_000L);
        assertThat(slowestPayment(load, Plan.SKIP_BEHIND_THE_LEADER, 1)).isLessThan(silent + 1_000);
    }

    @ParameterizedTest
    @EnumSource
    void shouldBoundTheDelayWhateverTheLiarTellsEachValidator(Load load) {
        long silent = slowestPayment(load, Plan.SILENCE, 1);
        long first = Seeds.first();
        long worst = 0;
        for (long seed = first; seed < first + Seeds.count(60, System.getProperties()); seed++) {
            long slowest = slowestPayment(load, Plan.any(seed), seed);
            assertThat(slowest).as("replay with -Dseed=%d", seed).isLessThanOrEqualTo(MAX_RATIO * silent);
            worst = Math.max(worst, slowest);
        }
        System.out.printf("%s, seeds from %d: %d ms at worst, %d ms with a silent liar%n", load, first, worst, silent);
    }

    /** A liar can make timeouts expire in the slots of honest leaders too, if it keeps its own payments from them. */
    @Test
    void shouldForgetLongTimeoutsAfterQuickBlocksOfTwoLeaders() {
        World world = World.atDefaultSpacing(1, 4);
        world.network().mesh().start();
        world.addNodes(3).runFor(1_000);
        DelayingValidator liar = new DelayingValidator(world, SimulatedNode.keyOf(3), Plan.SILENCE);
        Payer payer = new Payer(world, world.nodes().getFirst());
        world.network().use((message, _, _) -> message instanceof Message.CompactBlock ? List.of() : List.of(message));
        payer.pay();
        payer.pass(60_000);
        world.network().use(Wire.HONEST);
        for (int blocks = 0; blocks < 4 || !payer.isLedBy(liar); blocks++) {
            payer.pay();
            payer.awaitAll();
        }
        payer.slowestMillis = 0;

        payer.pay();
        payer.awaitAll();

        assertThat(payer.slowestMillis).isBetween(2_000L, 3_000L);
    }

    /** The blocks of honest leaders need longer than the first timeouts, and the liar's empty ones need no time. */
    @Test
    void shouldNotLetTheLiarsQuickBlocksKeepTheTimeoutsTooShort() {
        World world = World.atDefaultSpacing(1, 4);
        world.network().mesh().start();
        world.addNodes(3).runFor(1_000);
        Treatment quick = new Treatment(true, DelayingValidator.NEVER, 0, 0, Offer.BLOCK);
        DelayingValidator liar = new DelayingValidator(
                world, SimulatedNode.keyOf(3), (leader, _) -> leader == 0 ? quick : Treatment.SILENCE);
        world.network().use(new SlowProposals(world, 3_500, liar.key()));
        Payer payer = new Payer(world, world.nodes().getFirst());

        payer.pay();
        payer.awaitAll();

        assertThat(payer.node.height()).as("the liar has made blocks meanwhile").isGreaterThan(2);
        assertThat(payer.slowestMillis).isLessThan(40_000);
    }

    /** Holds back the blocks of all leaders but one. A later message on the same link takes them along. */
    private record SlowProposals(World world, long millis, PublicKey spared, List<Held> held) implements Wire {

        private record Held(Message block, List<SimulatedNode> link, long untilMillis) {}

        SlowProposals(World world, long millis, PublicKey spared) {
            this(world, millis, spared, new ArrayList<>());
        }

        @Override
        public List<Message> carry(Message message, SimulatedNode from, SimulatedNode to) {
            long now = world.schedule().nowMillis();
            if (message instanceof Message.CompactBlock block
                    && !from.epoch()
                            .validators()
                            .leader(Proposal.of(block.header()).slot())
                            .equals(spared)) {
                held.add(new Held(message, List.of(from, to), now + millis));
                return List.of();
            }
            List<Held> due = held.stream()
                    .filter(each -> each.link.equals(List.of(from, to)) && each.untilMillis <= now)
                    .toList();
            held.removeAll(due);
            return Stream.concat(due.stream().map(Held::block), Stream.of(message))
                    .toList();
        }
    }

    /** The longest time from a payment's submission until it is final at that node. */
    static long slowestPayment(Load load, Plan plan, long seed) {
        World world = World.atDefaultSpacing(seed, 4);
        world.network().mesh().start();
        world.addNodes(3).runFor(1_000);
        DelayingValidator liar = new DelayingValidator(world, SimulatedNode.keyOf(3), plan);
        Random random = new Random(seed);
        Payer payer = new Payer(world, world.nodes().get(random.nextInt(3)));
        for (int payment = 0; payment < load.payments; payment++) {
            payer.pass(random.nextInt(load.maxPauseMillis));
            // On an idle network, every other payment waits for the liar's turn.
            for (int waited = 0; load == Load.IDLE && payment % 2 == 1 && waited < 4 * 60_000; waited += 100) {
                if (payer.isLedBy(liar)) {
                    break;
                }
                payer.pass(100);
            }
            payer.pay();
        }
        payer.awaitAll();
        world.audit().check(world.honest());
        return payer.slowestMillis;
    }

    /** Pays from one account, and notes how long each payment takes. */
    private static final class Payer {
        private final World world;
        private final SimulatedNode node;
        private final PrivateKey key;
        private final Deque<Long> openSinceMillis = new ArrayDeque<>();
        private long nextFinalNonce;
        private long slowestMillis;

        Payer(World world, SimulatedNode node) {
            this.world = world;
            this.node = node;
            this.key = Money.account(node.index());
            this.nextFinalNonce = node.nextNonceOf(key.publicKey());
        }

        void pay() {
            long nonce = nextFinalNonce + openSinceMillis.size();
            openSinceMillis.add(world.schedule().nowMillis());
            world.submit(
                    node,
                    world.money().sign(key, nonce, Money.account(Money.FUNDED).publicKey(), 1, 10, 0));
        }

        void pass(long millis) {
            for (long passed = 0; passed < millis; passed += 50) {
                world.runFor(50);
                look();
            }
        }

        void awaitAll() {
            world.await("all payments are final", () -> look().isEmpty());
        }

        boolean isLedBy(DelayingValidator liar) {
            return node.epoch().validators().leader(node.slot()).equals(liar.key());
        }

        private Deque<Long> look() {
            for (; nextFinalNonce < node.chain().account(key.publicKey()).nextNonce(); nextFinalNonce++) {
                slowestMillis = Math.max(slowestMillis, world.schedule().nowMillis() - openSinceMillis.remove());
            }
            return openSinceMillis;
        }
    }
}
