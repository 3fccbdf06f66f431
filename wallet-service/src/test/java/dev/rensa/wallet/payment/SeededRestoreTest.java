package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletNumbers;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.store.JdbcApiKeyStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcWalletNumberStore;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients create wallets, and pay coins and points. A backup is made at a random moment meanwhile. Then the database is
 * lost, and the pending transactions survive only at an own node that is down. After the restore, the clients repeat all
 * requests in a random order. The seed fixes the steps; the order of the threads still varies.
 */
@Tag("slow")
class SeededRestoreTest {

    private static final String PASSPHRASE = "correct horse battery staple";
    private static final PublicKey THIEF = PublicKey.fromHex("99".repeat(32));
    private static final List<PublicKey> SUPPLIERS =
            List.of(PublicKey.fromHex("11".repeat(32)), PublicKey.fromHex("22".repeat(32)));
    private static final long FUNDS = 1_000_000;
    private static final long DAILY_LIMIT = 1_000 * FUNDS;

    /** More wallets than a run creates. The service's gap would only make each search take longer. */
    private static final int GAP = 80;

    /** Each of the two holds all payments, so the other one comes late enough to be tested alone. */
    enum First {
        CONFIRMATION,
        NODE
    }

    private record Payment(PublicKey from, PublicKey to, boolean ofPoints, long amount) {}

    /** A request with several payments is a payout. */
    private record Request(String key, Account from, List<Payment> payments) {}

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.production();
    private final FakeNode up = new FakeNode("up", chain);
    private final FakeNode late = new FakeNode("late", chain);
    private final TestClock clock = new TestClock();
    private final List<Wallet> created = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();
    private final List<Request> unanswered = new ArrayList<>();
    private Random random;
    private WalletBench wallet;
    private Account treasury;
    private Account petty;
    private AssetDefinition points;

    static Stream<Arguments> runs() {
        long first = Long.getLong("seed", System.nanoTime());
        System.out.println("the restore's steps are chosen with -Dseed=" + first);
        return LongStream.range(first, first + Long.getLong("simulation.seeds", 1))
                .boxed()
                .flatMap(seed -> Stream.of(First.values()).map(each -> Arguments.of(seed, each)));
    }

    TestDatabase empty(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() throws IOException {
        chain.moveClockTo(clock.instant());
        start("original");
        treasury = wallet.newAccount("treasury");
        petty = wallet.newAccount("petty cash");
        chain.fund(treasury.key(), Amount.ofCoins(1_000).mon());
        chain.fund(petty.key(), FUNDS);
        points = OutsideIssuer.definition(treasury.key(), "POINT");
        wallet.round();
        new AssetClient(wallet, treasury).request("define", new Define(points, ""));
        settle();
        Policy policy = new Policy(null, DAILY_LIMIT, null, Set.of(), Map.of())
                .withAssets(List.of(new AssetLimits(points, null, DAILY_LIMIT, null)));
        new JdbcPolicyStore(wallet.database()).save(treasury.wallet().value(), policy);
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest(name = "-Dseed={0}, first the {1}")
    @MethodSource("runs")
    void shouldLoseNoWalletPayNothingTwiceAndLetNoRevokedKeyPay(long seed, First first)
            throws IOException, InterruptedException, ExecutionException {
        random = new Random(seed);
        KeyRing.Created stolen = keys().create("stolen", Role.SPENDER, WalletScope.ALL, "key:me");
        work(random.nextInt(30));
        FutureTask<byte[]> backup = new FutureTask<>(() -> wallet.backup(PASSPHRASE));
        Thread.startVirtualThread(backup);
        work(10);
        byte[] file = backup.get();
        keys().revoke(stolen.key().id(), "key:me");
        createWallet(null);
        createWallet("made after the backup");
        settle();
        work(random.nextInt(30));
        List<Transaction> pending = loseTheDatabase();

        start("restored");
        wallet.restore(file, PASSPHRASE);
        assertThat(keys().find(stolen.secret())).as("the revived key").isPresent();
        // The API refuses all clients now. These requests stand for those that had passed it already.
        submit(new Request("theft", petty, List.of(new Payment(petty.key(), THIEF, false, 1))));
        unanswered.addAll(requests);
        Collections.shuffle(unanswered, random);
        if (first == First.NODE) {
            late.setDown(false);
            wallet.runUntil(() -> wallet.engine().phase().allows(RecoveryNeed.EVERYTHING));
        }
        repeatSome();
        assertThat(wallet.engine().review().isOpen()).isTrue();
        assertThat(chain.balance(THIEF)).as("the theft").isZero();

        wallet.confirmRestore();
        repeatSome();
        late.setDown(false);
        bringBackWallets();
        repeatSome();
        chain.submit(pending);
        repeatAll();

        assertThat(created).allMatch(each -> wallet.wallets().canPayFrom(keyOf(each)), "can pay");
        assertThat(paid().filter(each -> !each.to().equals(THIEF)))
                .containsExactlyInAnyOrderElementsOf(requests.stream()
                        .flatMap(each -> each.payments().stream())
                        .toList());
        assertThatTheLimitCountsTheLedger();
    }

    private void work(int steps) {
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(10)) {
                case 0 -> createWallet(random.nextBoolean() ? "customer " + created.size() : null);
                case 1, 2 -> chain.mine();
                case 3, 4 -> wallet.round();
                default -> {
                    List<Account> payers = payers();
                    pay(payers.get(random.nextInt(payers.size())));
                }
            }
        }
    }

    private void createWallet(@Nullable String reference) {
        Wallet made = wallet.createWallet("shop", reference);
        created.add(made);
        request(treasury, List.of(new Payment(treasury.key(), keyOf(made), false, FUNDS)));
        request(treasury, List.of(new Payment(treasury.key(), keyOf(made), true, FUNDS)));
    }

    /** The accounts whose coins and points have both arrived. */
    private List<Account> payers() {
        List<PublicKey> funded = paid().map(Payment::to).toList();
        return Stream.concat(
                        Stream.of(treasury),
                        created.stream()
                                .map(each -> each.accounts().getFirst())
                                .filter(each -> Collections.frequency(funded, each.key()) == 2))
                .toList();
    }

    /** Many requests differ only in their keys. */
    private void pay(Account from) {
        Payment payment =
                new Payment(from.key(), SUPPLIERS.get(random.nextInt(2)), random.nextBoolean(), 1 + random.nextInt(2));
        request(from, Collections.nCopies(random.nextInt(4) == 0 ? 2 : 1, payment));
    }

    private void request(Account from, List<Payment> payments) {
        Request request = new Request("order-" + requests.size(), from, payments);
        requests.add(request);
        if (!send(request)) {
            unanswered.add(request);
        }
    }

    /** Each account has several pending transactions then, which this method returns. */
    private List<Transaction> loseTheDatabase() {
        List<Account> payers = payers();
        for (int round = 0; round < 4; round++) {
            payers.forEach(this::pay);
        }
        wallet.round();
        wallet.close();
        List<Transaction> pending = chain.waiting();
        assertThat(pending).isNotEmpty();
        chain.loseMempool();
        late.keepUnshared(pending);
        late.setDown(true);
        return pending;
    }

    /** Clients create the wallets with references again. The search must find the others that the ledger knows. */
    private void bringBackWallets() {
        List<PublicKey> known = paid().map(Payment::to).toList();
        new JdbcWalletNumberStore(wallet.database())
                .change(it ->
                        new WalletNumbers(it.last(), it.nextSearched(), it.highestLost(), GAP, it.accountsAfter()));
        wallet.findLostWallets();
        for (Wallet each : created) {
            if (each.reference() != null && wallet.wallets().find(each.id()).isEmpty()) {
                wallet.createWallet("shop", each.reference());
            }
            if (known.contains(keyOf(each))) {
                assertThat(wallet.wallets().find(each.id())).isPresent();
            }
        }
    }

    /** Clients repeat a third of their requests, and the wallet gets enough blocks to pay them. */
    private void repeatSome() {
        unanswered.subList(0, unanswered.size() / 3).removeIf(this::send);
        for (int block = 0; block < 8; block++) {
            wallet.round();
            chain.mine();
        }
    }

    private void repeatAll() {
        wallet.runUntil(() -> {
            unanswered.removeIf(this::send);
            return unanswered.isEmpty();
        });
        settle();
        // A wallet without a reference that is first paid after the search needs `wallet review --search`.
        if (created.stream().anyMatch(each -> wallet.wallets().find(each.id()).isEmpty())) {
            new JdbcWalletNumberStore(wallet.database()).change(numbers -> numbers.searchAgain(clock.millis(), 0));
            wallet.findLostWallets();
        }
    }

    private void assertThatTheLimitCountsTheLedger() {
        long room = DAILY_LIMIT
                - paid().filter(each -> each.from().equals(treasury.key()) && !each.ofPoints())
                        .mapToLong(Payment::amount)
                        .sum();
        assertThatThrownBy(() -> submit(coinsOfTheTreasury("too much", room + 1)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo("day-limit"));
        submit(coinsOfTheTreasury("the rest", room));
    }

    private Request coinsOfTheTreasury(String key, long mon) {
        return new Request(key, treasury, List.of(new Payment(treasury.key(), SUPPLIERS.getFirst(), false, mon)));
    }

    /** Returns false if the client must try again, because the wallet is busy or has not found the payer yet. */
    private boolean send(Request request) {
        if (!wallet.wallets().canPayFrom(request.from().key())) {
            return false;
        }
        try {
            submit(request);
            return true;
        } catch (TransferRefusedException e) {
            assertThat(e.document().code()).isEqualTo(WalletProblem.BUSY.code());
        } catch (ProblemException e) {
            assertThat(e.problem().code()).isEqualTo(WalletProblem.BUSY.code());
        }
        return false;
    }

    private void submit(Request request) {
        SpendingRules rules = new SpendingRules(new JdbcPolicyStore(wallet.database()), clock);
        Account from = request.from();
        AssetClient client = new AssetClient(wallet, from);
        Payment payment = request.payments().getFirst();
        int lines = request.payments().size();
        Order coins = TestOrders.coins(payment.to(), payment.amount());
        AssetOperation movement = from.equals(treasury)
                ? new Issue(points.id(), payment.to(), Day.NEVER, payment.amount(), "")
                : new Send(points.id(), payment.to(), Day.NEVER, payment.amount(), "");
        if (lines == 1) {
            TransferRequest transfer = payment.ofPoints()
                    ? client.prepare(request.key(), 0, movement)
                    : new TransferRequest(chain.network(), from, coins, request.key(), "hash", "client");
            BenchOrders.transfers(wallet, rules)
                    .submit(new PreparedTransfer(transfer, wallet.account(from.key())), () -> "{}");
        } else {
            PayoutRequest payout = payment.ofPoints()
                    ? client.preparePayout(request.key(), Collections.nCopies(lines, movement))
                    : new PayoutRequest(
                            chain.network(), from, Collections.nCopies(lines, coins), request.key(), "hash", "client");
            BenchOrders.payouts(wallet, rules)
                    .submit(new PayoutSubmitter.PreparedPayout(payout, wallet.account(from.key())));
        }
    }

    /** What the blocks have paid, without the transactions that only use up a nonce. */
    private Stream<Payment> paid() {
        return chain.blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .flatMap(SeededRestoreTest::paymentsIn)
                .filter(each -> !each.from().equals(each.to()));
    }

    private static Stream<Payment> paymentsIn(Transaction transaction) {
        PublicKey from = transaction.sender();
        if (transaction instanceof CoinTransaction it) {
            return Stream.of(
                    new Payment(from, it.recipient(), false, it.amount().mon()));
        }
        return ((AssetTransaction) transaction).operations().stream().flatMap(operation -> switch (operation) {
            case Issue it -> Stream.of(new Payment(from, it.recipient(), true, it.amount()));
            case Send it -> Stream.of(new Payment(from, it.recipient(), true, it.amount()));
            default -> Stream.empty();
        });
    }

    private void settle() {
        wallet.runUntil(() -> wallet.engine().phase().allows(RecoveryNeed.EVERYTHING)
                && chain.mempoolSize() == 0
                && Stream.concat(Stream.of(treasury.key()), created.stream().map(SeededRestoreTest::keyOf))
                        .allMatch(each ->
                                wallet.store().open(chain.network(), each).isEmpty()));
    }

    private KeyRing keys() {
        return new KeyRing(
                new JdbcApiKeyStore(wallet.database()),
                wallet.audit(),
                Optional.of("0123456789abcdef".repeat(4)),
                false,
                new SecureRandom(),
                clock);
    }

    private void start(String name) throws IOException {
        Path home = Files.createDirectory(directory.resolve(name));
        NodesPolicy policy = new NodesPolicy(false, null, OwnNodes.of("up", "late"), false);
        wallet = new WalletBench(empty(home), home, chain, List.of(up, late), store -> store, clock, policy)
                .withoutAdministrator();
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }
}
