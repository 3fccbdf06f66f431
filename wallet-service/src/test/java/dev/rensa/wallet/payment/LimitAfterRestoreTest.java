package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.store.JdbcApprovalStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wallet may pay 100 a day, and its database loses some payments. */
@ParameterizedClass(name = "points: {0}")
@ValueSource(booleans = {false, true})
class LimitAfterRestoreTest {
    private static final PublicKey SUPPLIER = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final boolean usesPoints;
    private final FakeChain chain = FakeChain.production();
    private final TestClock clock = new TestClock();
    private WalletBench wallet;
    private Account payer;
    private AssetDefinition points;

    LimitAfterRestoreTest(boolean usesPoints) {
        this.usesPoints = usesPoints;
    }

    TestDatabase empty(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        chain.moveClockTo(clock.instant());
        start(TestDatabase.sqlite(directory));
        payer = wallet.newAccount("payer");
        chain.fund(payer.key(), Amount.ofCoins(100).mon());
        points = OutsideIssuer.definition(payer.key(), "POINT");
        wallet.round();
        new AssetClient(wallet, payer).request("define", new Define(points, ""));
        settle();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldCountAForgottenPaymentForADayAfterItsBlock() throws IOException {
        setLimit(null);
        forget(() -> pay("invoice", 70));

        assertThat(answerTo(() -> pay("early", 31))).isEqualTo("busy");
        assertThat(repeatedWhileBusy(() -> pay("more", 31))).isEqualTo("day-limit");

        clock.pass(Duration.ofHours(25));
        assertThat(repeatedWhileBusy(() -> pay("tomorrow", 100))).isEqualTo("accepted");
    }

    @ParameterizedTest(name = "each payment: {0}")
    @ValueSource(longs = {10, 30})
    void shouldCountRepeatedRequestsOnceWhetherOrNotTheLimitHasRoom(long units) throws IOException {
        Runnable requests = () -> {
            pay("invoice", units);
            payOut("salaries", units, units);
        };
        setLimit(null);
        forget(requests);
        settle();

        assertThat(repeatedWhileBusy(requests)).isEqualTo("accepted");
        settle();

        assertThat(answerTo(() -> pay("too much", 101 - 3 * units))).isEqualTo("day-limit");
        assertThat(answerTo(() -> pay("rest", 100 - 3 * units))).isEqualTo("accepted");
    }

    @Test
    void shouldCountAgainstALimitThatWasLostTooAndIsSetAgain() throws IOException {
        forget(() -> pay("invoice", 70));
        settle();

        setLimit(null);

        assertThat(repeatedWhileBusy(() -> pay("more", 31))).isEqualTo("day-limit");
    }

    @Test
    void shouldTellWhetherARefusedApprovalWasPaidInTheLostTime() throws IOException {
        setLimit(10L);
        List<Approval> waiting = Stream.of("paid", "unpaid")
                .map(key -> ((TransferSubmitter.Result.NeedsApproval) pay(key, 20)).approval())
                .toList();
        forget(() -> BenchOrders.transfers(wallet, rules()).acceptWithoutPolicy(prepare("paid", 20)));
        settle();
        long nonce = chain.nextNonce(payer.key());

        waiting.forEach(each -> new JdbcApprovalStore(wallet.database()).refuse(each.id(), "key:boss", clock.millis()));

        for (int repetition = 0; repetition < 2; repetition++) {
            assertThat(pay("paid", 20)).isInstanceOf(TransferSubmitter.Result.Accepted.class);
            settle();
            assertThat(pay("unpaid", 20))
                    .isInstanceOfSatisfying(
                            TransferSubmitter.Result.NeedsApproval.class,
                            it -> assertThat(it.approval().restored()).isFalse());
            settle();
        }
        assertThat(chain.nextNonce(payer.key())).isEqualTo(nonce);
        String hash = prepare("paid", 20).request().requestHash();
        assertThat(BenchOrders.transfers(wallet, rules()).earlier(chain.network(), payer.wallet(), "paid", () -> hash))
                .containsInstanceOf(TransferSubmitter.Result.Accepted.class);
    }

    private void setLimit(@Nullable Long approvalAbove) {
        Policy policy = usesPoints
                ? Policy.NONE.withAssets(List.of(new AssetLimits(points, null, 100L, approvalAbove)))
                : new Policy(null, 100L, approvalAbove, Set.of(), Map.of());
        new JdbcPolicyStore(wallet.database()).save(payer.wallet().value(), policy);
    }

    private void forget(Runnable payments) throws IOException {
        String passphrase = "correct horse battery staple";
        byte[] backup = wallet.backup(passphrase);
        payments.run();
        settle();
        wallet.close();
        start(empty(Files.createDirectory(directory.resolve("empty"))));
        wallet.restore(backup, passphrase);
    }

    private void start(TestDatabase home) {
        wallet = new WalletBench(home, directory, chain, List.of(new FakeNode("own", chain)), store -> store, clock);
    }

    private PreparedTransfer prepare(String key, long units) {
        TransferRequest request = usesPoints
                ? new AssetClient(wallet, payer).prepare(key, 0, issue(units))
                : new TransferRequest(
                        chain.network(), payer, TestOrders.coins(SUPPLIER, units), key, "h".repeat(64), "client");
        return new PreparedTransfer(request, wallet.account(payer.key()));
    }

    private TransferSubmitter.Result pay(String key, long units) {
        return BenchOrders.transfers(wallet, rules()).submit(prepare(key, units), () -> "{}");
    }

    private void payOut(String key, long... units) {
        PayoutRequest request = usesPoints
                ? new AssetClient(wallet, payer)
                        .preparePayout(
                                key, LongStream.of(units).mapToObj(this::issue).toList())
                : new PayoutRequest(
                        chain.network(),
                        payer,
                        LongStream.of(units)
                                .<Order>mapToObj(mon -> TestOrders.coins(SUPPLIER, mon))
                                .toList(),
                        key,
                        "h".repeat(64),
                        "client");
        BenchOrders.payouts(wallet, rules())
                .submit(new PayoutSubmitter.PreparedPayout(request, wallet.account(payer.key())));
    }

    private AssetOperation issue(long units) {
        return new Issue(points.id(), SUPPLIER, Day.NEVER, units, "");
    }

    private SpendingRules rules() {
        return new SpendingRules(new JdbcPolicyStore(wallet.database()), clock);
    }

    private void settle() {
        wallet.runUntil(() -> wallet.store().open(chain.network(), payer.key()).isEmpty()
                && wallet.engine().phase().allows(RecoveryNeed.EVERYTHING));
    }

    /** The first request of an account lets the next round compare that account with the ledger. */
    private String repeatedWhileBusy(Runnable request) {
        AtomicReference<String> answer = new AtomicReference<>();
        wallet.runUntil(() -> {
            answer.set(answerTo(request));
            return !answer.get().equals("busy");
        });
        return answer.get();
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
