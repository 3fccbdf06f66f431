package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Quorum networks under all faults at once, and under the long ones. See {@link Seeds} for how to replay a run. */
@Tag("simulation")
class QuorumFaultsSimulationTest {

    private static final List<Integer> SIZES = List.of(4, 4, 4, 4, 4, 4, 5, 7);

    @Test
    void shouldKeepOneLedgerUnderAllFaultsAtOnce() {
        Seeds.play(
                200,
                seed -> World.withRulesPlan(seed, SIZES.get(Math.floorMod(seed, SIZES.size()))),
                (world, random) -> {
                    world.network()
                            .mesh()
                            .latency(5, random.nextInt(20, 200))
                            .fullLinks(0.01)
                            .start();
                    Set<PublicKey> malicious = addValidators(world, random);
                    // Four validators tolerate as much as five, so one can leave during the faults.
                    if (world.validators().size() == 5) {
                        world.vote(SimulatedNode.keyOf(4).publicKey(), false);
                    }

                    // Midnight of the points then falls into the faults.
                    world.nodes().forEach(node -> node.setClock(node.skewMillis() + 22_000));
                    world.rulesPlan().arm(world, world.nodes().get(2), random, 8_000);
                    world.transferEvery(600)
                            .payPointsEvery(1_000)
                            .crashEvery(6_000)
                            .breakConnectionsEvery(3_000)
                            .spoilLinesEvery(5_000)
                            .partitionEvery(12_000, 4_000)
                            .runFor(25_000);

                    // A link may have died just now.
                    // Malicious validators go on. Each may use up the longest timeout in its slot.
                    assertThat(world.nextFinalMillis())
                            .isLessThan(LinkWatch.DEAD_MILLIS + 10_000L + 5_000L * malicious.size());
                    world.rulesPlan().check(world);
                    world.settle();
                    world.checkEverything();
                    assertThat(malicious).containsAll(world.accused());
                });
    }

    @Test
    void shouldLeaveOutPaymentsThatAFreezeOvertakes() {
        World world = World.ofValidators(1, 4, RulesVersion.ASSETS);
        world.network().mesh().start();
        world.addNodes(4).nodes().forEach(node -> node.setClock(25_000));
        world.payPointsEvery(500).runFor(25_000);
        world.settle();

        // The network fails a run in which an honest leader is blamed for its proposal.
        world.checkEverything();
        assertThat(world.observer().evictions()).contains(RejectionReason.ACCOUNT_FROZEN);
        assertThat(PointsTraffic.totals(world.nodes().getFirst().chain()).expired())
                .isPositive();
        assertThat(PointsTraffic.included(world.nodes().getFirst().chain()))
                .contains(OperationKind.TRANSFER, OperationKind.REDEEM, OperationKind.FREEZE, OperationKind.RECLAIM);
    }

    @Test
    void shouldKeepAllCoinsAndPointsWhileTakesRaceReleasesAndDeadlines() {
        World world = World.ofValidators(1, 4, RulesVersion.HOLDS);
        world.network().mesh().start();
        world.addNodes(4).nodes().forEach(node -> node.setClock(25_000));
        world.payPointsEvery(700).runFor(25_000);
        world.settle();

        world.checkEverything();
        assertThat(PointsTraffic.included(world.nodes().getFirst().chain()))
                .contains(OperationKind.HOLD, OperationKind.TAKE, OperationKind.RELEASE);
    }

    @Test
    void shouldGoOnAfterAllValidatorsCrashAtTheSameWrite() {
        for (int validators : List.of(1, 4)) {
            Seeds.playValidators(validators, (world, random) -> {
                world.network().mesh().start();
                world.addNodes(validators).transferEvery(500).runFor(3_000);
                for (int write = 0; write < 8; write++) {
                    for (SimulatedNode node : world.nodes()) {
                        node.storage().failAfter(write, random.nextBoolean());
                    }
                    world.runFor(4_000);
                    world.nodes().stream().filter(node -> !node.isUp()).forEach(SimulatedNode::start);
                }

                assertThat(world.nextFinalMillis()).isLessThan(10_000);
                world.settle();
                world.checkEverything();
            });
        }
    }

    @Test
    void shouldGrowFromOneValidatorToTwo() {
        Seeds.playValidators(1, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(2).transferEvery(500).runFor(5_000);

            world.vote(SimulatedNode.keyOf(1).publicKey(), true).runFor(10_000);

            assertThat(world.validators()).hasSize(2);
            assertThat(world.nextFinalMillis()).isLessThan(10_000);
            world.settle();
            world.checkEverything();
        });
    }

    @Test
    void shouldVoteWithoutAHistoryWhenTheOperatorOrdersIt() {
        Seeds.playValidators(2, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(2).transferEvery(500).runFor(random.nextInt(8_000, 10_000));
            SimulatedNode victim = world.nodes().getLast();
            world.nextFinalMillis();
            world.settle();
            victim.loseDisk();
            victim.start();
            world.runFor(30_000);
            assertThat(victim.quorum().orElseThrow().role().isVoting()).isFalse();

            victim.quorum().orElseThrow().permitVoting();

            assertThat(world.nextFinalMillis()).isLessThan(10_000);
            world.settle();
            world.checkEverything();
            assertThat(world.accused()).isEmpty();
        });
    }

    @Test
    void shouldFinalizeWithinTenSecondsAfterTenMinutesWithoutAQuorum() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4).transferEvery(2_000).runFor(random.nextInt(5_000, 10_000));
            SimulatedNode survivor = world.nodes().getLast();
            world.nodes().subList(0, 2).forEach(SimulatedNode::kill);
            world.runFor(5_000);
            long height = survivor.chain().head().height();

            world.runFor(600_000);

            assertThat(survivor.chain().head().height()).isEqualTo(height);
            assertThat(world.nextFinalMillis()).isLessThan(10_000);
            world.settle();
            world.checkEverything();
        });
    }

    @Test
    void shouldStopAValidatorWhoseKeyVotesElsewhere() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4).transferEvery(500).runFor(5_000);
            SimulatedNode original = world.nodes().get(random.nextInt(4));

            SimulatedNode clone = world.addClone(original);
            // Partitions move the links of the others between the two.
            world.partitionEvery(8_000, 6_000);
            for (int seconds = 0; seconds < 3_600 && world.halted().isEmpty(); seconds++) {
                world.runFor(1_000);
            }
            world.runFor(1_000);
            world.settle();

            assertThat(world.halted())
                    .isNotEmpty()
                    .isSubsetOf(original, clone)
                    .anyMatch(node -> !node.quorum().orElseThrow().role().isVoting());
            world.checkEverything();
        });
    }

    /** Starts all validators. Up to the tolerated number lie or run twice; returns their keys. */
    private static Set<PublicKey> addValidators(World world, Random random) {
        Validators validators = world.money().genesis().quorum().orElseThrow().validators();
        Map<BlockHash, BlockHash> twins = new HashMap<>();
        List<SimulatedNode> cloned = new ArrayList<>();
        for (int index = 0; index < validators.tolerated(); index++) {
            switch (random.nextInt(4)) {
                case 0 -> world.addNode(Mischief.lyingValidator(world, index, random));
                case 1 -> world.addNode(Mischief.twoFacedValidator(world, index, twins));
                case 2 -> cloned.add(world.addNode(Mischief.NONE));
                default -> world.addNode(Mischief.NONE);
            }
        }
        world.addNodes(validators.size() - validators.tolerated());
        cloned.forEach(world::addClone);
        return world.nodes().stream()
                .filter(node -> !node.isHonest())
                .map(node -> node.key().key())
                .collect(Collectors.toSet());
    }
}
