package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.core.ClockReport;
import dev.rensa.node.core.ClockReport.State;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clocks that are wrong, and what nodes say of them. */
class ClockSimulationTest {

    private static final long LOOK_MILLIS = 10_000;
    private static final long HALF_AN_HOUR = 1_800_000;

    @Test
    void shouldNoticeAWrongClockOnItsOwnMachineAlone() {
        World world = new World(1).addNodes(5);
        SimulatedNode late = world.nodes().get(2);
        late.setClock(-120_000);
        world.network().start();

        world.runFor(LOOK_MILLIS);

        ClockReport report = late.core().clock();
        assertThat(report.state()).isEqualTo(State.BEHIND);
        assertThat(report.offsetMillis().orElseThrow()).isBetween(-122_000L, -118_000L);
        assertThat(report.problem().orElseThrow()).contains("clock").containsPattern("(1 min 5\\d|2 min \\d) s behind");
        assertThat(report.mayMine()).isFalse();
        assertThat(world.nodes())
                .allMatch(node -> node.core().progress().ready() == (node != late))
                .allMatch(node -> node.core().clock().problem().isPresent() == (node == late));

        late.setClock(0);
        world.runFor(LOOK_MILLIS);

        assertThat(late.core().clock().problem()).isEmpty();
        assertThat(late.core().progress().ready()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {-HALF_AN_HOUR, HALF_AN_HOUR})
    void shouldBelieveTheNewestFinalBlockMoreThanMostPeers(long errorMillis) {
        World world = World.ofValidators(1, 1).addNodes(1);
        SimulatedNode validator = world.nodes().getFirst();
        world.addNodes(3).nodes().subList(1, 4).forEach(node -> node.setClock(errorMillis));
        SimulatedNode twiceAsWrong = world.addNode(Mischief.NONE);
        twiceAsWrong.setClock(2 * errorMillis);
        world.network().mesh().start();

        world.runFor(30_000);

        assertThat(validator.core().clock().state()).isEqualTo(State.DIFFERS);
        assertThat(validator.core().progress().ready()).isTrue();
        assertThat(twiceAsWrong.core().progress().ready()).isFalse();
    }

    /** Whatever the clocks show, the node whose clock is the middle one has no majority against it. */
    @Test
    void shouldNeverDoubtAllClocksOfANetwork() {
        long seed = Seeds.first();
        System.out.println("seed=" + seed);
        Random random = new Random(seed);
        for (int round = 0; round < 20; round++) {
            World world = new World(random.nextLong()).addNodes(random.nextInt(2, 8));
            world.nodes().forEach(node -> node.setClock(random.nextLong(-HALF_AN_HOUR, HALF_AN_HOUR)));
            world.network().start();

            world.runFor(LOOK_MILLIS);

            assertThat(world.nodes())
                    .as("seed %d, round %d", seed, round)
                    .anyMatch(node -> node.core().progress().ready());
        }
    }

    @Test
    void shouldSayForHowLongNoBlockCanFollowOnceAClockIsSetBack() {
        World world = new World(1);
        SimulatedNode lone = world.addNode(Mischief.NONE);
        lone.setClock(HALF_AN_HOUR);
        for (int block = 0; block < 20; block++) {
            world.runFor(1_000);
            lone.mine();
        }

        lone.setClock(0);
        world.runFor(LOOK_MILLIS);

        ClockReport report = lone.core().clock();
        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(report.blockedMillis()).isBetween(HALF_AN_HOUR - 60_000, HALF_AN_HOUR);
        assertThat(report.mayMine()).isFalse();
        assertThat(report.problem().orElseThrow()).contains("29 min", "ahead of this node's clock");
        assertThat(lone.core().progress().ready())
                .as("reading works, and all nodes have this chain")
                .isTrue();

        world.runFor(HALF_AN_HOUR);

        assertThat(lone.core().clock().problem()).isEmpty();
        lone.mine();
        assertThat(lone.chain().head().height()).isEqualTo(21);
    }
}
