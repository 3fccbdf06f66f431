package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four validators with a round trip of 150 ms, and links that are narrow, missing or dead. All times are simulated. */
class DistantValidatorsTest {

    private static final int DELAY_MILLIS = 75;
    private final World world = World.atDefaultSpacing(1, 4, 1 << 20).addNodes(4);
    private final Network network = world.network();
    private final SimulatedNode payer = node(0);
    private long nonce;

    @BeforeEach
    void start() {
        network.mesh().latency(DELAY_MILLIS, DELAY_MILLIS).start();
        world.runFor(5_000);
        // The first block waits for the opening slot.
        pay(1);
    }

    @AfterEach
    void checkRecovery() {
        world.checkRecovery();
    }

    @Test
    void shouldNeedThreeDelaysAtTheLeaderAndFourElsewhere() {
        assertThat(delaysOfOneTurn()).containsExactly(3L, 4L, 4L, 4L);
    }

    @Test
    void shouldTakeADetourAroundAMissingLink() {
        network.unlink(payer, node(3));
        world.runFor(25_000);

        assertThat(delaysOfOneTurn()).allMatch(delays -> delays <= 5);
        assertThat(payer.quorum().orElseThrow().heardThroughOthers())
                .containsExactly(node(3).key().key());

        node(3).kill();
        world.runFor(1_000);

        assertThat(payer.quorum().orElseThrow().heardThroughOthers()).isEmpty();
    }

    @Test
    void shouldNotWaitForRepetitionsIfAQuorumNeedsTheDetour() {
        network.unlink(payer, node(3));
        node(2).kill();
        world.runFor(25_000);
        pay(1);

        assertThat(delaysOfOneTurn()).allMatch(delays -> delays <= 10);
        world.runFor(40_000);
        assertThat(payer.standstill()).isEmpty();
    }

    @Test
    void shouldPayWithinTenSecondsAfterARoutersRestart() {
        network.restartRouter(payer);

        assertThat(pay(1)).isBetween(LinkWatch.DEAD_MILLIS, 10_000L);
    }

    @Test
    void shouldKeepItsLinksThroughAStall() {
        int dials = network.dials();
        network.stall(payer, 3_000);

        assertThat(pay(1)).isBetween(3_000L, 4_000L);
        assertThat(network.dials()).isEqualTo(dials);
    }

    @Test
    void shouldNotBlameValidatorsBehindDeadLinksThatStayOpen() {
        // After a long frame, a dead link stays open for 20 s.
        pay(1_000);
        world.runFor(5_000);
        network.restartRouter(payer);

        world.submit(payer, world.money().payments(nonce, 1).getFirst());
        world.runFor(12_000);

        assertThat(payer.standstill()).map(StandstillView::code).contains("validators-missing");
    }

    @ParameterizedTest
    @ValueSource(longs = {250_000, 100_000, 50_000})
    void shouldReceiveABurstOnlyOnceWhoeverLeads(long bytesPerSecond) {
        network.limit(node(3), bytesPerSecond);
        long burstBytes = 1_000L * world.money().payments(0, 1).getFirst().size();
        for (int turn = 0; turn < 4; turn++) {
            long before = network.lineTo(node(3)).carriedBytes();

            pay(1_000);
            world.runFor(20_000);

            assertThat(network.lineTo(node(3)).carriedBytes() - before).isBetween(burstBytes, burstBytes * 3 / 2);
        }
    }

    @Test
    void shouldKeepASlowValidatorThatEveryBlockNeeds() {
        node(2).kill();
        network.limit(node(3), 16_000);
        int dials = network.dials();

        assertThat(pay(1_000)).isLessThan(60_000);
        assertThat(network.dials()).isEqualTo(dials);
    }

    private List<Long> delaysOfOneTurn() {
        return Stream.generate(() -> {
                    world.runFor(1_000);
                    return pay(1) / DELAY_MILLIS;
                })
                .limit(4)
                .sorted()
                .toList();
    }

    /** Returns the time until the payments are final at the payer's node. */
    private long pay(int count) {
        long beganMillis = world.schedule().nowMillis();
        payer.run(() -> payer.core().submit(world.money().payments(nonce, count), _ -> {}));
        nonce += count;
        world.await(
                "the payments are final",
                () -> payer.chain().account(Money.account(0).publicKey()).nextNonce() == nonce);
        return world.schedule().nowMillis() - beganMillis;
    }

    private SimulatedNode node(int index) {
        return world.nodes().get(index);
    }
}
