package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment waits for the spacing and for messages, and for nothing else. All times are simulated. */
class PacingTest {

    private static final long SPACING_MILLIS = 1_000;

    /** Enough for the messages and the two checks of a block, but not for batched announcements or a tick. */
    private static final long ROUND_MILLIS = 14;

    @Test
    void shouldProposeAtOnceWhenTheSpacingHasPassed() {
        World world = fourValidators();

        for (int turn = 0; turn < 8; turn++) {
            world.runFor(SPACING_MILLIS + 7);

            assertThat(millisUntilFinal(world)).isLessThanOrEqualTo(ROUND_MILLIS);
        }
    }

    @Test
    void shouldProposeAtTheEndOfTheSpacing() {
        World world = fourValidators();
        millisUntilFinal(world);
        SimulatedNode node = world.nodes().getFirst();

        for (int turn = 0; turn < 8; turn++) {
            long height = node.height();
            world.runFor(SPACING_MILLIS - ROUND_MILLIS);
            assertThat(node.height()).isEqualTo(height);

            // Some of these miss the block, and are already waiting when the next spacing begins.
            for (int millis = 0; millis < 2 * ROUND_MILLIS && node.height() == height; millis++) {
                pay(world);
                world.runFor(1);
            }
            assertThat(node.height()).isEqualTo(height + 1);
        }
    }

    @Test
    void shouldNotWaitForALeaderWhoseConnectionHasClosed() {
        World world = fourValidators();
        millisUntilFinal(world);

        world.nodes().getLast().kill();

        for (int turn = 0; turn < 8; turn++) {
            assertThat(millisUntilFinal(world)).isLessThanOrEqualTo(SPACING_MILLIS + ROUND_MILLIS);
        }
    }

    /** The validators are so close that a block is final before the pause after it ends. */
    @ParameterizedTest(name = "a payment every {0} ms gives {1} to {2} blocks per second")
    @CsvSource({"50, 19, 21", "12, 80, 85", "2, 45, 55", "1, 36, 41"})
    void shouldGatherASteadyStreamIntoLargerBlocks(long everyMillis, long least, long most) {
        World world = World.atDefaultSpacing(1, 4, 1 << 20).backgroundTakes(1);
        world.network().mesh().latency(1, 1).start();
        world.addNodes(4).runFor(5_000);
        stream(world, everyMillis, 200);
        long height = world.nodes().getFirst().height();

        stream(world, everyMillis, 1_000);

        assertThat(world.nodes().getFirst().height() - height).isBetween(least, most);
    }

    private static void stream(World world, long everyMillis, long forMillis) {
        for (long millis = 0; millis < forMillis; millis += everyMillis) {
            pay(world);
            world.runFor(everyMillis);
        }
    }

    private static World fourValidators() {
        World world = World.ofValidators(1, 4).backgroundTakes(1);
        world.network().mesh().latency(1, 1).start();
        world.addNodes(4).runFor(5_000);
        return world;
    }

    /** Pays at the first node. */
    private static void pay(World world) {
        SimulatedNode node = world.nodes().getFirst();
        PrivateKey payer = Money.account(0);
        long nonce = node.nextNonceOf(payer.publicKey());
        world.submit(node, world.money().sign(payer, nonce, Money.account(1).publicKey(), 1, 10, 0));
    }

    private static long millisUntilFinal(World world) {
        SimulatedNode node = world.nodes().getFirst();
        long height = node.height();
        pay(world);
        long millis = 0;
        for (; node.height() == height && millis < 10 * SPACING_MILLIS; millis++) {
            world.runFor(1);
        }
        return millis;
    }
}
