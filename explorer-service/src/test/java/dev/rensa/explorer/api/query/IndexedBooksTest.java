package dev.rensa.explorer.api.query;

import static dev.rensa.explorer.fixture.Cafe.POINT;
import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.BOB;
import static dev.rensa.explorer.fixture.TestNetwork.CAROL;
import static dev.rensa.explorer.fixture.TestNetwork.GENESIS;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static dev.rensa.explorer.fixture.TestNetwork.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.rensa.explorer.api.view.AccountHistoryInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.explorer.api.view.JointSigners;
import dev.rensa.explorer.fixture.Cafe;
import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.explorer.fixture.Treasury;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.explorer.index.TestDatabase;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.groups.Tuple;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the index answers about assets, memos and past balances. */
class IndexedBooksTest {

    private static final TestChain CAFE = Cafe.after(
            TestChain.start()
                    .with(
                            transfer(ALICE, 0, BOB.publicKey(), 500_000_000, "order 4711"),
                            transfer(ALICE, 1, CAROL.publicKey(), 7, "order 47")),
            GENESIS,
            2);

    @TempDir
    private Path folder;

    private TestDatabase database;
    private AccountReader accounts;
    private AccountStatements statements;
    private AssetReader assets;

    TestDatabase database() {
        return TestDatabase.sqlite(folder.resolve("index.db"));
    }

    @BeforeEach
    void open() {
        database = database();
    }

    @Test
    void shouldCountHoldersWithoutExpiredLotsAlsoAfterTheChainWentBack() {
        index(CAFE.upTo(4));
        assertHolders(tuple(address(ALICE), 19_905L), tuple(address(CAROL), 400L));

        index(CAFE);
        assertHolders(tuple(address(ALICE), 19_805L));

        long time = CAFE.at(3).header().timestampMillis();
        TestChain other =
                CAFE.upTo(2).withAt(time).withAt(time + 1).withAt(time + 2).withAt(time + 3);
        index(other);
        assertHolders(tuple(address(ALICE), 21_005L), tuple(address(CAROL), 500L));
        assertThat(heights(ALICE, "POINT", null, null)).containsExactly(2L);

        index(CAFE.upTo(1).withEmpty(8));
        assertThat(Stream.of(
                                "asset",
                                "lot",
                                "lot_history",
                                "holding",
                                "asset_party",
                                "asset_transaction",
                                "operation_memo")
                        .map(database::count))
                .containsOnly(0L);
        index(CAFE);

        // A version without assets begins the index again, and leaves their tables as they are.
        List.of("transfer", "account WHERE allocated = 0", "block WHERE height > 0")
                .forEach(table -> database.execute("DELETE FROM " + table));
        database.execute("UPDATE index_cursor SET height = 0, hash = network");
        index(CAFE);
        assertHolders(tuple(address(ALICE), 19_805L));
    }

    @Test
    void shouldBeginWithTheAssetsOfTheGenesis() {
        StateOverlay state = new StateOverlay(StateKey::absent);
        state.put(new AccountState(BOB.publicKey(), Amount.ofCoins(1), 0));
        state.put(new KnownAccount(new KnownAccountKey(BOB.publicKey()), true));
        StateTransition.apply(
                CAFE.at(2).transactions().getFirst(),
                new BlockContext(RulesVersion.ASSETS, TestNetwork.START_MILLIS, "RNS"),
                state);
        Genesis genesis = VotingNetwork.genesis("Copy", RulesVersion.ASSETS)
                .withState(
                        List.of(new Allocation(BOB.publicKey(), Amount.ofCoins(1))),
                        state.changed().stream()
                                .filter(HashedEntry.class::isInstance)
                                .map(HashedEntry.class::cast)
                                .toList());

        index(TestChain.start(genesis), genesis);
        assertHolders(tuple(address(ALICE), 21_005L), tuple(address(CAROL), 500L));
        index(TestChain.start(genesis).withAt(POINT.endMillis(Cafe.JANUARY)), genesis);

        assertHolders(tuple(address(ALICE), 20_005L));
        assertThat(statements
                        .statement(address(CAROL), EntryChoice.period("POINT", null, null, null), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind, StatementRowInfo::balance)
                .containsExactly(tuple("genesis", 500L), tuple("expiry", 0L));
        assertThat(database.queries().cursor().orElseThrow().genesis()).isEqualTo(genesis);
    }

    @Test
    void shouldFilterAnAccountsEntries() {
        index(CAFE);

        assertThat(heights(CAROL, null, null, null)).containsExactly(4L, 1L);
        assertThat(heights(CAROL, "all", null, null)).containsExactly(5L, 4L, 2L, 1L);
        assertThat(heights(CAROL, "point", null, null)).containsExactly(5L, 4L, 2L);
        assertThat(heights(BOB, "all", "order 4711", null)).containsExactly(3L, 1L);
        assertThat(heights(BOB, null, "order 4711", ALICE)).containsExactly(1L);
        assertThat(heights(BOB, "all", "order 4711", CAROL)).isEmpty();
        assertThat(heights(CAROL, "all", "welcome", null))
                .as("the memo of another line")
                .isEmpty();
        assertThat(heights(CAROL, "all", null, ALICE)).containsExactly(4L, 1L);
        assertThat(heights(ALICE, "POINT", null, BOB)).containsExactly(3L, 2L);
        assertThat(accounts.history(
                                address(CAROL),
                                EntryChoice.period("all", "2026-01-10", "2026-01-31", "Asia/Tokyo"),
                                null)
                        .entries())
                .extracting(AccountHistoryInfo.EntryInfo::height)
                .containsExactly(4L, 2L);
        assertThat(database.queries().withMemo("order 4711", AccountHistory.END, 9))
                .extracting(IndexedTransaction::height)
                .containsExactly(3L, 1L);
        assertThat(database.queries().withMemoPrefix("order 4", 9))
                .extracting(IndexedTransaction::height)
                .containsExactly(3L, 1L, 1L);
    }

    @Test
    void shouldFindThePaymentsOfAJointAccountLikeOthers() {
        long time = CAFE.tip().header().timestampMillis();
        PublicKey treasury = Treasury.POLICY.account();
        index(CAFE.withAt(time + 1, transfer(ALICE, 3, treasury, 10, ""))
                .withAt(time + 2, Treasury.payment(GENESIS, 0, CAROL.publicKey(), "order 47"))
                .withAt(time + 3, Treasury.payment(GENESIS, 1, BOB.publicKey(), "")));
        String from = new Address(GENESIS.addressPrefix(), treasury).toString();

        assertThat(heights(CAROL, null, null, null)).containsExactly(7L, 4L, 1L);
        assertThat(heights(CAROL, null, "order 47", null)).containsExactly(7L, 1L);
        assertThat(heights(CAROL, null, "order 47", ALICE)).containsExactly(1L);
        assertThat(heights(BOB, null, "order 47", null)).isEmpty();
        assertThat(accounts.history(address(BOB), new EntryChoice(null, null, from, null, null, null), null)
                        .entries())
                .extracting(AccountHistoryInfo.EntryInfo::height)
                .containsExactly(8L);
        assertThat(database.queries().withMemo("order 47", AccountHistory.END, 9))
                .extracting(IndexedTransaction::height)
                .containsExactly(7L, 1L);
        assertThat(statements
                        .statement(address(CAROL), EntryChoice.period(null, null, null, null), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind, StatementRowInfo::balance)
                .endsWith(tuple("in", 10L));
        assertThat(statements
                        .statement(from, EntryChoice.period(null, null, null, null), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind, StatementRowInfo::balance)
                .containsExactly(tuple("in", 10L), tuple("out", 7L), tuple("out", 4L));

        index(CAFE.withAt(time + 4)
                .withAt(time + 5)
                .withAt(time + 6)
                .withAt(time + 7, transfer(ALICE, 3, treasury, 1, "")));
        assertThat(database.count("operation_memo WHERE place >= " + (6L << 18)))
                .isZero();
    }

    @Test
    void shouldFollowAJointAccountThroughAChangeOfItsSigners() {
        long time = CAFE.tip().header().timestampMillis();
        PublicKey treasury = Treasury.POLICY.account();
        String from = new Address(GENESIS.addressPrefix(), treasury).toString();
        TestChain changed = CAFE.withAt(time + 1, transfer(ALICE, 3, treasury, 10, ""))
                .withAt(time + 2, Treasury.change(GENESIS, 0));

        index(changed);
        assertThat(accounts.policy(from)).contains(JointSigners.of(Treasury.NEXT));

        index(changed.withAt(time + 3, Treasury.laterPayment(GENESIS, 1, CAROL.publicKey(), "order 47")));
        assertThat(accounts.policy(from)).contains(JointSigners.of(Treasury.NEXT));
        assertThat(heights(CAROL, null, "order 47", null)).containsExactly(8L, 1L);
        assertThat(accounts.history(address(CAROL), new EntryChoice(null, null, from, null, null, null), null)
                        .entries())
                .extracting(AccountHistoryInfo.EntryInfo::height)
                .containsExactly(8L);
    }

    @Test
    void shouldTellApartKeysThatBeginAlike() {
        index(CAFE);
        byte[] bytes = BOB.publicKey().toBytes();
        bytes[31] ^= 1;
        String alike = new Address(GENESIS.addressPrefix(), PublicKey.of(bytes)).toString();

        assertThat(accounts.history(alike, EntryChoice.period("all", null, null, null), null)
                        .entries())
                .isEmpty();
    }

    @Test
    void shouldAddUpAStatementWithItsExpiries() throws IOException {
        index(CAFE);
        EntryChoice january = EntryChoice.period("POINT", "2026-01-15", "2026-01", "Asia/Tokyo");

        ByteArrayOutputStream table = new ByteArrayOutputStream();
        new AccountStatementTable(statements, address(ALICE), january, 1).write(table);

        assertThat(table.toString(StandardCharsets.UTF_8)
                        .replace("\"", "")
                        .lines()
                        .skip(1)
                        .map(line ->
                                String.join(",", List.of(line.split(",", -1)).subList(0, 5))))
                .containsExactly(
                        "2026-01-15 00:00:00,opening,,2100.5,POINT",
                        "2026-01-20 12:00:00,redeem,-100,2000.5,POINT",
                        "2026-01-20 12:00:00,redeem,-20,1980.5,POINT",
                        "2026-01-31 23:59:59,transfer,10,1990.5,POINT",
                        "2026-01-31 23:59:59,expiry,-10,1980.5,POINT",
                        "2026-01-31 23:59:59,closing,,1980.5,POINT");
        assertThat(statements
                        .statement(address(CAROL), EntryChoice.period("POINT", "2026-02", null, "+09:00"), null, 9)
                        .rows())
                .isEmpty();
        assertThat(statements.balance(address(CAROL), "POINT", null, 4L, null).quantity())
                .isEqualTo("40");
        assertThat(statements
                        .balance(address(CAROL), "POINT", "2026-01-30", null, null)
                        .quantity())
                .isEqualTo("50");
        assertThat(statements.balance(address(CAROL), "POINT", null, null, null).quantity())
                .isEqualTo("0");
        assertThat(statements
                        .statement(address(BOB), EntryChoice.period(null, null, null, null), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind, StatementRowInfo::balance)
                .containsExactly(tuple("in", 500_000_000L), tuple("fee", 400_000_000L));
        assertThat(statements
                        .statement(address(ALICE), EntryChoice.period(null, "2020-01", "2026-01", null), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind)
                .containsExactly("genesis", "out", "fee", "out", "fee");
    }

    @Test
    void shouldFindASaleAndItsEarningByTheirOrderNumber() {
        String marked = ShopMark.of(BOB.publicKey(), "till").on("4712");
        AssetOperation sale = new AssetOperation.Redeem(POINT.id(), CAROL.publicKey(), Cafe.JUNE, 1, "4712");
        AssetOperation earning = new AssetOperation.Issue(POINT.id(), BOB.publicKey(), Cafe.JUNE, 5, marked);
        index(CAFE.withAt(
                CAFE.tip().header().timestampMillis() + 1,
                Cafe.signed(GENESIS, BOB, 2, Amount.ZERO, earning),
                Cafe.signed(GENESIS, BOB, 3, Amount.ZERO, sale)));

        assertThat(new LedgerSearch(database.assets(), database.queries()).byMemo("4712", AccountHistory.END, 9))
                .extracting("match.label")
                .containsExactly("4712", "4712");
    }

    @Test
    void shouldDecodeOnlyTheTransactionsOfOnePageOfASearch() {
        String marked = ShopMark.of(BOB.publicKey(), "till").on("4712");
        TestChain chain = CAFE;
        long nonce = 2;
        for (String memo : List.of(marked, marked, marked, "4712 by hand")) {
            chain = chain.withAt(
                    chain.tip().header().timestampMillis() + 1,
                    Cafe.signed(
                            GENESIS,
                            BOB,
                            nonce++,
                            Amount.ZERO,
                            new AssetOperation.Issue(POINT.id(), BOB.publicKey(), Cafe.JUNE, 1, memo)));
        }
        index(chain);
        LedgerSearch search = new LedgerSearch(database.assets(), database.queries());
        List<LedgerSearch.Placed> all = search.byMemo("4712", AccountHistory.END, 9);
        assertThat(all).hasSize(3);
        assertThat(search.byMemo("4712", all.get(1).place(), 2)).containsExactly(all.getLast());

        // A transaction that is cut off cannot be decoded.
        database.execute("UPDATE transfer SET raw = substr(raw, 1, 50) WHERE place > "
                + all.getFirst().place() + " OR place = " + all.getLast().place());

        assertThat(search.byMemo("4712", AccountHistory.END, 2)).isEqualTo(all.subList(0, 2));
    }

    @Test
    void shouldKnowWhenASearchLeavesMemosUnread() {
        TestChain chain = CAFE;
        for (int block = 0; block < 11; block++) {
            String prefix = "4712 note " + block + "-";
            AssetOperation[] issues = IntStream.range(0, 100)
                    .mapToObj(
                            line -> new AssetOperation.Issue(POINT.id(), BOB.publicKey(), Cafe.JUNE, 1, prefix + line))
                    .toArray(AssetOperation[]::new);
            chain = chain.withAt(
                    chain.tip().header().timestampMillis() + 1,
                    Cafe.signed(GENESIS, BOB, 2 + block, Amount.ZERO, issues));
        }
        index(chain);
        LedgerSearch search = new LedgerSearch(database.assets(), database.queries());

        assertThat(search.hasUnreadMemos("4712", AccountHistory.END)).isTrue();
        assertThat(search.hasUnreadMemos(
                        "4712",
                        database.queries()
                                .transactionsIn(chain.height(), 0, 1)
                                .getFirst()
                                .place()))
                .isFalse();
        assertThat(search.hasUnreadMemos("4711", AccountHistory.END)).isFalse();
        assertThat(search.hasUnreadNames(SearchTerm.of("points"))).isFalse();
        assertThat(database.assets().areMoreThan(0)).isTrue();
    }

    @Test
    void shouldFilterByTheMemoThatAnOperationShows() throws IOException {
        String refund = "4712 " + "9f".repeat(16);
        PublicKey alice = ALICE.publicKey();
        TransactionId sale = CAFE.at(3).transactions().getFirst().id();
        TestChain chain = CAFE;
        long nonce = 2;
        for (AssetOperation operation : List.of(
                new AssetOperation.Issue(
                        POINT.id(),
                        alice,
                        Cafe.JUNE,
                        5,
                        ShopMark.of(BOB.publicKey(), "till").on("4712")),
                new AssetOperation.Refund(POINT.id(), alice, BOB.publicKey(), sale, Cafe.JUNE, 1, refund),
                new AssetOperation.Issue(POINT.id(), alice, Cafe.JUNE, 1, refund),
                new AssetOperation.Issue(POINT.id(), alice, Cafe.JUNE, 1, "4712 by hand"))) {
            chain = chain.withAt(
                    chain.tip().header().timestampMillis() + 1,
                    Cafe.signed(GENESIS, BOB, nonce++, Amount.ZERO, operation));
        }
        index(chain);

        assertThat(heights(ALICE, "all", "4712", null)).containsExactly(7L, 6L);
        assertThat(heights(ALICE, "POINT", "4712", BOB)).containsExactly(7L, 6L);
        assertThat(heights(ALICE, "all", refund, null)).containsExactly(8L, 7L);
        assertThat(heights(CAROL, "all", "4712", null)).isEmpty();

        EntryChoice always = EntryChoice.period("POINT", "2026-01-01", "2030-01", "UTC");
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        new AccountStatementTable(statements, address(ALICE), always, 100).write(table);
        assertThat(table.toString(StandardCharsets.UTF_8).replace("\"", "").lines())
                .allMatch(line -> line.split(",", -1).length == 17)
                .anyMatch(line -> line.contains(",issue,") && line.contains(",earning,4712,"));
    }

    @Test
    void shouldBookReversalsAndListARefundAtItsShop() {
        TransactionId sale = CAFE.at(3).transactions().getFirst().id();
        index(CAFE.withAt(
                CAFE.tip().header().timestampMillis() + 1,
                Cafe.signed(
                        GENESIS,
                        BOB,
                        2,
                        Amount.ZERO,
                        new AssetOperation.Refund(
                                POINT.id(), ALICE.publicKey(), CAROL.publicKey(), sale, Cafe.JUNE, 200, ""),
                        new AssetOperation.Revoke(POINT.id(), ALICE.publicKey(), sale, Cafe.JUNE, 5, ""))));

        assertHolders(tuple(address(ALICE), 20_000L));
        assertThat(heights(CAROL, "POINT", null, ALICE)).containsExactly(6L, 4L);
        assertThat(statements
                        .statement(address(ALICE), EntryChoice.period("POINT", "2026-02", null, "+09:00"), null, 9)
                        .rows())
                .extracting(StatementRowInfo::kind, StatementRowInfo::counterparty, StatementRowInfo::change)
                .containsExactly(tuple("refund", address(CAROL), 200L), tuple("revoke", address(BOB), -5L));

        index(CAFE.withAt(CAFE.tip().header().timestampMillis() + 2)
                .withAt(CAFE.tip().header().timestampMillis() + 3));
        assertHolders(tuple(address(ALICE), 19_805L));
        assertThat(heights(CAROL, "POINT", null, ALICE)).containsExactly(4L);
    }

    @Test
    void shouldKnowTheCoinsAfterEveryBlockAndIgnoreMarksOfAbandonedOnes() {
        TestChain trunk = TestChain.start().withEmpty(1);
        index(trunk.with(marked(0, 1_000)).with(marked(1, 1_000)));
        TestChain chain = trunk.with(transfer(ALICE, 0, BOB.publicKey(), 5, ""))
                .with(transfer(ALICE, 1, BOB.publicKey(), 6, ""))
                .with(transfer(ALICE, 2, BOB.publicKey(), 7, ""), marked(3, 8))
                .with(marked(4, 9))
                .with(transfer(ALICE, 5, BOB.publicKey(), 10, ""));
        index(chain);

        assertThat(database.count("balance_mark")).isGreaterThanOrEqualTo(8);
        assertThat(LongStream.rangeClosed(0, 6)
                        .map(height -> statements
                                .balance(address(BOB), null, null, height, null)
                                .amount()))
                .containsExactly(0L, 0L, 5L, 11L, 26L, 35L, 45L);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "POINT")
    void shouldGiveTheSameStatementWithinAWindowAndRefuseAnEarlierOne(@Nullable String asset) {
        EntryChoice kept = EntryChoice.period(asset, "2026-01-21", "2026-01", null);
        EntryChoice deleted = EntryChoice.period(asset, "2026-01-15", null, null);
        index(CAFE);
        AccountStatementInfo whole = statements.statement(address(ALICE), kept, null, 9);

        database.keepBlocks(Duration.ofDays(10));
        index(CAFE.withAt(CAFE.tip().header().timestampMillis() + 1));

        assertThat(database.queries().oldestHeight()).isEqualTo(3);
        assertThat(statements.statement(address(ALICE), kept, null, 9))
                .usingRecursiveComparison()
                .ignoringFields("height")
                .isEqualTo(whole);
        assertThat(statements
                        .statement(address(ALICE), EntryChoice.period(asset, null, null, null), null, 9)
                        .rows())
                .isEqualTo(whole.rows());
        assertThat(accounts.balances(address(ALICE), 9).whole()).isFalse();
        assertThat(List.<ThrowingCallable>of(
                        () -> statements.statement(address(ALICE), deleted, null, 9),
                        () -> statements.balance(address(ALICE), asset, "2026-01-15", null, null),
                        () -> statements.balance(address(ALICE), asset, null, 2L, null),
                        () -> accounts.history(address(ALICE), deleted, null)))
                .allSatisfy(call -> assertThatThrownBy(call).hasMessageContaining("before block 3"));
    }

    @Test
    void shouldKeepOnlyLivingLotsBeforeTheWindowAndBeginAgainIfTheChainChangesThere() {
        long march = CAFE.tip().header().timestampMillis() + Duration.ofDays(30).toMillis();
        long april = march + Duration.ofDays(30).toMillis();
        database.keepBlocks(Duration.ofDays(1));
        index(CAFE.withAt(march).withAt(april));

        assertHolders(tuple(address(ALICE), 19_805L));
        assertThat(Stream.of("transfer", "asset_party", "asset_transaction", "operation_memo")
                        .map(database::count))
                .containsOnly(0L);
        assertThat(Stream.of("lot", "lot_history").map(database::count)).containsOnly(1L);

        index(CAFE.upTo(2));
        assertThat(database.queries().oldestHeight())
                .as("a node that catches up")
                .isEqualTo(6);

        index(CAFE.upTo(2).withEmpty(6));
        assertHolders(tuple(address(ALICE), 21_005L), tuple(address(CAROL), 500L));
    }

    /** A payment to Bob whose id makes the index note the balances. */
    private static Transaction marked(long nonce, long mon) {
        return IntStream.range(0, 100_000)
                .mapToObj(i -> transfer(ALICE, nonce, BOB.publicKey(), mon, "try " + i))
                .filter(it -> (it.id().prefix() & 255) == 0)
                .findFirst()
                .orElseThrow();
    }

    private void assertHolders(Tuple... expected) {
        AssetInfo.HoldersInfo holders = assets.holders("POINT", 9);
        assertThat(holders.largest())
                .extracting(AssetInfo.HolderInfo::address, AssetInfo.HolderInfo::amount)
                .containsExactly(expected);
        assertThat(holders.count()).isEqualTo(expected.length);
    }

    private List<Long> heights(
            PrivateKey account, @Nullable String asset, @Nullable String memo, @Nullable PrivateKey other) {
        EntryChoice choice = new EntryChoice(asset, memo, other == null ? null : address(other), null, null, null);
        return accounts.history(address(account), choice, null).entries().stream()
                .map(AccountHistoryInfo.EntryInfo::height)
                .toList();
    }

    private void index(TestChain chain) {
        index(chain, GENESIS);
    }

    private void index(TestChain chain, Genesis genesis) {
        TestWatch watch = new TestWatch(new FakeNode(1, chain, genesis));
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            ChainIndexer indexer = new ChainIndexer(watch.directory(), database.store(), executor, System::nanoTime);
            while (indexer.step()) {
                // Until it is there.
            }
            ChainQueries queries = database.queries();
            NodeQueries nodes = new NodeQueries(watch.directory(), queries);
            ChainReader reader = new ChainReader(queries, indexer, watch.tree(), nodes);
            assets = new AssetReader(database.assets(), queries, reader, nodes, new LedgerTime(watch.directory()));
            accounts = new AccountReader(database.accountHistory(), queries, reader, nodes, assets);
            statements = new AccountStatements(database.accountHistory(), database.assets(), queries, reader, assets);
        }
    }
}
