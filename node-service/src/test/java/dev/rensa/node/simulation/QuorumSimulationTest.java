package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Networks of validators, some of them malicious. See {@link Seeds} for the properties that replay a run. */
@Tag("simulation")
class QuorumSimulationTest {

    @Test
    void shouldMakeBlocksFinalWithinASecondWhenNothingFails() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.withoutFirstStartMarks().addNodes(4 + random.nextInt(4));
            world.runFor(5_000);

            world.transferEvery(200).runFor(60_000);
            world.settle();

            world.checkEverything();
            assertThat(world.nodes().getFirst().chain().head().height()).isGreaterThan(50);
            assertThat(world.slowestFinalityMillis()).isLessThan(1_000);
            assertThat(world.nodes())
                    .as("a node keeps only the newest certificates of each peer")
                    .allMatch(node ->
                            Footprint.certificatesOf(node) <= 2L * world.nodes().size());
            assertThat(world.accused()).isEmpty();
        });
    }

    @Test
    void shouldHardlySlowDownWithoutOneOfFour() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4);
            world.transferEvery(200).runFor(10_000);
            SimulatedNode missing = world.nodes().get(random.nextInt(4));
            SimulatedNode other = world.nodes().get((missing.index() + 1) % 4);

            missing.kill();
            long before = other.chain().head().height();
            world.runFor(60_000);

            assertThat(other.chain().head().height() - before).isGreaterThan(45);
            missing.start();
            world.settle();
            world.checkEverything();
        });
    }

    @Test
    void shouldKeepFinalBlocksThroughCrashesAndPartitions() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().fullLinks(0.01).start();
            world.addNodes(4 + random.nextInt(3));

            world.transferEvery(500)
                    .crashEvery(8_000)
                    .breakConnectionsEvery(3_000)
                    .partitionEvery(20_000, 8_000)
                    .runFor(120_000);
            assertThat(world.nodes().getFirst().chain().head().height()).isPositive();
            assertThat(world.nextFinalMillis()).isLessThan(10_000);
            world.settle();

            world.checkEverything();
            assertThat(world.accused()).isEmpty();
        });
    }

    @Test
    void shouldLetValidatorsReturnWithoutTheirDisks() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4).awaitFinalBlocks(1);

            world.transferEvery(500).loseDisksEvery(20_000).runFor(120_000);
            world.settle();

            world.checkEverything();
            assertThat(world.accused()).isEmpty();
        });
    }

    @Test
    void shouldChangeItsValidatorsByBallot() {
        Seeds.playValidators(4, (world, random) -> {
            PublicKey newcomer = SimulatedNode.keyOf(4).publicKey();
            PublicKey leaver = SimulatedNode.keyOf(random.nextInt(4)).publicKey();
            world.network().mesh().start();
            world.addNodes(6);
            world.transferEvery(500).crashEvery(30_000).runFor(10_000);

            world.vote(newcomer, true).runFor(60_000);
            world.vote(leaver, false).runFor(60_000);
            world.settle();

            world.checkEverything();
            assertThat(world.validators()).hasSize(4).contains(newcomer).doesNotContain(leaver);
            assertThat(world.accused()).isEmpty();
        });
    }

    @Test
    void shouldLetFollowersJoinFromASnapshot() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4);
            world.transferEvery(200).runFor(40_000);

            world.addJoiner();
            world.runFor(30_000);
            world.settle();

            world.checkHeads();
        });
    }

    @Test
    void shouldHoldAgainstOneLiarAmongFour() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.addNode(
                    random.nextBoolean()
                            ? Mischief.lyingValidator(world, 0, random)
                            : Mischief.twoFacedValidator(world, 0, new HashMap<>()));
            world.addNodes(3);

            world.transferEvery(500).breakConnectionsEvery(5_000).runFor(120_000);
            world.settle();

            world.checkEverything();
            assertThat(world.accused()).isSubsetOf(SimulatedNode.keyOf(0).publicKey());
        });
    }

    /** Without this, the other tests could pass because the invariants never fail. */
    @Test
    void shouldFindTwoFinalBlocksAtOneHeightWhenTwoOfFourLie() {
        long first = Seeds.first();
        boolean found = false;
        Set<PublicKey> liars = Set.of(
                SimulatedNode.keyOf(0).publicKey(), SimulatedNode.keyOf(1).publicKey());
        for (long seed = first; seed < first + 20 && !found; seed++) {
            World world = World.ofValidators(seed, 4);
            Map<BlockHash, BlockHash> twins = new HashMap<>();
            world.network().mesh().start();
            world.addNode(Mischief.twoFacedValidator(world, 0, twins));
            world.addNode(Mischief.twoFacedValidator(world, 1, twins));
            world.addNodes(2);
            world.transferEvery(500).runFor(60_000);
            found = world.hasContradictingFinalBlocks();
            assertThat(world.accused()).isSubsetOf(liars);
            assertThat(!found || world.accused().equals(liars)).isTrue();
        }
        assertThat(found).as("seeds from %d", first).isTrue();
    }
}
