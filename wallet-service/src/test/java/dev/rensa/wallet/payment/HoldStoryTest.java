package dev.rensa.wallet.payment;

import dev.rensa.wallet.key.Account;
import org.junit.jupiter.api.AfterEach;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.protocol.transaction.AssetOperation;
import org.junit.jupiter.api.BeforeEach;
import dev.rensa.protocol.asset.Day;
import java.time.Duration;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.protocol.crypto.Hash;
import java.util.HexFormat;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import java.time.Instant;
import java.util.stream.IntStream;
import dev.rensa.protocol.transaction.Leg;
import java.util.List;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.Test;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import org.junit.jupiter.params.provider.ValueSource;
import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedClass;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
/** A seller has 100 of the goods, and a buyer 100 of the money. One is coins, and the other points. */
@ParameterizedClass(name = "the goods are points: {0}")
@ValueSource(booleans = {false, true})
class HoldStoryTest {

    @TempDir
    Path directory;

    private final boolean sellsPoints;
    private final FakeChain chain = FakeChain.production();
    private TestDatabase database;
    private HoldBench bench;
    private OutsideIssuer issuer;
    private Account seller;
    private Account buyer;

    HoldStoryTest(boolean sellsPoints) {
        this.sellsPoints = sellsPoints;
    }

    @BeforeEach
    void open() {
        database = TestDatabase.sqlite(directory);
        issuer = new OutsideIssuer(chain);
        bench = new HoldBench(database, directory, chain);
        seller = bench.wallet.newAccount("seller");
        buyer = bench.wallet.newAccount("buyer");
        chain.fund((sellsPoints ? buyer : seller).key(), 100);
        issuer.issue((sellsPoints ? seller : buyer).key(), 100, Day.NEVER);
        recover();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldReserveWhatOpenRequestsHoldOrPay() {
        Transfer first = offer(60, 70, "first");
        assertThat(answerTo(() -> offer(60, 70, "second"))).isEqualTo("insufficient-funds");
        Hash one = bench.placed(first).id();
        Hash other = bench.placed(offer(40, 31, "second")).id();

        Transfer take = bench.takeAll(buyer, one, "take");
        assertThat(answerTo(() -> bench.takeAll(buyer, other, "too dear"))).isEqualTo("insufficient-funds");

        assertThat(bench.end(take).state()).isEqualTo(TransferState.FINAL);
        assertOwned(0, 70, 60, 30);
    }

    @Test
    void shouldRefuseASecondSettlementWhileTheFirstIsOpenAndAfterIt() {
        Hash hold = bench.placed(offer(60, 10, "offer")).id();

        Transfer take = bench.takeAll(buyer, hold, "take");
        assertThat(answerTo(() -> bench.takeAll(buyer, hold, "again"))).isEqualTo("unknown-hold");
        bench.end(take);

        assertThat(answerTo(() -> bench.takeAll(buyer, hold, "again"))).isEqualTo("unknown-hold");
        assertThat(bench.takeAll(buyer, hold, "take").id()).isEqualTo(take.id());
        assertOwned(40, 10, 60, 90);
    }

    @Test
    void shouldNeitherLoseNorDoubleAnythingWhenTheDatabaseGoesBack() {
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        HoldTerms taken = bench.placed(offer(60, 70, "taken"));
        HoldTerms open = bench.placed(offer(30, 5, "open"));
        Transfer take = bench.end(bench.takeAll(buyer, taken.id(), "take"));
        bench.close();
        bench = new HoldBench(snapshot, directory, chain);
        bench.wallet.nodes().refresh();

        assertThat(answerTo(() -> bench.takeAll(buyer, taken.id(), "take"))).isEqualTo("busy");
        recover();

        assertThat(bench.end(bench.takeAll(buyer, taken.id(), "take")).transaction()).isEqualTo(take.transaction());
        assertThat(answerTo(() -> bench.takeAll(buyer, taken.id(), "another key"))).isEqualTo("unknown-hold");
        assertThat(bench.placed(offer(60, 70, "taken"))).isEqualTo(taken);
        assertThat(answerTo(() -> offer(5, 5, "open"))).isEqualTo("idempotency-key-reused");
        assertThat(chain.holds()).containsExactly(open);
        passDeadline(open);
        releaseLateHolds();
        assertOwned(40, 70, 60, 30);
    }

    @Test
    void shouldPayNeitherLegWhenTheDeadlinePassesBeforeTheBlock() {
        HoldTerms hold = bench.placed(offer(60, 70, "offer"));
        Transfer take = bench.takeAll(buyer, hold.id(), "take");

        passDeadline(hold);

        assertThat(bench.end(take).state()).isNotEqualTo(TransferState.FINAL);
        releaseLateHolds();
        assertOwned(100, 0, 0, 100);
    }

    @Test
    void shouldReportAnExchangeThatARestoredLedgerCannotRepeat() {
        HoldTerms hold = bench.placed(offer(60, 70, "offer"));
        long height = chain.height();
        Transfer take = bench.end(bench.takeAll(buyer, hold.id(), "take"));

        chain.restore(height, Duration.ofHours(2));

        bench.wallet.runUntil(() -> bench.wallet.current(take).state().isUnpaid());
        assertThat(bench.wallet.current(take).reasonCode()).isEqualTo(LostTransfer.REASON);
        releaseLateHolds();
        assertOwned(100, 0, 0, 100);
    }

    @Test
    void shouldRepeatBothStepsOfAnExchangeThatARestoredLedgerHasLost() {
        long height = chain.height();
        bench.end(bench.takeAll(buyer, bench.placed(offer(60, 70, "offer")).id(), "take"));

        chain.restore(height, Duration.ofMinutes(1));

        bench.wallet.runUntil(() -> chain.nextNonce(buyer.key()) == 1);
        assertOwned(40, 70, 60, 30);
    }

    @Test
    void shouldGiveUpALostReleaseTogetherWithItsLostHold() {
        long height = chain.height();
        HoldTerms hold = bench.placed(offer(60, 70, "offer"));
        passDeadline(hold);
        Transfer release = bench.end(bench.order(seller, new HoldOperation.Release(hold), "release"));

        chain.restore(height, Duration.ofMinutes(1));

        bench.wallet.runUntil(() -> bench.wallet.current(release).state().isUnpaid());
        assertOwned(100, 0, 0, 100);
    }

    @Test
    void shouldReportALateHoldUntilItCanBeReleased() {
        HoldTerms hold = bench.placed(offer(60, 70, "offer"));
        bench.wallet.vault().lock();
        passDeadline(hold);

        bench.late.round();
        bench.clock.pass(Progress.PATIENCE);
        bench.late.round();

        Task task = bench.wallet.progress().task("late-holds");
        assertThat(task.stall().orElseThrow().detail()).contains(hold.id().toHex(), "locked");
        bench.close();
        bench = new HoldBench(database, directory, chain);
        recover();
        releaseLateHolds();
        assertOwned(100, 0, 0, 100);
    }

    @Test
    void shouldReleaseANewlyLateHoldBehindTheLateHoldsOfAStranger() {
        PrivateKey stranger = PrivateKey.of(HexFormat.of().parseHex("09".repeat(32)));
        chain.fund(stranger.publicKey(), 100);
        long deadline = chain.timeMillis() + 60_000;
        issuer.carryOutAs(stranger, IntStream.range(0, 100)
                .mapToObj(salt -> new HoldOperation.Place(new HoldTerms(stranger.publicKey(), seller.key(), Leg.ofCoins(1), Leg.NONE, deadline, salt, "")))
                .toArray(AssetOperation[]::new));
        HoldTerms hold = bench.placed(offer(60, 70, "offer"));
        bench.late.round();
        passDeadline(hold);

        bench.late.round();

        bench.wallet.runUntil(() -> bench.wallet.store().open(chain.network(), seller.key()).isEmpty());
        assertThat(chain.holds()).hasSize(100).doesNotContain(hold);
    }

    private Transfer offer(long goods, long money, String key) {
        Leg held = sellsPoints ? new Leg(issuer.asset(), Placeholders.ANY_LOT, goods) : Leg.ofCoins(goods);
        Leg price = sellsPoints ? Leg.ofCoins(money) : new Leg(issuer.asset(), Day.NEVER, money);
        return bench.place(seller, buyer.key(), held, price, key);
    }

    private void recover() {
        bench.wallet.runUntil(() -> bench.wallet.engine().phase().allows(RecoveryNeed.REFUSAL));
    }

    private void passDeadline(HoldTerms hold) {
        chain.moveClockTo(Instant.ofEpochMilli(hold.deadlineMillis() + 1));
        bench.wallet.nodes().refresh();
    }

    private void releaseLateHolds() {
        bench.wallet.runUntil(() -> {
            bench.late.round();
            return chain.holds().isEmpty() && bench.wallet.store().open(chain.network(), seller.key()).isEmpty();
        });
        bench.late.round();
        bench.clock.pass(Duration.ofSeconds(1));
        assertThat(bench.wallet.progress().task("late-holds").waitingMillis()).isZero();
    }

    private void assertOwned(long sellersGoods, long sellersMoney, long buyersGoods, long buyersMoney) {
        assertThat(List.of(owned(seller, sellsPoints), owned(seller, !sellsPoints), owned(buyer, sellsPoints), owned(buyer, !sellsPoints)))
                .containsExactly(sellersGoods, sellersMoney, buyersGoods, buyersMoney);
    }

    private long owned(Account account, boolean isPoints) {
        return isPoints
                ? new AssetClient(bench.wallet, account).lots(account.key()).stream().reduce(0L, Long::sum)
                : chain.balance(account.key());
    }

    private static String answerTo(Runnable request) {
        try {
            request.run();
            return "accepted";
        } catch (TransferRefusedException e) {
            return e.document().code();
        } catch (ProblemException e) {
            return e.problem().code();
        }
    }
}
