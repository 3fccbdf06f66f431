package dev.rensa.wallet.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.service.database.PrimaryWatch;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.writer.WriterProgress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each cause gives exactly its own obstacle. {@code KeysApiTest} follows one to the status and the metric. */
class ObstaclesTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    private final FakeChain chain = FakeChain.quorum();
    private final FakeNode node = new FakeNode("a", chain);
    private final TestClock clock = new TestClock();

    @TempDir
    Path directory;

    private WalletBench wallet;
    private Obstacles obstacles;
    private Account payer;

    @BeforeEach
    void payOnce() {
        open();
        payer = wallet.newAccount("payer");
        chain.fund(payer.key(), 100_000_000_000L);
        wallet.runUntil(this::hasRecovered);
        Transfer first = wallet.pay(payer, RECIPIENT, 1, "first").join().transfer();
        wallet.runUntil(() -> wallet.isIn(first, TransferState.FINAL));
        assertThat(obstacles.present()).isEmpty();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldNameAStandstillWhileItLasts() {
        node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "Two are missing."));
        awaitObstacles(Obstacle.STANDSTILL);

        node.setStandstill(null);
        awaitObstacles();
    }

    @Test
    void shouldNameRequestsThatKeepFailingInTheDatabase() {
        Task requests = wallet.progress().task(WriterProgress.REQUESTS);
        requests.waitsFor(Dependency.DATABASE, "a table is locked");
        assertThat(obstacles.present()).isEmpty();

        pass(Progress.PATIENCE);
        requests.waitsFor(Dependency.DATABASE, "a table is locked");
        awaitObstacles(Obstacle.CANNOT_WRITE);

        requests.succeeded();
        awaitObstacles();
    }

    @Test
    void shouldNameARecoveryOnlyWhenItTakesTooLong() {
        wallet.close();
        open();
        wallet.round();
        assertThat(hasRecovered()).as("the recovery waits for a new block").isFalse();
        assertThat(obstacles.present()).isEmpty();

        pass(Duration.ofMinutes(3));
        awaitObstacles(Obstacle.RECOVERY_STUCK);

        wallet.runUntil(this::hasRecovered);
        awaitObstacles();
    }

    @Test
    @Tag("long")
    void shouldNameTheLimitOfOpenTransfersExactlyWhenItRefusesThem() {
        AssetClient issuer = new AssetClient(wallet, payer);
        AssetDefinition points = OutsideIssuer.definition(payer.key(), "BONUS");
        Transfer defined = issuer.request("define", new AssetOperation.Define(points, ""));
        wallet.runUntil(() -> wallet.isIn(defined, TransferState.FINAL));
        List<AssetOperation> lines = Collections.nCopies(
                Payout.MAX_LINES, new AssetOperation.Issue(points.id(), RECIPIENT, Day.NEVER, 1, ""));

        // These are only 2,000 transfers, but each operation counts.
        for (int open = 0; open < 200_000; open += lines.size()) {
            assertThat(obstacles.has(Obstacle.TOO_MANY_OPEN_TRANSFERS)).isFalse();
            issuer.payout("payout-" + open, lines);
        }

        assertThatThrownBy(wallet.pay(payer, RECIPIENT, 1, "last")::join)
                .cause()
                .isInstanceOfSatisfying(
                        TransferRefusedException.class,
                        e -> assertThat(e.problem()).isEqualTo(WalletProblem.TOO_MANY_OPEN_TRANSFERS));
        assertThat(obstacles.present()).contains(Obstacle.TOO_MANY_OPEN_TRANSFERS);
    }

    private void open() {
        wallet = new WalletBench(
                TestDatabase.sqlite(directory), directory, chain, List.of(node), UnaryOperator.identity(), clock);
        obstacles = new Obstacles(
                wallet.progress(),
                wallet.engine().writer(),
                wallet.engine().tracker(),
                wallet.nodes(),
                wallet.vault(),
                wallet.engine().review());
    }

    private boolean hasRecovered() {
        return wallet.engine().phase().allows(RecoveryNeed.EVERYTHING);
    }

    /** The bench does not run the periodic check of the database. */
    private void pass(Duration time) {
        clock.pass(time);
        wallet.progress().task(PrimaryWatch.TASK).succeeded();
    }

    private void awaitObstacles(Obstacle... expected) {
        Patience.await().untilAsserted(() -> {
            wallet.round();
            assertThat(obstacles.present()).containsExactly(expected);
        });
    }
}
