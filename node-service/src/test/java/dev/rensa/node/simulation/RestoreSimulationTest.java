package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.quorum.TrustedBlock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All validators lose their volumes. A follower that stopped earlier is the backup, and another one survives. */
@Tag("simulation")
class RestoreSimulationTest {

    @Test
    void shouldGoOnFromTheBackupWithoutASecondVoteForAnySlot() {
        Seeds.playValidators(4, (world, random) -> {
            world.network().mesh().start();
            world.withoutFirstStartMarks().addNodes(6).transferEvery(300);
            List<SimulatedNode> validators = world.nodes().subList(0, 4);
            SimulatedNode backup = world.nodes().get(4);
            SimulatedNode survivor = world.nodes().get(5);
            world.await("the backup has blocks", () -> backup.height() >= 3 && backup.hasAllBodies());
            backup.kill();
            long end = backup.height();
            long lost = end + 1 + random.nextInt(12);
            world.await("blocks are final after the backup", () -> survivor.height() >= lost);
            survivor.kill();
            validators.forEach(SimulatedNode::loseDisk);

            TrustedBlock point = TrustedBlock.restoredAt(
                    backup.chain().head().header(),
                    Instant.ofEpochMilli(world.schedule().nowMillis()));
            world.nodes().subList(0, 5).forEach(node -> node.restartWith(point));
            world.schedule().after(random.nextLong(30_000), survivor::start);
            world.await("the ledger goes on", () -> validators.stream().allMatch(node -> node.height() > end + 3));
            world.await(
                    "the survivor stops",
                    () -> survivor.isUp()
                            && survivor.quorum().orElseThrow().role().isAbandoned());

            // The setting stays on, and a later loss of a volume is an ordinary one.
            SimulatedNode unlucky = validators.get(random.nextInt(4));
            long reached = unlucky.height();
            unlucky.loseDisk();
            unlucky.start();
            world.await("it votes again", () -> unlucky.height() > reached && unlucky.isDoingItsPart());

            assertThat(validators)
                    .allMatch(node ->
                            node.chain().canonicalHash(end).orElseThrow().equals(point.hash()));
            assertThat(world.accused()).isEmpty();
            world.audit().checkVotes();
        });
    }
}
