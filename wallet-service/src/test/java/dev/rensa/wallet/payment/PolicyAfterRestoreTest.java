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
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database has lost a paid request, and the policy would refuse that request now. */
@ParameterizedClass(name = "points: {0}")
@ValueSource(booleans = {false, true})
class PolicyAfterRestoreTest {

    private static final PublicKey SUPPLIER = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final boolean usesPoints;
    private final FakeChain chain = FakeChain.production();
    private WalletBench wallet;
    private Account payer;
    private AssetDefinition points;

    PolicyAfterRestoreTest(boolean usesPoints) {
        this.usesPoints = usesPoints;
    }

    @BeforeEach
    void payAndForget() {
        TestDatabase database = TestDatabase.sqlite(directory);
        start(database);
        payer = wallet.newAccount("payer");
        chain.fund(payer.key(), Amount.ofCoins(100).mon());
        points = OutsideIssuer.definition(payer.key(), "POINT");
        new AssetClient(wallet, payer).request("define", new Define(points, ""));
        settle();
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        pay("invoice", 70);
        payOut("salaries", 70, 80);
        settle();
        wallet.close();
        start(snapshot);
        chain.mine();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest(name = "with approvals: {0}")
    @ValueSource(booleans = {false, true})
    void shouldRefuseOnlyWhatIsUnpaid(boolean hasApprovals) {
        Long approvalAbove = hasApprovals ? Long.valueOf(10) : null;
        AssetLimits limits = new AssetLimits(points, 50L, null, approvalAbove);
        new JdbcPolicyStore(wallet.database())
                .save(
                        payer.wallet().value(),
                        new Policy(50L, null, approvalAbove, Set.of(), Map.of(points.id(), limits)));
        assertThat(answerTo(() -> pay("new", 70))).isEqualTo("busy");
        wallet.round();
        long nonce = chain.nextNonce(payer.key());

        assertThat(answerTo(() -> pay("new", 70))).isEqualTo("transfer-limit");
        assertThat(answerTo(() -> pay("invoice", 71))).isEqualTo("transfer-limit");
        assertThat(answerTo(() -> payOut("salaries", 70, 80, 90))).isEqualTo("transfer-limit");
        assertThat(answerTo(() -> pay("invoice", 70))).isEqualTo("accepted");
        assertThat(answerTo(() -> payOut("salaries", 70, 80))).isEqualTo("accepted");

        settle();
        assertThat(wallet.store().findByIdempotencyKeys(chain.network(), payer.wallet(), List.of("invoice")))
                .extracting(Transfer::state)
                .containsOnly(TransferState.FINAL);
        assertThat(chain.nextNonce(payer.key())).isEqualTo(nonce);
    }

    private void start(TestDatabase database) {
        wallet = new WalletBench(
                database, directory, chain, List.of(new FakeNode("own", chain)), store -> store, new TestClock());
        wallet.round();
    }

    private void pay(String key, long units) {
        TransferRequest request = usesPoints
                ? new AssetClient(wallet, payer).prepare(key, 0, issue(units))
                : new TransferRequest(chain.network(), payer, coins(units), key, "hash", "client");
        BenchOrders.transfers(wallet, rules())
                .submit(new PreparedTransfer(request, wallet.account(payer.key())), () -> "{}");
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
                                .mapToObj(PolicyAfterRestoreTest::coins)
                                .toList(),
                        key,
                        "hash",
                        "client");
        BenchOrders.payouts(wallet, rules())
                .submit(new PayoutSubmitter.PreparedPayout(request, wallet.account(payer.key())));
    }

    private static Order coins(long mon) {
        return TestOrders.coins(SUPPLIER, mon);
    }

    private AssetOperation issue(long units) {
        return new Issue(points.id(), SUPPLIER, Day.NEVER, units, "");
    }

    private SpendingRules rules() {
        return new SpendingRules(new JdbcPolicyStore(wallet.database()), wallet.clock());
    }

    private void settle() {
        wallet.runUntil(() -> wallet.store().open(chain.network(), payer.key()).isEmpty());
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
