package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.payment.TransferPresenter;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults between a request and its repetition. Each story runs with coins and with points. */
@ParameterizedClass(name = "points: {0}")
@ValueSource(booleans = {false, true})
class PaidOnceTest {

    private static final List<PublicKey> STAFF = Stream.of("11", "22", "44", "55")
            .map(digits -> PublicKey.fromHex(digits.repeat(32)))
            .toList();
    private static final PublicKey SUPPLIER = STAFF.getFirst();
    private static final PublicKey OTHER = STAFF.getLast();
    private static final String REUSED = "idempotency-key-reused";
    private static final long FUNDS = Amount.ofCoins(100).mon();

    /** More than the writer compares itself. */
    private static final int MANY = 260;

    @TempDir
    Path directory;

    private final boolean usesPoints;
    private final Queue<Runnable> background = new ConcurrentLinkedQueue<>();
    private final FakeChain chain = FakeChain.production();
    private final FakeNode first = new FakeNode("first", chain);
    private final FakeNode second = new FakeNode("second", chain);
    private final TestClock clock = new TestClock();
    private OwnNodes own = OwnNodes.of("first", "second", "stale");
    private TestDatabase database;
    private TestDatabase withoutPayer;
    private WalletBench wallet;
    private Mnemonic words;
    private Account payer;
    private AssetDefinition points;

    PaidOnceTest(boolean usesPoints) {
        this.usesPoints = usesPoints;
    }

    @BeforeEach
    void open() {
        chain.moveClockTo(clock.instant());
        start(TestDatabase.sqlite(directory), first, second);
        withoutPayer = database.copyTo(directory.resolve("without-payer"));
        TestWallets.Created created = TestWallets.create(wallet.wallets(), "payer");
        words = created.mnemonic();
        payer = created.wallet().accounts().getFirst();
        chain.fund(payer.key(), FUNDS);
        points = OutsideIssuer.definition(payer.key(), "POINT");
        ended(new AssetClient(wallet, payer).request("define", new Define(points, "")));
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldMakeTheFirstPaymentFinalWithOneBlockAfterARestartWithAMovedClock() {
        chain.moveClockTo(clock.instant().plus(Duration.ofDays(400)));
        chain.mine();
        start(database, first);
        Transfer one = pay("one", SUPPLIER, 1);
        Transfer two = pay("two", SUPPLIER, 1);
        wallet.round();
        assertThat(waits()).containsExactly(RecoveryWait.NEW_BLOCK);
        assertThat(wallet.current(two).reasonCode()).isEqualTo(Transfer.RECONCILING);

        chain.mine();
        wallet.engine().tracker().advance(chain.height());

        assertThat(wallet.current(one).state()).isEqualTo(TransferState.FINAL);
        assertThat(wallet.current(two).nonce()).isNotNull();
        assertThat(waits()).isEmpty();
    }

    @Test
    void shouldNeedNoNewBlockOnlyIfAnOwnNodeHearsAQuorum() {
        own = OwnNodes.FIRST;
        clock.pass(Duration.ofHours(1));
        List.of(first, second).forEach(node -> node.setHearsQuorum(true));
        first.setDown(true);
        start(database, first, second);
        assertThat(waits()).containsExactly(RecoveryWait.NEW_BLOCK);

        first.setDown(false);
        wallet.round();

        assertThat(waits()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndAnOverdueTransferWithAnyOwnNodeOrReportIt(boolean isSecondOwn) {
        own = isSecondOwn ? own : OwnNodes.FIRST;
        Transfer overdue = usesPoints
                ? new AssetClient(wallet, payer).request("overdue", chain.timeMillis() + 1, issue(OTHER, 1))
                : wallet.pay(payer, TestOrders.coins(OTHER, 1).withValidUntil(chain.height() + 1), "overdue")
                        .join()
                        .transfer();
        wallet.round();
        chain.loseMempool();
        chain.mine(3);
        first.setDown(true);
        start(database, first, second);
        Transfer later = pay("later", SUPPLIER, 5);

        if (!isSecondOwn) {
            clock.pass(Duration.ofMinutes(1));
            wallet.round();
            assertThat(wallet.engine().tracker().problem()).contains(TrackingProblem.TRANSFER_STUCK);
            assertThat(wallet.engine().tracker().reconciliation().stuck()).containsExactly(overdue.id());
            first.setDown(false);
        }

        assertThat(ended(later).state()).isEqualTo(TransferState.FINAL);
        assertThat(wallet.current(overdue).state()).isEqualTo(TransferState.EXPIRED);
        assertThat(wallet.engine().tracker().problem()).isEmpty();
    }

    @Test
    void shouldNotPayAgainThroughAnOwnNodeThatWentBackWithTheDatabase() {
        TestDatabase snapshot = snapshot();
        FakeNode stale = staleNode();
        Transfer paid = ended(pay("invoice", SUPPLIER, 1_000));
        first.setDown(true);
        start(snapshot, stale, first);

        pay("new", OTHER, 7);
        Transfer repeated = pay("invoice", SUPPLIER, 1_000);
        wallet.round();
        assertThat(refusalOf(() -> wallet.engine().phase().find(Optional::empty)))
                .isEqualTo("busy");
        first.setDown(false);

        assertThat(ended(repeated).transaction()).isEqualTo(paid.transaction());
        assertThat(balance(SUPPLIER)).isEqualTo(1_000);
    }

    @Test
    void shouldRefuseAForgottenKeyWithOtherContent() {
        Account secondAccount = wallet.wallets()
                .addAccount(wallet.wallets().find(payer.wallet()).orElseThrow(), null);
        TestDatabase snapshot = snapshot();
        ended(pay("invoice", SUPPLIER, 1_000));
        start(snapshot, first);

        assertThat(refusalOf(() -> pay("invoice", SUPPLIER, 999))).isEqualTo(REUSED);
        assertThat(refusalOf(() -> pay("invoice", OTHER, 1_000))).isEqualTo(REUSED);
        assertThat(refusalOf(() -> WriterReplies.await(wallet.pay(secondAccount, SUPPLIER, 1_000, "invoice"))))
                .isEqualTo(REUSED);
        assertThat(ended(pay("invoice", SUPPLIER, 1_000)).state()).isEqualTo(TransferState.FINAL);
        assertThat(balance(SUPPLIER)).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"0, 3, false", "1, 2, false", "0, 3, true", "1, 2, true"})
    void shouldPayNobodyTwiceIfAPayrollComesInAnotherOrder(int line, int otherLine, boolean isStale) {
        TestDatabase snapshot = snapshot();
        FakeNode stale = staleNode();
        payroll(STAFF);
        settle();
        List<PublicKey> sorted = new ArrayList<>(STAFF);
        Collections.swap(sorted, line, otherLine);
        first.setDown(isStale);
        stale.setDown(!isStale);
        start(snapshot, stale, first);

        assertThat(refusalOf(() -> payroll(sorted))).isEqualTo(isStale ? "accepted" : REUSED);
        wallet.round();
        stale.setDown(false);
        first.setDown(false);
        settle();

        assertThat(STAFF).map(this::balance).containsOnly(1_000L);
    }

    @Test
    void shouldRecogniseTheKeysOfWordsThatAreImportedAgain() {
        Transfer paid = ended(pay("invoice", SUPPLIER, 1_000));
        ended(pay("rent", OTHER, 7));
        chain.mine(250);
        start(withoutPayer, first);

        payer = TestWallets.importMnemonic(wallet.wallets(), "payer", words)
                .accounts()
                .getFirst();
        Transfer repeated = pay("invoice", SUPPLIER, 1_000);
        Transfer changed = pay("rent", OTHER, 8);

        assertThat(ended(repeated).transaction()).isEqualTo(paid.transaction());
        assertThat(ended(changed).reasonCode()).isEqualTo(REUSED);
        assertThat(List.of(SUPPLIER, OTHER)).map(this::balance).containsExactly(1_000L, 7L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitForDeletedBlocksOrForARelease(boolean isReleased) {
        TestDatabase snapshot = snapshot();
        ended(pay("invoice", SUPPLIER, 1_000));
        chain.mine(2);
        first.joinFromSnapshot();
        chain.mine(2);
        start(snapshot, first);
        Transfer waiting = isReleased ? pay("new", OTHER, 7) : pay("invoice", SUPPLIER, 1_000);
        wallet.runUntil(() -> wallet.engine().tracker().problem().isPresent()
                || wallet.current(waiting).nonce() != null);
        assertThat(wallet.engine().tracker().problem()).contains(TrackingProblem.UNEXPLAINED_NONCES);
        assertThat(wallet.current(waiting).reason()).contains("POST /restore/release");

        if (isReleased) {
            WriterReplies.await(wallet.engine().backupRestore().release(chain.network(), Map.of(), "admin"));
            start(snapshot, first);
        } else {
            first.fetchOldBlocks();
        }

        assertThat(ended(waiting).state()).isEqualTo(TransferState.FINAL);
        assertThat(balance(SUPPLIER)).isEqualTo(1_000);
    }

    @Test
    void shouldShowALostPaymentAtOnceAndPayItBeforeAQueuedOne() {
        long height = chain.height();
        Transfer lost = ended(pay("lost", SUPPLIER, 1_000));
        chain.goBackTo(height);
        wallet.round();
        Tracker tracker = wallet.engine().tracker();
        Presenter presenter = new Presenter(
                wallet.nodes(),
                "rns",
                tracker::height,
                () -> tracker.reconciliation().missingBlocks());
        assertThat(waits()).containsExactly(RecoveryWait.NODE);
        assertThat(new TransferPresenter(presenter, _ -> Optional.empty())
                        .transfer(lost, null)
                        .reasonCode())
                .isEqualTo(Transfer.RECONCILING);

        Transfer queued = pay("queued", OTHER, 7);
        wallet.lookUntil(() -> waits().contains(RecoveryWait.REPAYMENTS));

        assertThat(ended(queued).height()).isGreaterThan(ended(lost).height());
        assertThat(balance(SUPPLIER)).isEqualTo(1_000);
    }

    @Test
    void shouldReportATransferThatWaitsBecauseRoundsFail() {
        first.setBrokenBlock(chain.mine().height());
        pay("waits", SUPPLIER, 1);
        wallet.round();

        clock.pass(Duration.ofMinutes(1));
        wallet.round();

        assertThat(wallet.engine().tracker().problem()).contains(TrackingProblem.TRANSFER_STUCK);
    }

    @Test
    void shouldKeepReportingAWaitingTransferWhenTheLedgerLosesAnEarlierOne() {
        long before = chain.height();
        Transfer lost = ended(pay("lost", SUPPLIER, 1));
        pay("waits", OTHER, 1);
        wallet.round();
        clock.pass(Progress.PATIENCE);

        chain.restore(before, Duration.ZERO);
        wallet.lookUntil(() -> wallet.current(lost).state().isUnderWay());
        wallet.round();

        assertThat(wallet.progress().task("payments").stall().map(Wait::detail))
                .hasValueSatisfying(
                        detail -> assertThat(detail).contains(lost.id().value()));
        settle();
        assertThat(wallet.progress().task("payments").stall()).isEmpty();
    }

    @Test
    void shouldCompareWithManyForgottenPaymentsOnlyInTheBackground() {
        Account neighbour = neighbour();
        TestDatabase snapshot = snapshot();
        Transfer paid = payMany();
        start(snapshot, first);
        wallet.runBackgroundWith(background::add);

        assertThat(refusalOf(() -> pay("invoice-7", SUPPLIER, 1))).isEqualTo("busy");
        clock.pass(Progress.PATIENCE);
        assertThat(wallet.progress().task("comparisons").stall()).isPresent();
        assertThat(ended(wallet.pay(neighbour, STAFF.get(1), 1, "own").join().transfer())
                        .state())
                .isEqualTo(TransferState.FINAL);

        assertThat(refusalOf(() -> repeated(() -> pay("invoice-8", OTHER, 1)))).isEqualTo(REUSED);
        Transfer again = repeated(() -> pay("last", SUPPLIER, 1));
        repeated(() -> pay("new", SUPPLIER, 1));
        settleWithBackground();
        assertThat(wallet.current(again).transaction()).isEqualTo(paid.transaction());
        assertThat(List.of(SUPPLIER, OTHER)).map(this::balance).containsExactly(MANY + 1L, 0L);
        assertThat(wallet.progress().task("comparisons").stall()).isEmpty();
    }

    @Test
    void shouldReportForgottenPaymentsThatCannotBeReadUntilTheyCan() {
        TestDatabase snapshot = snapshot();
        payMany();
        start(snapshot, first);
        wallet.runBackgroundWith(background::add);
        assertThat(refusalOf(() -> pay("new", SUPPLIER, 1))).isEqualTo("busy");

        for (int attempt = 0; attempt < 2; attempt++) {
            wallet.database().update("ALTER TABLE unknown_transaction RENAME TO unreadable");
            runBackground();
            wallet.database().update("ALTER TABLE unreadable RENAME TO unknown_transaction");
            wallet.round();
            clock.pass(Duration.ofSeconds(20));
        }

        assertThat(wallet.progress().task("comparisons").stall()).isPresent();
        runBackground();
        wallet.round();
        assertThat(wallet.progress().task("comparisons").stall()).isEmpty();
    }

    @Test
    void shouldNotTrustAComparisonFromBeforeFurtherForgottenPayments() {
        TestDatabase snapshot = snapshot();
        payMany();
        try (WalletBench original = wallet) {
            wallet = null;
            start(snapshot, first);
            WalletBench restored = wallet;
            restored.runBackgroundWith(background::add);
            repeated(() -> pay("last", SUPPLIER, 1));
            settleWithBackground();
            assertThat(refusalOf(() -> pay("late", SUPPLIER, 1))).isEqualTo("busy");
            runBackground();

            wallet = original;
            ended(pay("late", SUPPLIER, 1));
            wallet = restored;
        }
        pay("late", SUPPLIER, 1);
        settleWithBackground();

        assertThat(balance(SUPPLIER)).isEqualTo(MANY + 1);
    }

    @Test
    void shouldServeOtherWalletsWhileThePastOfImportedWordsIsRead() {
        Transfer paid = payMany();
        start(withoutPayer, first);
        Account neighbour = neighbour();
        wallet.runUntil(() -> waits().isEmpty());
        wallet.runBackgroundWith(background::add);
        wallet.wallets().importMnemonic(new WalletName("payer", null), words, new char[0], (_, write) -> write.run());

        Transfer again = pay("last", SUPPLIER, 1);
        Transfer changed = pay("invoice-8", OTHER, 1);
        wallet.lookUntil(() -> !background.isEmpty());
        assertThat(ended(wallet.pay(neighbour, STAFF.get(1), 1, "own").join().transfer())
                        .state())
                .isEqualTo(TransferState.FINAL);
        assertThat(wallet.database().number("SELECT COUNT(*) FROM unknown_transaction"))
                .isZero();
        assertThat(wallet.current(again).nonce()).isNull();

        settleWithBackground();
        assertThat(wallet.current(again).transaction()).isEqualTo(paid.transaction());
        assertThat(wallet.current(changed).reasonCode()).isEqualTo(REUSED);
        assertThat(balance(SUPPLIER)).isEqualTo(MANY);
    }

    private Account neighbour() {
        Account account = wallet.newAccount("neighbour");
        chain.fund(account.key(), FUNDS);
        return account;
    }

    /** Returns the last of these equal payments. */
    private Transfer payMany() {
        for (int number = 1; number < MANY; number++) {
            pay("invoice-" + number, SUPPLIER, 1);
        }
        return ended(pay("last", SUPPLIER, 1));
    }

    /** Repeats a request after its obstacles, as the API does. */
    private Transfer repeated(Supplier<Transfer> request) {
        try {
            return request.get();
        } catch (TransferRefusedException e) {
            var obstacle = e.obstacle().orElseThrow(() -> e);
            runBackground();
            assertThat(obstacle).isDone();
            return repeated(request);
        }
    }

    private void runBackground() {
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }

    private void settleWithBackground() {
        wallet.runUntil(() -> {
            runBackground();
            return wallet.store().open(chain.network(), payer.key()).isEmpty();
        });
    }

    private void start(TestDatabase from, FakeNode... nodes) {
        if (wallet != null) {
            wallet.close();
        }
        database = from;
        wallet = new WalletBench(
                from,
                directory,
                chain,
                List.of(nodes),
                store -> store,
                clock,
                new NodesPolicy(false, null, own, false));
        wallet.round();
    }

    private TestDatabase snapshot() {
        return database.copyTo(directory.resolve("snapshot"));
    }

    /** It stays at the present block. */
    private FakeNode staleNode() {
        FakeChain copy = FakeChain.production();
        copy.fund(payer.key(), FUNDS);
        copy.recall(chain.blocks());
        return new FakeNode("stale", copy);
    }

    private Transfer pay(String key, PublicKey recipient, long units) {
        TransferRequest request = usesPoints
                ? new AssetClient(wallet, payer).prepare(key, 0, issue(recipient, units))
                : new TransferRequest(
                        chain.network(), payer, TestOrders.coins(recipient, units), key, "hash", "client");
        return WriterReplies.await(wallet.engine().writer().accept(request, view()))
                .transfer();
    }

    private void payroll(List<PublicKey> people) {
        if (usesPoints) {
            new AssetClient(wallet, payer)
                    .payout(
                            "salaries",
                            people.stream().map(each -> issue(each, 1_000)).toList());
        } else {
            List<Order> lines = people.stream()
                    .<Order>map(each -> TestOrders.coins(each, 1_000))
                    .toList();
            WriterReplies.await(wallet.engine()
                    .payouts()
                    .accept(new PayoutRequest(chain.network(), payer, lines, "salaries", "hash", "client"), view()));
        }
    }

    private AccountView view() {
        return wallet.nodes().ask(node -> node.account(wallet.address(payer)));
    }

    private AssetOperation issue(PublicKey recipient, long units) {
        return new Issue(points.id(), recipient, Day.NEVER, units, "");
    }

    private long balance(PublicKey account) {
        return usesPoints
                ? new AssetClient(wallet, payer)
                        .lots(account).stream().mapToLong(Long::longValue).sum()
                : chain.balance(account);
    }

    private Transfer ended(Transfer transfer) {
        wallet.runUntil(() -> !wallet.current(transfer).state().isOpen());
        return wallet.current(transfer);
    }

    private void settle() {
        wallet.runUntil(() -> wallet.store().open(chain.network(), payer.key()).isEmpty());
    }

    private Set<RecoveryWait> waits() {
        return wallet.engine().phase().state().waits();
    }

    private static String refusalOf(Runnable request) {
        try {
            request.run();
            return "accepted";
        } catch (TransferRefusedException e) {
            return e.document().code();
        }
    }
}
