package dev.rensa.node.simulation;

import static dev.rensa.node.simulation.ScriptedValidator.under;
import static dev.rensa.protocol.block.RulesVersion.ASSETS;
import static dev.rensa.protocol.block.RulesVersion.COIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.money.Amount;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times that a validator accepts under rules 2, and the lab's clock. */
class LedgerTimeTest {

    private static final long HALF_YEAR_MILLIS = 183 * 86_400_000L;

    @ParameterizedTest
    @CsvSource({"59000,true", "61000,false", "-59000,true", "-61000,false"})
    void shouldVoteOnlyWithinAMinuteOfItsClock(long aheadMillis, boolean votes) {
        LoneValidator scene = new LoneValidator(ASSETS);
        scene.node.setClock(100_000);

        assertThat(scene.votesFor(scene.block(100_000 + aheadMillis, List.of())))
                .isEqualTo(votes);
    }

    @ParameterizedTest
    @CsvSource({"0,false,100", "1,true,0", "2,false,0"})
    void shouldFollowAParentThatIsAheadByOneMillisecondOnly(long afterMillis, boolean votes, int points) {
        LoneValidator scene = new LoneValidator(ASSETS);
        scene.announce(scene.block(HALF_YEAR_MILLIS, List.of()));
        BlockHeader next = scene.block().header();
        BlockHeader header = new BlockHeader(
                ASSETS,
                next.height(),
                next.parent(),
                next.transactionsRoot(),
                next.stateRoot(),
                scene.node.chain().head().header().timestampMillis() + afterMillis,
                next.target(),
                next.miner(),
                next.nonce());

        assertThat(scene.votesFor(new Block(header, List.of()))).isEqualTo(votes);
        assertThat(scene.leader().points()).isEqualTo(points);
        assertThat(scene.node.ledgerClock().problem()).get().asString().contains("ledger time stands still");
    }

    @Test
    void shouldNeverTakeItsTimeFromTheOtherValidators() {
        World world = fourValidators();
        SimulatedNode right = world.nodes().getFirst();
        world.nodes().getLast().kill();
        world.nodes().subList(1, 3).forEach(node -> node.setClock(HALF_YEAR_MILLIS));

        world.transferEvery(500).runFor(30_000);

        assertThat(right.ledgerClock().millis()).isCloseTo(world.schedule().nowMillis(), Offset.offset(5_000L));
        assertThat(right.chain().head().header().timestampMillis())
                .isLessThan(world.schedule().nowMillis());
    }

    @ParameterizedTest
    @CsvSource({"540000,s ahead of", "-540000,s behind"})
    void shouldGoOnWithoutAValidatorWhoseClockIsWrong(long aheadMillis, String direction) {
        World world = fourValidators();
        SimulatedNode wrong = world.nodes().getLast();
        world.transferEvery(500).awaitFinalBlocks(1);

        wrong.setClock(aheadMillis);
        for (int block = 0; block < 8; block++) {
            world.awaitFinalBlocks(1);
            assertThat(world.nodes().getFirst().chain().head().header().timestampMillis())
                    .isCloseTo(world.schedule().nowMillis(), Offset.offset(10_000L));
        }

        assertThat(problemOf(wrong)).get().asString().contains(direction, "votes for no new block");
        assertThat(problemOf(world.nodes().getFirst())).isEmpty();
        wrong.setClock(0);
        world.runFor(100);
        assertThat(problemOf(wrong)).isEmpty();
    }

    @Test
    void shouldHoldLedgerTimeInProductionUntilClocksThatJumpedTogetherAreCorrected() {
        World world = withABlock(World.ofValidators(1, 4, ASSETS).inProduction(Optional.empty()));
        SimulatedNode first = world.nodes().getFirst();

        world.nodes().forEach(node -> node.setClock(HALF_YEAR_MILLIS));
        world.runFor(30_000);

        assertThat(ledgerAheadMillis(world)).isNegative();
        assertThat(problemOf(first)).get().asString().contains("confirm the date", "rensa validators resume");
        world.nodes().forEach(node -> node.setClock(0));
        world.awaitFinalBlocks(1);
        world.runFor(1_000);
        assertThat(problemOf(first)).isEmpty();
        world.checkRecovery();
    }

    /** The days count from the stop. The ledger has no points. */
    @ParameterizedTest
    @CsvSource({
        "true,30,,true",
        "true,32,,false",
        "true,60,60,true",
        "true,60,50,false",
        "true,60,425,false",
        "false,60,,true"
    })
    void shouldGoOnAfterALongStopOnlyWithTheDateConfirmed(
            boolean isProduction, long days, @Nullable Long confirmedDays, boolean goesOn) {
        World world = World.ofValidators(1, 1, ASSETS);
        SimulatedNode node = world.addNode(Mischief.NONE);
        world.awaitFinalBlocks(1);
        LocalDate today =
                LocalDate.ofInstant(Instant.ofEpochMilli(world.schedule().nowMillis()), ZoneOffset.UTC);

        node.kill();
        node.setClock(Duration.ofDays(days).toMillis());
        if (isProduction) {
            world.inProduction(Optional.ofNullable(confirmedDays).map(today::plusDays));
        }
        node.start();
        world.runFor(25_000);

        assertThat(ledgerAheadMillis(world) > 0).isEqualTo(goesOn);
        assertThat(problemOf(node).isEmpty()).isEqualTo(goesOn);
    }

    @ParameterizedTest
    @CsvSource({"2,1,false", "2,0,true", "1,1,true"})
    void shouldRefuseALargeStepOfALeaderOnlyIfPointsCanExist(int rules, int blocks, boolean votes) {
        LoneValidator scene = new LoneValidator(rules);
        scene.world.inProduction(Optional.empty());
        scene.restartAfterPowerFailure();
        scene.answerAll();
        scene.skipToOthersTurns();
        if (blocks > 0) {
            scene.announce(scene.block());
        }

        scene.node.setClock(HALF_YEAR_MILLIS);

        assertThat(scene.votesFor(scene.block(HALF_YEAR_MILLIS, List.of()))).isEqualTo(votes);
    }

    private static World withABlock(World world) {
        world.network().mesh().start();
        world.addNodes(4).awaitFinalBlocks(1);
        world.runFor(1_000);
        return world;
    }

    private static long ledgerAheadMillis(World world) {
        return world.nodes().getFirst().chain().head().header().timestampMillis()
                - world.schedule().nowMillis();
    }

    private static World fourValidators() {
        World world = World.ofValidators(1, 4, ASSETS);
        world.network().mesh().start();
        world.addNodes(4).runFor(3_000);
        return world;
    }

    private static Optional<String> problemOf(SimulatedNode node) {
        return node.quorum().orElseThrow().role().standstill().map(StandstillView::text);
    }

    @Test
    void shouldWaitForAGenesisInTheFuture() {
        LoneValidator scene = new LoneValidator(ASSETS);
        scene.node.setClock(-300_000);
        scene.node.core().submit(List.of(scene.peer.payment(scene.node, Amount.ofMon(1))), _ -> {});

        assertThat(scene.votesFor(scene.block(-300_000, List.of()))).isFalse();
        assertThat(scene.nextOwnProposal()).isEmpty();
        assertThat(scene.node.ledgerClock().problem()).get().asString().contains("The first block waits");
    }

    @Test
    void shouldPenaliseAReturnToEarlierRules() {
        LoneValidator scene = new LoneValidator(ASSETS);

        assertThat(scene.votesFor(under(COIN, scene.block()))).isFalse();
        assertThat(scene.leader().points()).isEqualTo(100);
    }

    @Test
    void shouldMoveAllLabsWithOneCall() {
        World world = World.ofValidators(1, 4, ASSETS).withLabClocks(true);
        world.network().mesh().start();
        world.addNodes(5).runFor(3_000);
        SimulatedNode called = world.nodes().getFirst();
        SimulatedNode absent = world.nodes().get(1);
        absent.kill();
        long target = world.schedule().nowMillis() + HALF_YEAR_MILLIS;

        called.quorum().orElseThrow().labClock().orElseThrow().moveTo(target);
        world.runFor(4_000);
        assertThat(called.chain().head().header().timestampMillis()).isCloseTo(target, Offset.offset(10_000L));

        called.losePower();
        called.start();
        assertThat(called.ledgerClock().millis()).isGreaterThan(target);
        absent.start();
        world.nodes().get(2).kill();
        world.awaitFinalBlocks(2);
        assertThat(world.nodes())
                .allMatch(node -> node.ledgerClock().millis() > target
                        && node.core().clock().problem().isEmpty());
    }

    @Test
    void shouldTakeTheLabsTimeFromTheLedgerAfterARestore() {
        World world = World.ofValidators(1, 1, ASSETS).withLabClocks(true);
        SimulatedNode node = world.addNode(Mischief.NONE);
        long target = world.schedule().nowMillis() + HALF_YEAR_MILLIS;
        node.quorum().orElseThrow().labClock().orElseThrow().moveTo(target);
        world.awaitFinalBlocks(1);

        node.storage().commit(new StorageBatch().delete(Column.META, "lab-clock".getBytes(StandardCharsets.US_ASCII)));
        node.kill();
        node.start();

        assertThat(node.ledgerClock().millis()).isGreaterThanOrEqualTo(target);
    }

    @Test
    void shouldLetOnlyValidatorsMoveTheClockAndOnlyInALab() {
        LoneValidator scene = new LoneValidator(ASSETS);
        Message move = ConsensusMessages.labTime(HALF_YEAR_MILLIS);
        scene.tell(scene.peer, move);
        scene.world.withLabClocks(true);
        scene.restartAfterPowerFailure();

        scene.tell(new ScriptedValidator(scene.world, Money.key(4_711)), move);
        scene.tell(scene.peer, ConsensusMessages.labTime(Long.MAX_VALUE));
        assertThat(scene.node.ledgerClock().labAheadMillis()).isZero();

        scene.tell(scene.peer, move, ConsensusMessages.labTime(1));
        assertThat(scene.node.ledgerClock().labAheadMillis()).isEqualTo(HALF_YEAR_MILLIS);
    }
}
