package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays {@link BusyNetwork}, and shows that each of its invariants can fail. See {@link Seeds} for how to replay a run. */
@Tag("simulation")
class BusyNetworkSimulationTest {

    @Test
    void shouldServeCustomersAndLetEveryValidatorLeadAfterFaults() {
        Seeds.play(20, BusyNetwork::world, (world, random) -> new BusyNetwork(world, random).play());
    }

    @Test
    void shouldNoticeThatAllClocksHaveMovedLedgerTime() {
        BusyNetwork network = network();

        network.validators.forEach(node -> node.setClock(70_000));

        assertThatThrownBy(() -> network.world.runFor(5_000)).hasMessageContaining("ledger time is ahead");
    }

    @Test
    void shouldNoticeAValidatorWithoutBlocks() {
        BusyNetwork network = network();

        network.validators.getLast().kill();

        assertThatThrownBy(() -> network.check(network.validators)).hasMessageContaining("n3 has proposed only 0");
    }

    @Test
    void shouldNoticeAReadyNodeThatHearsNothing() {
        BusyNetwork network = network();
        SimulatedNode deaf = network.validators.getLast();

        network.world.network().use((message, _, to) -> to == deaf ? List.of() : List.of(message));

        assertThatThrownBy(() -> network.world.runFor(2 * ServiceAudit.NEAR_TIP_MILLIS))
                .hasMessageContaining("n3 is ready far from the tip");
    }

    @Test
    void shouldNoticeAPaymentThatWaits() {
        BusyNetwork network = network();
        network.audit.expectPayments();

        network.validators.subList(0, 2).forEach(SimulatedNode::kill);

        assertThatThrownBy(() -> network.world.runFor(2 * ServiceAudit.MAX_PAYMENT_MILLIS))
                .hasMessageContaining("a payment is not final in time");
    }

    private static BusyNetwork network() {
        return new BusyNetwork(BusyNetwork.world(1), new Random(1));
    }
}
