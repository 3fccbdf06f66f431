package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.simulation.MaliciousValidator.Mood;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * As many {@link MaliciousValidator}s as a network tolerates, together with other faults. After each attack they fall
 * silent, and the others must go on without a restart. See {@link Seeds} for how to replay a run.
 */
@Tag("simulation")
class MaliciousValidatorSimulationTest {

    private static final List<Integer> SIZES = List.of(4, 4, 4, 4, 4, 4, 5, 7);
    private static final int ATTACKS = 4;

    @Test
    void shouldNeitherForkNorStall() {
        Seeds.play(
                40,
                seed -> World.withRulesPlan(seed, SIZES.get(Math.floorMod(seed, SIZES.size()))),
                (world, random) -> new Story(world, random).play());
    }

    private static final class Story {
        private final World world;
        private final Random random;
        private final List<MaliciousValidator> malicious = new ArrayList<>();

        Story(World world, Random random) {
            this.world = world;
            this.random = random;
        }

        void play() {
            Validators validators =
                    world.money().genesis().quorum().orElseThrow().validators();
            world.network().mesh().start();
            world.addNodes(validators.size() - validators.tolerated())
                    .transferEvery(900)
                    .payPointsEvery(2_000);
            for (int index = world.nodes().size(); index < validators.size(); index++) {
                malicious.add(new MaliciousValidator(world, SimulatedNode.keyOf(index), random));
            }
            world.rulesPlan().arm(world, world.nodes().getFirst(), random, 1_000);
            world.awaitFinalBlocks(2);
            for (int attack = 0; attack < ATTACKS; attack++) {
                if (validators.size() == 5 && attack == 1) {
                    // Four validators tolerate as much as five. A removed malicious validator goes on with its key.
                    world.vote(SimulatedNode.keyOf(random.nextInt(3, 5)).publicKey(), false);
                }
                switch (random.nextInt(9)) {
                    case 0, 1, 2, 3 -> divide();
                    case 4, 5, 6 -> outvote();
                    case 7 -> waver();
                    default -> forge();
                }
                become(Mood.SILENT);
                world.audit().check(world.honest());
                world.awaitFinalBlocks(2);
                checkTime();
            }
            switchAtLast();
            world.settle();
            world.checkEverything();
            assertThat(world.accused()).allMatch(world.audit()::isMalicious);
        }

        /** Blocks go on although leaders are misled about the switch. */
        private void waver() {
            become(Mood.WAVERING);
            world.awaitFinalBlocks(4);
        }

        /** The clocks of the honest validators are at most 2 s wrong. */
        private void checkTime() {
            BlockHeader head = world.nodes().getFirst().chain().head().header();
            if (head.version() >= RulesVersion.ASSETS) {
                assertThat(head.timestampMillis() - world.schedule().nowMillis())
                        .isLessThan(AdjustedClock.WINDOW_MILLIS + 2_100);
            }
        }

        /** A lost disk has forgotten its arming. Two switches and their pauses can outlast one signal. */
        private void switchAtLast() {
            world.rulesPlan().arm(world, world.nodes().getFirst(), random, 1);
            for (int renewal = 0; renewal < 4; renewal++) {
                world.schedule().after(30_000L * renewal, () -> malicious.forEach(MaliciousValidator::arm));
            }
            world.rulesPlan().check(world);
        }

        /** Lies in one slot, which a power failure may end. */
        private void divide() {
            MaliciousValidator leader = any(malicious);
            become(Mood.SILENT);
            world.runFor(random.nextInt(8_000));
            become(Mood.DIVIDING);
            long before = leader.proposedSlot();
            for (int waited = 0; waited < 20_000 && leader.proposedSlot() == before; waited += 50) {
                world.runFor(50);
            }
            world.runFor(random.nextInt(400, 1_400));
            if (random.nextInt(4) == 0) {
                become(Mood.SILENT);
                restart(world.nodes());
            }
        }

        /** Decides slots without one honest validator. Then the others may forget a part of what they knew. */
        private void outvote() {
            List<SimulatedNode> nodes = new ArrayList<>(world.nodes());
            Collections.shuffle(nodes, random);
            world.network().separate(List.of(nodes.getFirst()));
            act(Mood.SKIPPING, 9_000);
            act(Mood.HOARDING, 4_000);
            become(Mood.SILENT);
            // Until the validator has returned, it is one fault too many for progress, but not for safety.
            boolean losesDisk = random.nextInt(3) > 0;
            if (losesDisk) {
                nodes.get(1).loseDisk();
            }
            restart(nodes.subList(1, random.nextInt(2, nodes.size() + 1)));
            world.network().heal();
            act(Mood.SKIPPING, 12_000);
            world.await("all validators vote", () -> nodes.stream().allMatch(SimulatedNode::isDoingItsPart));
        }

        /** Forgeries and floods, perhaps on links that take seconds. */
        private void forge() {
            world.network().latency(5, random.nextInt(4) == 0 ? 3_000 : 80);
            act(Mood.FORGING, 8_000);
            world.nodes().forEach(Footprint::check);
            world.network().latency(5, 80);
        }

        private void restart(List<SimulatedNode> nodes) {
            nodes.forEach(SimulatedNode::losePower);
            world.runFor(random.nextInt(1_000));
            nodes.forEach(SimulatedNode::start);
        }

        /** Usually in this mood, and sometimes in any. Ends in this mood. */
        private void act(Mood usual, int maxMillis) {
            become(random.nextInt(4) > 0 ? usual : any(List.of(Mood.values())));
            world.runFor(random.nextInt(maxMillis / 4, maxMillis));
            become(usual);
        }

        private void become(Mood mood) {
            malicious.forEach(validator -> validator.become(mood));
        }

        private <T> T any(List<T> list) {
            return list.get(random.nextInt(list.size()));
        }
    }
}
