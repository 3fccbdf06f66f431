package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.transfer.fate.Fate;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The ledger, the wallet's database or both go back, while a café and its customer pay in coins and in points. */
@Tag("slow")
class RestoredLedgerTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration TWO_HOURS = Duration.ofHours(2);
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final FakeNode node = new FakeNode("a", chain);
    private final TestClock clock = new TestClock();
    private TestDatabase database;
    private WalletBench wallet;
    private Account cafe;
    private Account customer;
    private AssetDefinition points;
    private long backupHeight;

    enum Means {
        COINS,
        POINTS
    }

    @BeforeEach
    void defineThePoints() {
        start(TestDatabase.sqlite(directory));
        cafe = wallet.faucet();
        customer = wallet.newAccount("hanako");
        points = OutsideIssuer.definition(cafe.key(), "BONUS");
        chain.mine(2);
        wallet.round();
        paid(request(cafe, "define", new Define(points, "")));
        backupHeight = chain.height();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldPayAgainWhatWasReceivedAndSpentAlthoughTheDeadlinesHavePassed(Means means) {
        Transfer given = paid(give(means, "give"));
        Transfer spent = paid(spend(means, "spend"));

        chain.restore(backupHeight, TWO_HOURS);
        chain.mine(30);
        awaitRepaid(given, spent);

        assertThat(held(means)).isEqualTo(380);
        assertThat(receivedFinal().stream().map(ReceivedPayment::requestId).distinct())
                .hasSize(2)
                .doesNotContainNull();
        assertThat(wallet.current(spent).paidOperations()).isEqualTo(spent.paidOperations());
        assertThat(wallet.current(spent).transactions())
                .extracting(each -> each.nonce())
                .containsExactly(0L, 0L);
        assertThat(new JdbcChainStore(wallet.database()).requestsOf(chain.network(), List.of(spent.transaction())))
                .as("the request of a replaced transaction, which another replica looks up")
                .containsKey(spent.transaction().id());
        assertThat(wallet.lost()).isEmpty();
    }

    @Test
    void shouldKeepALostRedemptionUntilAnotherProgramHasIssuedItsPointsAgain() {
        OutsideIssuer issuer = new OutsideIssuer(chain);
        backupHeight = chain.height();
        issuer.issue(customer.key(), 500, Day.NEVER);
        Transfer spent = paid(request(customer, "spend", new Redeem(issuer.asset(), cafe.key(), Day.NEVER, 120, "")));

        chain.restore(backupHeight, Duration.ZERO);
        wallet.lookUntil(() -> "unknown-sender".equals(wallet.current(spent).reasonCode()));
        wallet.round();
        assertThat(wallet.lost()).extracting(Transfer::id).containsExactly(spent.id());
        issuer.issue(customer.key(), 500, Day.NEVER);
        awaitRepaid(spent);

        assertThat(wallet.current(spent).transactions()).containsExactly(spent.transaction());
    }

    @Test
    void shouldRedeemBeforeTheFreezeThatFollowedAndReclaimTheSameAmount() {
        Transfer given = paid(give(Means.POINTS, "give"));
        Transfer spent = paid(spend(Means.POINTS, "spend"));
        Transfer frozen = paid(setStanding(OperationKind.FREEZE));
        Transfer taken = paid(request(
                cafe,
                "take",
                new Reclaim(points.id(), customer.key(), cafe.key(), Day.NEVER, Placeholders.EVERYTHING, "")));

        chain.restore(backupHeight, TWO_HOURS);
        awaitRepaid(given, spent, frozen, taken);

        assertThat(new AssetClient(wallet, cafe).lots(cafe.key())).containsExactly(380L);
    }

    @Test
    void shouldRefundAndRevokeBeforeTheGuardianTakesTheAssetAgain() {
        paid(request(cafe, "appoint", new Appoint(points.id(), customer.key(), "")));
        backupHeight = chain.height();
        Transfer given = paid(give(Means.POINTS, "give"));
        Transfer spent = paid(spend(Means.POINTS, "spend"));
        Transfer undone = paid(request(
                cafe,
                "undo",
                AssetOrders.refund(points.id(), spent.transaction().id(), cafe.key(), customer.key(), 120, ""),
                new Revoke(points.id(), customer.key(), Revoke.NO_SALE, Day.NEVER, 450, "")));
        Transfer taken = paid(request(customer, "take", new HandOver(points.id(), customer.key(), "")));

        chain.restore(backupHeight, TWO_HOURS);
        awaitRepaid(given, spent, undone, taken);

        assertThat(held(Means.POINTS)).isEqualTo(50);
    }

    @Test
    void shouldListAnIssueWhoseLastDayHasPassedAndPayTheNextOne() {
        Day today = points.dayAt(chain.timeMillis());
        Transfer brief = paid(request(cafe, "brief", new Issue(points.id(), customer.key(), today, 7, "")));
        Transfer lasting = paid(give(Means.POINTS, "give"));

        chain.restore(backupHeight, Duration.ofDays(2));
        awaitRepaid(lasting);

        assertThat(wallet.lost()).singleElement().satisfies(lost -> {
            assertThat(lost.id()).isEqualTo(brief.id());
            assertThat(lost.reasonCode()).isEqualTo("payment-lost");
            assertThat(lost.reason()).endsWith("its expiry date " + today + " has passed");
        });
        assertThat(held(Means.POINTS)).isEqualTo(500);
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndWhatAnotherProgramNeverCoversAgain(Means means) {
        OutsideIssuer issuer = new OutsideIssuer(chain);
        backupHeight = chain.height();
        issuer.issue(customer.key(), 500, Day.NEVER);
        chain.fund(customer.key(), 500);
        Transfer spent = paid(
                means == Means.COINS
                        ? spend(means, "spend")
                        : request(customer, "spend", new Redeem(issuer.asset(), cafe.key(), Day.NEVER, 120, "")));
        chain.restore(backupHeight, Duration.ZERO);
        chain.fund(customer.key(), -499);
        wallet.lookUntil(() -> wallet.current(spent).reasonCode() != null);

        clock.pass(HOUR);
        wallet.runUntil(() -> !wallet.current(spent).state().isOpen());

        assertThat(wallet.lost()).extracting(Transfer::reasonCode).containsExactly("payment-lost");
    }

    @ParameterizedTest
    @EnumSource
    void shouldPayWhatWasUnderWayInTheWalletsBackupIfTheLedgerLostItToo(Means means) throws IOException {
        chain.mine();
        wallet.round();
        Transfer given = give(means, "give");
        byte[] backup = wallet.backup(PASSPHRASE);
        paid(given);
        wallet.close();

        chain.restore(backupHeight, TWO_HOURS);
        chain.mine(30);
        start(TestDatabase.sqlite(Files.createDirectory(directory.resolve("restored"))));
        wallet.restore(backup, PASSPHRASE);
        awaitRepaid(given);

        assertThat(held(means)).isEqualTo(500);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotPayACancelledRequestThatTheDatabaseHasForgotten(Means means) {
        requireEndedForGood(means, () -> {
            node.setRefusing(true);
            Transfer first = give(means, "first");
            WriterReplies.await(wallet.engine().replacements().cancel(first, "key:me"));
            node.setRefusing(false);
            wallet.lookUntil(() -> chain.submittedFor(cafe.key(), 1)
                    .contains(wallet.current(first).transaction().id()));
            return first;
        });
    }

    @Test
    void shouldNotPayARefusedRequestThatTheDatabaseHasForgotten() {
        paid(setStanding(OperationKind.FREEZE));
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        List<AssetOperation> lines = List.of(new Issue(points.id(), customer.key(), Day.NEVER, 500, ""));
        Payout first = new AssetClient(wallet, cafe).payout("first", lines);
        wallet.runUntil(() -> new AssetClient(wallet, cafe).states(first).containsKey(TransferState.FAILED));
        paid(setStanding(OperationKind.UNFREEZE));

        restart(snapshot);
        Payout repeated = new AssetClient(wallet, cafe).payout("first", lines);
        paid(give(Means.POINTS, "second"));
        wallet.runUntil(() -> wallet.engine().writer().openCount() == 0);

        assertThat(new AssetClient(wallet, cafe).states(repeated)).containsOnlyKeys(TransferState.FAILED);
        assertThat(held(Means.POINTS)).isEqualTo(500);
    }

    @Test
    void shouldNotGiveANewDeadlineToAnExpiredRequestThatTheDatabaseHasForgotten() {
        requireEndedForGood(Means.POINTS, () -> {
            node.setRefusing(true);
            Transfer first = give(Means.POINTS, "first");
            chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis()).plus(TWO_HOURS));
            node.setRefusing(false);
            return first;
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameTheSameRequestInAPaymentThatIsRepeatedAfterBothWentBack(Means means) {
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        paid(sell(means, "sale"));
        ReceivedPayment first = receivedFinal().getFirst();
        wallet.close();

        chain.restore(backupHeight, TWO_HOURS);
        restart(snapshot);
        paid(sell(means, "an equal sale"));
        paid(sell(means, "sale"));

        List<ReceivedPayment> again = receivedFinal();
        assertThat(again.getLast().id()).isNotEqualTo(first.id());
        assertThat(again.getLast().requestId())
                .isEqualTo(first.requestId())
                .isNotEqualTo(again.getFirst().requestId());
    }

    /** The same request at every height. */
    private Transfer sell(Means means, String key) {
        return means == Means.COINS
                ? wallet.pay(cafe, customer.key(), 500, key).join().transfer()
                : give(means, key);
    }

    @Test
    void shouldPayOnlyCoveredPayoutsOfAnAccountWithForgottenCancellations() {
        chain.fund(customer.key(), 1_050);
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        IntStream.range(0, 20)
                .mapToObj(_ ->
                        wallet.pay(customer, customer.key(), 1, null).join().transfer())
                .toList()
                .forEach(this::paid);
        restart(snapshot);
        paid(pay(customer, cafe, 1, "reconciled"));

        // Comparing each line with each cancellation takes more signatures than one search may spend.
        List<Order> lines = Collections.nCopies(1_100, TestOrders.coins(cafe.key(), 1));

        assertThatThrownBy(() -> WriterReplies.await(wallet.payAll(customer, lines, "wages")))
                .hasMessageContaining("only 0.00001049 coins available");
        WriterReplies.await(wallet.payAll(customer, lines.subList(0, 260), "fewer wages"));
        wallet.runUntil(() -> held(Means.COINS) == 1_049 - 260);
    }

    private List<ReceivedPayment> receivedFinal() {
        return wallet.events(NoticeType.RECEIVED_FINAL, NoticeType.ASSET_RECEIVED_FINAL).stream()
                .map(each -> ((ReceivedNotice) each).payment())
                .toList();
    }

    /** The request with the key {@code first} ends unpaid, is forgotten, and is repeated. */
    private void requireEndedForGood(Means means, Supplier<Transfer> ending) {
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        Transfer first = ending.get();
        wallet.runUntil(() -> !wallet.current(first).state().isOpen()
                && wallet.store().open(chain.network(), cafe.key()).isEmpty());
        assertThat(held(means)).isZero();

        restart(snapshot);
        Transfer repeated = give(means, "first");
        paid(give(means, "second"));
        wallet.runUntil(() -> !wallet.current(repeated).state().isOpen());

        assertThat(wallet.current(repeated).reasonCode()).isEqualTo(Fate.ENDED_BEFORE);
        assertThat(held(means)).isEqualTo(500);
        assertThat(wallet.lost()).isEmpty();
    }

    private Transfer give(Means means, String key) {
        return means == Means.COINS
                ? pay(cafe, customer, 500, key)
                : request(cafe, key, new Issue(points.id(), customer.key(), Day.NEVER, 500, ""));
    }

    private Transfer spend(Means means, String key) {
        return means == Means.COINS
                ? pay(customer, cafe, 120, key)
                : request(customer, key, new Redeem(points.id(), cafe.key(), Day.NEVER, 120, ""));
    }

    private long held(Means means) {
        return means == Means.COINS
                ? chain.balance(customer.key())
                : new AssetClient(wallet, customer)
                        .lots(customer.key()).stream().reduce(0L, Long::sum);
    }

    private Transfer setStanding(OperationKind kind) {
        return request(cafe, kind.code(), new SetStanding(kind, points.id(), customer.key(), ""));
    }

    private Transfer pay(Account from, Account to, long mon, String key) {
        Order order = TestOrders.coins(to.key(), mon).withValidUntil(chain.height() + 25);
        return wallet.pay(from, order, key).join().transfer();
    }

    private Transfer request(Account from, String key, AssetOperation... operations) {
        return new AssetClient(wallet, from).request(key, chain.timeMillis() + HOUR.toMillis(), operations);
    }

    /** It mines only what waits, so that no deadline passes on a slow machine. */
    private Transfer paid(Transfer transfer) {
        wallet.lookUntil(() -> {
            if (chain.mempoolSize() > 0) {
                chain.mine();
            }
            return !wallet.current(transfer).state().isOpen();
        });
        assertThat(wallet.current(transfer).status().state()).isEqualTo(TransferState.FINAL);
        return wallet.current(transfer);
    }

    private void awaitRepaid(Transfer... lost) {
        wallet.round();
        assertThat(wallet.events(NoticeType.CHAIN_BEHIND)).hasSize(1);
        List.of(lost).forEach(this::paid);
    }

    private void restart(TestDatabase other) {
        wallet.close();
        start(other);
        wallet.round();
    }

    private void start(TestDatabase other) {
        database = other;
        wallet = new WalletBench(other, directory, chain, List.of(node), store -> store, clock);
    }
}
