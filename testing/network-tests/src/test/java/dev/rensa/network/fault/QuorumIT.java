package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four validators and a follower as real processes under load. All are killed as often as {@code -Dkills=N} says;
 * {@code -Dseed=N} repeats the choices of a run. {@code -Doutage=SECONDS} prolongs the time without a quorum.
 *
 * <p>The tests share one network. Each leaves all validators running, and the last one adds a fifth.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class QuorumIT {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int VALIDATORS = 4;
    private static final int TESTS = 4;

    /** The load of each test has accounts of its own, because it counts their nonces from 0. */
    private static final int SENDERS = 8;

    private static final Duration FINAL_BOUND = Duration.ofSeconds(60);

    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage", 0));
    private static final List<String> BACK_SOON = List.of("-XX:TieredStopAtLevel=1");

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<FundedAccount> accounts =
            IntStream.range(0, TESTS * SENDERS).mapToObj(FundedAccount::new).toList();
    private final Genesis genesis =
            TestGenesis.ofValidators("quorum", VALIDATORS, 200, Block.MAX_TRANSACTION_BYTES / 8, accounts);
    private int usedAccounts;
    private Path directory;
    private LocalNetwork network;
    private TransferLoad load;

    @BeforeAll
    void startValidators(@TempDir Path folder) {
        System.out.println("QuorumIT -Dseed=" + seed + " -Dkills=" + KILLS);
        directory = folder;
        network = LocalNetwork.ofValidators(
                directory, VALIDATORS, VALIDATORS + 1, genesis, Map.of("rensa.discovery.interval", "1s"));
        network.start(VALIDATORS);
        // A validator that misses the first block does not vote in the next two slots.
        awaitAllVoting();
    }

    @BeforeEach
    void startTheLoad() {
        random.setSeed(seed);
        load = new TransferLoad(network, genesis, accounts.subList(usedAccounts, usedAccounts + SENDERS));
        usedAccounts += SENDERS;
        long height = highest();
        load.start();
        awaitFinal(height + 1);
        // The former test may have restarted a validator just now.
        awaitAllVoting();
    }

    @AfterEach
    void stopTheLoad() {
        load.close();
    }

    @AfterAll
    void stopTheNodes() {
        network.close();
    }

    @Test
    @Order(3)
    void shouldLoseNothingFinalWhenAllAreKilledUnderLoad() {
        for (int kill = 1; kill <= KILLS; kill++) {
            load.awaitFurther(1 + random.nextInt(300));
            FinalBlock newest = FinalBlock.on(anyRunning());

            network.running().forEach(LocalNode::kill);
            restart(network.nodes().subList(0, VALIDATORS));

            newest.assertOnAll(network.running(), "kill %d (seed %d)".formatted(kill, seed));
            awaitFinal(highest() + 1);
        }

        finishWithoutEvidence();
    }

    @Test
    @Order(2)
    void shouldStandStillWithoutAQuorumAndGoOnOnceItIsBack() {
        List<LocalNode> down = network.running().subList(0, 2);
        LocalNode survivor = network.running().getLast();

        down.forEach(LocalNode::kill);
        Await.until(
                "the survivor says that no block becomes final",
                FINAL_BOUND,
                network::summary,
                () -> survivor.client().validators().problem() != null);
        long height = survivor.client().status().height();
        assertThat(survivor.client().validators().problem()).contains("2 of 4 validators");

        // A long outage would take the load beyond the mempool's limit per sender. What was sent keeps waiting.
        load.stop();
        Instant end = Instant.now().plus(OUTAGE);
        Await.until("the outage is over", OUTAGE.plus(FINAL_BOUND), Duration.ofSeconds(1), network::summary, () -> {
            assertThat(survivor.client().status().height()).isEqualTo(height);
            return !Instant.now().isBefore(end);
        });

        long restarted = System.nanoTime();
        restart(down.subList(0, 1));
        Await.until(
                "the next block is final",
                FINAL_BOUND,
                network::summary,
                () -> survivor.client().status().height() > height);
        System.out.printf(
                "next final block %.1f s after the start of a third validator%n",
                (System.nanoTime() - restarted) / 1e9);
        restart(down.subList(1, 2));
        finishWithoutEvidence();
    }

    @Test
    @Order(1)
    void shouldTakeAValidatorBackWhoseVolumeIsLost() {
        LocalNode victim = network.running().get(random.nextInt(VALIDATORS));
        int number = network.nodes().indexOf(victim);

        victim.kill();
        delete(directory.resolve(victim.name()));
        ValidatorKeys.give(directory.resolve(victim.name()), number);
        restart(List.of(victim));
        awaitFinal(highest() + 5);

        Await.until("it votes again", FINAL_BOUND, this::describe, () -> victim.metric("rensa_quorum_voting") == 1);

        // Without another one the returned validator is needed for every quorum.
        network.nodes().get((number + 1) % VALIDATORS).kill();
        awaitFinal(highest() + 2);
        restart(List.of(network.nodes().get((number + 1) % VALIDATORS)));
        finishWithoutEvidence();
    }

    @Test
    @Order(4)
    void shouldMakeAFollowerAValidator() {
        LocalNode follower = network.nodes().getLast();
        follower.start(BACK_SOON);
        follower.awaitReady();
        String key = follower.client().status().nodeKey();
        assertThat(follower.client().status().role()).isEqualTo("follower");

        network.nodes().subList(0, 3).forEach(node -> node.client().voteFor(key, true));
        Await.until(
                "the follower is a validator",
                FINAL_BOUND,
                () -> network.running().getFirst().client().validators().toString(),
                () -> network.running().stream().allMatch(node -> keys(node).contains(key)));
        awaitFinal(highest() + 5);

        assertThat(follower.client().status().role()).isEqualTo("validator");
        finishWithoutEvidence();
    }

    private static List<String> keys(LocalNode node) {
        return node.client().validators().validators().stream()
                .map(ValidatorView::nodeKey)
                .toList();
    }

    private void finishWithoutEvidence() {
        load.stop();
        load.assertAllMined(network.running().getFirst());
        network.awaitAgreement();
        network.awaitAllWorkDone();
        assertThat(network.running())
                .allSatisfy(node -> assertThat(node.client().validators())
                        .extracting(ValidatorsView::evidence)
                        .as("evidence on %s (seed %d)", node.name(), seed)
                        .isEqualTo(List.of()));
    }

    private static void restart(List<LocalNode> nodes) {
        nodes.forEach(node -> node.start(BACK_SOON));
        nodes.forEach(LocalNode::awaitReady);
    }

    private LocalNode anyRunning() {
        return network.running().get(random.nextInt(network.running().size()));
    }

    private long highest() {
        return network.running().stream()
                .mapToLong(node -> node.client().status().height())
                .max()
                .orElseThrow();
    }

    private void awaitAllVoting() {
        Await.until(
                "all validators vote",
                FINAL_BOUND,
                this::describe,
                () -> network.running().stream().allMatch(node -> node.metric("rensa_quorum_voting") == 1));
    }

    private void awaitFinal(long height) {
        Await.until("block " + height + " is final", FINAL_BOUND, this::describe, () -> highest() >= height);
    }

    private String describe() {
        return network.running().stream()
                .map(node -> "%s: height %d, slot %d, %s, %s"
                        .formatted(
                                node.name(),
                                node.client().status().height(),
                                node.client().validators().slot(),
                                node.metric("rensa_quorum_voting") == 1 ? "votes" : "does not vote",
                                node.client().validators().problem()))
                .collect(Collectors.joining("; "));
    }

    private static void delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The newest block of a node: on a quorum network it must stay. */
    private record FinalBlock(long height, String hash) {

        static FinalBlock on(LocalNode node) {
            long height = node.client().status().height();
            return new FinalBlock(height, node.client().hashAt(height).orElseThrow());
        }

        void assertOnAll(List<LocalNode> nodes, String when) {
            Await.until(
                    when + ": every node has block " + height,
                    FINAL_BOUND,
                    nodes::toString,
                    () -> nodes.stream().allMatch(node -> node.client().status().height() >= height));
            for (LocalNode node : nodes) {
                assertThat(node.client().hashAt(height))
                        .as("%s: block %d on %s", when, height, node.name())
                        .contains(hash);
            }
        }
    }
}
