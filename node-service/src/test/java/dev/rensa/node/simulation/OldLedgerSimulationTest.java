package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.StoreAudit;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.join.Invitations;
import dev.rensa.node.join.JoinedNetwork;
import dev.rensa.node.maintenance.BackupSource;
import dev.rensa.node.maintenance.ChainBackup;
import dev.rensa.node.maintenance.ChainRestore;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.node.maintenance.ProgressBar;
import dev.rensa.node.member.MemberRule;
import dev.rensa.node.member.Roster;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.simulation.MaliciousValidator.Mood;
import dev.rensa.node.snapshot.SyncMode;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Networks that are older than their nodes' windows. A node keeps at least 128 blocks, which are a second apart. See
 * {@link Seeds} for how to replay a run.
 */
@Tag("simulation")
@Tag("slow")
class OldLedgerSimulationTest {

    private static final Optional<Duration> WINDOW = Optional.of(Duration.ofSeconds(10));
    private static final Optional<Duration> FOR_EVER = Optional.empty();
    private static final long OPERATOR_MILLIS = 30_000;

    @TempDir
    private Path directory;

    @Test
    void shouldAgreeWithANodeThatHasAppliedEveryBlock() {
        Seeds.play(2, seed -> World.ofValidators(seed, 5, RulesVersion.ASSETS), (world, random) -> {
            world.network().mesh().start();
            List<SimulatedNode> validators = List.copyOf(world.addNodes(4).nodes());
            MaliciousValidator malicious = new MaliciousValidator(world, SimulatedNode.keyOf(4), random);
            SimulatedNode archive = world.addFollower();
            validators.forEach(node -> node.restartWith(SyncMode.AUTO, WINDOW));
            world.transferEvery(700).payPointsEvery(4_000).awaitFinalBlocks(3);
            switchRules(world, malicious);
            // A trusted block needs a seal before it.
            world.awaitFinalBlocks(8);
            world.vote(archive.key().key(), true);
            world.await("the validators change", () -> world.validators().size() == 6);
            TrustedBlock trusted =
                    new TrustedBlock(archive.height(), archive.chain().head().hash());
            world.awaitFinalBlocks(3);
            validators.stream().filter(_ -> random.nextInt(4) > 0).forEach(node -> node.restartWith(trusted));
            // This ballot never gets a quorum, and its validator leaves, so no later block repeats it.
            SimulatedNode dissenter = validators.getLast();
            world.order(dissenter, () -> dissenter.quorum().orElseThrow().castBallot(Money.miner(9), true));
            world.await("its ballot is final", () -> !archive.epoch().ballots().isEmpty());
            dissenter.kill();
            long gone = dissenter.height();
            awaitBase(world, validators.subList(0, 3), gone);

            malicious.become(List.of(Mood.values()).get(random.nextInt(Mood.values().length)));
            SimulatedNode returning = validators.get(random.nextInt(3));
            SimulatedNode follower = world.addFollower();
            follower.loseDisk();
            follower.restartWith(SyncMode.AUTO, WINDOW);
            follower.storage().failAfter(random.nextInt(80), random.nextBoolean());
            world.await("the follower joins", () -> isLevel(follower, archive));
            assertThat(follower.epoch().ballots())
                    .isNotEmpty()
                    .isEqualTo(archive.epoch().ballots());
            dissenter.start();
            world.await("all vote", () -> isLevel(dissenter, archive) && dissenter.isDoingItsPart());
            returning.loseDisk();
            returning.start();
            returning.storage().failAfter(random.nextInt(80), random.nextBoolean());
            world.await("it returns", () -> isLevel(returning, archive) && returning.isDoingItsPart());
            assertThat(returning.chain().baseHeight()).isGreaterThan(archive.height() - 128);

            malicious.become(Mood.SILENT);
            world.crashEvery(5_000).awaitFinalBlocks(20);
            world.nextFinalMillis();
            world.settle();
            world.checkEverything();
            for (SimulatedNode node : world.nodes()) {
                assertThat(node.epoch().ballots()).isEqualTo(archive.epoch().ballots());
                assertThat(node.consensus().epochs())
                        .isEqualTo(archive.consensus().epochs());
                assertThat(PointsTraffic.indexed(node.chain())).isEqualTo(PointsTraffic.indexed(archive.chain()));
                StoreAudit.check(node.chain(), node.storage());
            }
            assertThat(world.accused()).allMatch(world.audit()::isMalicious);
        });
    }

    @Test
    void shouldJoinAgainAfterAGapOnlyWithAWindow() {
        Seeds.play(2, seed -> World.ofValidators(seed, 1, RulesVersion.REFUNDS), (world, random) -> {
            world.network().mesh().start();
            List<SimulatedNode> nodes = world.addNodes(3).transferEvery(700).nodes();
            SimulatedNode validator = nodes.get(0);
            SimulatedNode pruning = nodes.get(1);
            SimulatedNode archive = nodes.get(2);
            validator.restartWith(SyncMode.AUTO, WINDOW);
            world.await("all have blocks", () -> pruning.height() > 20 && archive.height() > 20);
            world.order(pruning, () -> pruning.chain().history().waitForBackup(OptionalLong.of(10)));
            pruning.kill();
            archive.kill();
            long kept = archive.height();
            awaitBase(world, List.of(validator), kept + 2);

            archive.restartWith(SyncMode.AUTO, FOR_EVER);
            pruning.restartWith(SyncMode.AUTO, WINDOW);
            world.await(
                    "it waits for the backup",
                    () -> pruning.core().historyProblem().isPresent());
            assertThat(pruning.chain().baseHeight()).isZero();
            world.order(pruning, () -> pruning.chain().history().waitForBackup(OptionalLong.empty()));
            pruning.storage().failAfter(random.nextInt(80), random.nextBoolean());
            world.await("the node with a window joins", () -> isLevel(pruning, validator));
            world.await(
                    "the other one asks for help",
                    () -> archive.core().historyProblem().isPresent());

            assertThat(archive.core().progress().ready()).isFalse();
            assertThat(archive.height()).isEqualTo(kept);
            TrustedBlock deleted = new TrustedBlock(kept, archive.chain().head().hash());
            archive.loseDisk();
            archive.restartWith(deleted);
            world.await(
                    "it asks for a newer anchor",
                    () -> archive.core()
                            .joinProblem()
                            .filter(it -> it.hasCode(StandstillCode.TRUSTED_BLOCK_MISSING))
                            .isPresent());
            Invitations honest = invitationsOf(validator);
            assertThatThrownBy(() -> anchorFor(deleted, validator, request -> uncertified(honest, request)))
                    .hasMessageContaining("no certificate");
            archive.restartWith(anchorFor(deleted, validator, honest::answer));
            world.await("an old join text gives it one", () -> isLevel(archive, validator));
            world.awaitFinalBlocks(20);
            StoreAudit.check(pruning.chain(), pruning.storage());
            assertThat(StoreAudit.rows(pruning.storage()).get(Column.BODIES)).isLessThanOrEqualTo((int)
                    (2 + pruning.height() - pruning.chain().lowestHeight()));
        });
    }

    @Test
    void shouldGoOnFromASavedStateThatNoNodeCanReplay() {
        Seeds.play(2, seed -> World.ofValidators(seed, 5, RulesVersion.ASSETS), (world, random) -> {
            world.network().mesh().start();
            world.addNodes(4);
            MaliciousValidator malicious = new MaliciousValidator(world, SimulatedNode.keyOf(4), random);
            SimulatedNode newcomer = world.addFollower();
            world.addFollower();
            List<SimulatedNode> restored = List.copyOf(world.nodes());
            SimulatedNode survivor = world.addFollower();
            world.transferEvery(500).payPointsEvery(3_000).awaitFinalBlocks(3);
            switchRules(world, malicious);
            world.vote(newcomer.key().key(), true);
            world.await("the validators change", () -> world.validators().size() == 6);
            // The change lies before the saved state or after it.
            world.awaitFinalBlocks(6 + random.nextInt(10));
            Path backup = backUp(world, survivor);
            world.awaitFinalBlocks(15 + random.nextInt(10));
            TrustedBlock lost =
                    new TrustedBlock(survivor.height(), survivor.chain().head().hash());
            TrustedBlock early =
                    new TrustedBlock(1, survivor.chain().canonicalHash(1).orElseThrow());
            survivor.kill();
            restored.forEach(SimulatedNode::loseDisk);

            TrustedBlock point = restore(world, backup, restored.getFirst());
            world.withoutFirstStartMarks();
            for (SimulatedNode node : restored) {
                node.restartWith(point);
                node.restartWith(SyncMode.AUTO, node.index() > 0 && random.nextBoolean() ? WINDOW : FOR_EVER);
            }
            assertThat(anchorFor(point, restored.getFirst(), invitationsOf(restored.getFirst())::answer))
                    .isEqualTo(point);
            // The validators would wait for one that is silent.
            malicious.become(List.of(Mood.values()).get(1 + random.nextInt(Mood.values().length - 1)));
            restored.forEach(node -> resumeIfLate(world, node, point));
            world.await("the ledger goes on", () -> restored.getFirst().height() > point.height());
            assertThat(restored).allMatch(node -> node.chain().baseHeight() > 0 || node.height() == 0);
            world.await(
                    "it says that old blocks are missing",
                    () -> restored.getFirst().core().historyProblem().isPresent());
            survivor.start();

            world.await(
                    "the survivor stops",
                    () -> survivor.quorum().orElseThrow().role().isAbandoned());
            world.await("all follow", () -> restored.stream().allMatch(node -> node.height() > point.height() + 16));

            SimulatedNode inviter = restored.getFirst();
            UnaryOperator<Message> answers = invitationsOf(inviter)::answer;
            assertThat(anchorFor(early, inviter, answers).height()).isGreaterThan(point.height());
            assertThatThrownBy(() -> anchorFor(lost, inviter, answers)).hasMessageContaining("does not have block");

            assertThat(restored)
                    .allMatch(node -> node.consensus()
                            .epochs()
                            .equals(survivor.consensus().epochs()));
            assertThat(restored)
                    .extracting(node -> node.chain().canonicalHash(point.height() + 16))
                    .containsOnly(newcomer.chain().canonicalHash(point.height() + 16));
            assertThat(world.accused()).allMatch(world.audit()::isMalicious);
            world.audit().checkVotes();
        });
    }

    @Test
    void shouldLetAValidatorReturnFromACheckpointAndFetchTheOlderBlocksLater() {
        Seeds.play(2, seed -> World.ofValidators(seed, 4, RulesVersion.REFUNDS), (world, random) -> {
            world.network().mesh().start();
            world.addNodes(5).transferEvery(700).payPointsEvery(700).awaitFinalBlocks(35);
            SimulatedNode validator = world.nodes().get(3);
            SimulatedNode follower = world.nodes().get(4);

            for (SimulatedNode node : List.of(validator, follower)) {
                node.loseDisk();
                node.restartWith(SyncMode.AUTO, FOR_EVER);
            }
            world.await("it joins", () -> validator.height() > 0);
            assertThat(validator.chain().lowestHeight()).isPositive();
            assertThat(follower.chain().baseHeight()).isZero();
            validator.storage().failAfter(random.nextInt(120), random.nextBoolean());
            world.await(
                    "it has every block",
                    () -> validator.isUp() && validator.chain().baseHeight() == 0);

            world.nextFinalMillis();
            world.settle();
            world.checkEverything();
            // The audit applies every block again, and compares the sums per shop too.
            StoreAudit.check(validator.chain(), validator.storage());
        });
    }

    @Test
    void shouldBanTheSenderOfAForgedCheckpoint() {
        World world = World.ofValidators(1, 4, RulesVersion.REFUNDS);
        SimulatedNode node = world.addNode(Mischief.NONE);
        node.restartWith(SyncMode.AUTO, FOR_EVER);
        FinalChain foreign = new FinalChain("foreign", RulesVersion.REFUNDS).grow(20);
        Message tip = new Message.AnnounceTip(
                foreign.chain().head().header(), foreign.chain().head().work());
        ScriptedValidator forger = new ScriptedValidator(world, Money.key(2));

        forger.tell(
                node,
                tip,
                new Message.Base(
                        0, ByteBuffer.wrap(foreign.chain().proveBase(15, 0).orElseThrow())));
        node.letItThink();

        assertThat(forger.points()).isEqualTo(100);
        assertThat(node.chain().lowestHeight()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldJoinAgainAlthoughAPeerClaimsTheNextBlock(boolean isEmpty) {
        World world = World.ofValidators(1, 1, RulesVersion.REFUNDS);
        world.network().mesh().start();
        List<SimulatedNode> nodes = world.addNodes(2).transferEvery(700).nodes();
        SimulatedNode validator = nodes.get(0);
        SimulatedNode away = nodes.get(1);
        validator.restartWith(SyncMode.AUTO, WINDOW);
        world.await("it has blocks", () -> away.height() > 10);
        away.kill();
        awaitBase(world, List.of(validator), away.height() + 2);
        Chain chain = validator.chain();
        Message tip =
                new Message.AnnounceTip(chain.head().header(), chain.head().work());
        byte[] proof =
                chain.proveBase(chain.newestCommitted(chain.head().height()), 0).orElseThrow();
        ScriptedValidator liar = new ScriptedValidator(world, Money.key(2));
        if (isEmpty) {
            away.loseDisk();
        }
        Runnable claim = () -> {
            liar.tell(away, tip);
            if (liar.takeHeard().stream().anyMatch(Message.GetBase.class::isInstance)) {
                liar.tell(away, new Message.Base(0, ByteBuffer.wrap(proof)));
            }
        };

        validator.kill();
        away.restartWith(SyncMode.AUTO, isEmpty ? FOR_EVER : WINDOW);
        for (int second = 0; second < 120; second++) {
            claim.run();
            world.runFor(1_000);
        }
        assertThat(away.chain().lowestHeight())
                .as("a lone peer may just be slow")
                .isZero();

        validator.start();
        world.await("it joins", () -> {
            claim.run();
            return isLevel(away, validator);
        });
    }

    @Test
    void shouldRefuseAFormerValidatorWithoutTheBlockThatRemovedIt() {
        World world = World.ofValidators(1, 2, RulesVersion.REFUNDS);
        world.network().mesh().start();
        List<SimulatedNode> nodes = world.addNodes(2).transferEvery(700).nodes();
        SimulatedNode validator = nodes.get(0);
        SimulatedNode expelled = nodes.get(1);
        validator.restartWith(SyncMode.AUTO, WINDOW);
        world.awaitFinalBlocks(3);
        world.vote(expelled.key().key(), false);
        world.await("it is voted out", () -> world.validators().size() == 1);
        awaitBase(world, List.of(validator), validator.height() + 2);
        assertRefusesAfterRestart(validator, expelled);

        SimulatedNode follower = world.addFollower();
        follower.loseDisk();
        follower.restartWith(SyncMode.AUTO, WINDOW);
        world.await("the follower joins from a snapshot", () -> isLevel(follower, validator));
        assertRefusesAfterRestart(follower, expelled);

        Path backup = backUp(world, validator);
        world.nodes().forEach(SimulatedNode::loseDisk);
        restore(world, backup, validator);
        assertRefusesAfterRestart(validator, expelled);
    }

    /** The list still has the former validator's line, and the node has no other peer. */
    private static void assertRefusesAfterRestart(SimulatedNode node, SimulatedNode expelled) {
        node.kill();
        node.start();
        Roster roster = Roster.of(node.consensus().epochs());
        MemberRule rule = new MemberRule(
                node.key().key(),
                () -> MemberList.parse("expelled=" + expelled.key()),
                () -> roster,
                () -> new MemberRule.Heights(node.height(), node.height(), true),
                () -> 0);
        rule.observe(List.of());

        assertThat(rule.judge(expelled.key())).isPresent();
        assertThat(roster.removedAt().get(expelled.key().key()))
                .isLessThan(node.chain().baseHeight());
    }

    private static void switchRules(World world, MaliciousValidator malicious) {
        world.nodes().forEach(node -> world.order(node, () -> node.rulesSwitch().arm(RulesVersion.REFUNDS, false)));
        malicious.arm();
        world.await("the rules switch", () -> world.nodes().getFirst().rules() == RulesVersion.REFUNDS);
    }

    /**
     * Acts as the operator of docs/operate/restore.md. A validator that catches up after the first slot of the restored
     * ledger waits for two more slots, which the malicious one can then prevent. The first slot must end without this
     * help.
     */
    private static void resumeIfLate(World world, SimulatedNode node, TrustedBlock point) {
        if (node.isUp() && node.slot() > point.slot() + 1) {
            node.standstill()
                    .map(StandstillView::confirmation)
                    .ifPresent(
                            asked -> node.run(() -> node.quorum().orElseThrow().confirm(asked.situation())));
        }
        world.schedule().after(OPERATOR_MILLIS, () -> resumeIfLate(world, node, point));
    }

    private static void awaitBase(World world, List<SimulatedNode> nodes, long height) {
        world.awaitFinalBlocks(70);
        world.awaitFinalBlocks(50);
        world.await(
                "the blocks are deleted",
                () -> nodes.stream().allMatch(node -> node.chain().baseHeight() > height));
    }

    private static Invitations invitationsOf(SimulatedNode node) {
        return new Invitations(node.chain(), Optional.of(node.consensus()), Optional::empty);
    }

    /** The trusted block of a node that joins with a text which names this block. */
    private static TrustedBlock anchorFor(TrustedBlock named, SimulatedNode inviter, UnaryOperator<Message> answers) {
        JoinText text = new JoinText(
                new Endpoint("inviter.example", 7400),
                inviter.key().key(),
                inviter.chain().networkHash(),
                Optional.empty(),
                Optional.of(new JoinText.FinalBlock(named.height(), named.hash())));
        return JoinedNetwork.fetch(text, answers).anchor().orElseThrow();
    }

    /** Answers with a proof that is meant for a node which already trusts its last block. */
    private static Message uncertified(Invitations honest, Message request) {
        Message answer = honest.answer(request);
        if (!(answer instanceof Message.Invitation real)) {
            return answer;
        }
        long checkpoint = honest.chain().newestCommitted(honest.chain().head().height());
        byte[] proof = honest.consensus()
                .flatMap(votes -> votes.bases().prove(honest.chain(), checkpoint, checkpoint + 1))
                .orElseThrow();
        return new Message.Invitation(real.block0(), real.atHeight(), 0, ByteBuffer.wrap(proof), real.members());
    }

    private static boolean isLevel(SimulatedNode node, SimulatedNode other) {
        return node.isUp() && node.chain().head().equals(other.chain().head());
    }

    private Path backUp(World world, SimulatedNode node) {
        Path folder = directory.resolve(node.chain().head().hash().toHex()).resolve("backup");
        world.await("it has a certificate for its head", node::hasAllBodies);
        ChainBackup.run(BackupSource.of(node.chain(), node.consensus()), folder, Optional.empty(), silence());
        return folder;
    }

    private static TrustedBlock restore(World world, Path backup, SimulatedNode node) {
        // The nodes' clocks are up to two seconds ahead.
        world.runFor(3_000);
        Instant now = Instant.ofEpochMilli(world.schedule().nowMillis());
        Path store = backup.resolveSibling("chain");
        new ChainRestore(backup, Optional.empty(), Optional.empty(), 100, InstantSource.fixed(now), silence())
                .restore(store);
        try (RocksStorage storage = RocksStorage.open(store)) {
            node.replaceDisk(storage);
        }
        node.start();
        return TrustedBlock.restoredAt(node.chain().bestHeader().header(), now);
    }

    private static ProgressBar silence() {
        return new ProgressBar(
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8), false, () -> 0);
    }
}
