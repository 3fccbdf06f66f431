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

import dev.rensa.explorer.api.view.AccountEntries;
import dev.rensa.explorer.api.view.AccountHistoryInfo.EntryInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.HoldInfo.HoldStepInfo;
import dev.rensa.explorer.api.view.HoldInfo.LegInfo;
import dev.rensa.explorer.fixture.Cafe;
import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.TestDatabase;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation.Place;
import dev.rensa.protocol.transaction.HoldOperation.Release;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the index answers about holds. Alice and Carol begin with coins, and with 1,000 points each in block 2. */
class IndexedHoldsTest {

    private static final long START =
            POINT.endMillis(Cafe.JANUARY) - Duration.ofDays(5).toMillis();
    private static final long FEBRUARY = POINT.endMillis(Cafe.JANUARY) + 1;
    private static final long FAR = 4_000_000_000_000L;
    private static final long FEE = 7;

    @TempDir
    private Path folder;

    private TestChain chain = TestChain.start()
            .with(transfer(ALICE, 0, CAROL.publicKey(), 1_000, ""), transfer(ALICE, 1, BOB.publicKey(), 1_000, ""));
    private final Map<PublicKey, Long> nonces = new HashMap<>(Map.of(ALICE.publicKey(), 2L));
    private TestDatabase database;
    private ChainReader reader;
    private AccountReader accounts;
    private AccountStatements statements;
    private AssetReader assets;
    private HoldReader holds;

    TestDatabase database() {
        return TestDatabase.sqlite(folder.resolve("index.db"));
    }

    @BeforeEach
    void issue() {
        database = database();
        chain = chain.withAt(
                START,
                signed(
                        BOB,
                        new AssetOperation.Define(POINT, ""),
                        new AssetOperation.Issue(POINT.id(), ALICE.publicKey(), Cafe.JANUARY, 1_000, ""),
                        new AssetOperation.Issue(POINT.id(), CAROL.publicKey(), Cafe.JANUARY, 1_000, "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldFollowAHoldUntilAPartIsTaken(String unit) {
        HoldTerms terms = terms(leg(unit, 300), Leg.NONE, FAR);
        append(signed(ALICE, new Place(terms)));

        assertThat(hold(terms).state()).isEqualTo("open");
        assertThat(hold(terms).taken()).isNull();
        assertThat(holds.of(address(ALICE), null, null, 9).reserved())
                .extracting(LegInfo::symbol, LegInfo::amount)
                .containsExactly(tuple(unit, 300L));
        assertThat(openIds(CAROL, "incoming")).containsExactly(terms.id().toHex());
        assertThat(openIds(CAROL, "outgoing")).isEmpty();
        assertThat(heights(CAROL, "all", "room 12", ALICE)).containsExactly(3L);
        assertThat(rows(CAROL, unit)).isEmpty();
        assertThat(assets.holders("POINT", 9).inHolds()).isEqualTo(unit.equals("POINT") ? 300 : 0);

        append(signed(CAROL, new Take(terms, 240)));

        HoldInfo taken = hold(terms);
        assertThat(taken)
                .extracting("state", "taken.amount", "returned.amount", "whole")
                .containsExactly("taken", 240L, 60L, true);
        assertThat(taken.steps())
                .extracting(HoldStepInfo::kind, HoldStepInfo::sender, HoldStepInfo::height)
                .containsExactly(tuple("hold", address(ALICE), 3L), tuple("take", address(CAROL), 4L));
        assertThat(openIds(ALICE, "outgoing")).isEmpty();
        assertThat(rows(ALICE, unit)).containsExactly("hold -300 300", "release 60 -60", "take 0 -240");
        assertThat(rows(CAROL, unit)).containsExactly("take 240");
        assertThat(heights(ALICE, unit, "room 12", CAROL)).containsExactly(4L, 3L);
        assertThat(balance(ALICE, unit, 2) - balance(ALICE, unit, 3)).isEqualTo(unit.equals("RNS") ? 300 + FEE : 300);
        assertThat(balance(ALICE, unit, 4) - balance(ALICE, unit, 3)).isEqualTo(60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldBookBothLegsOfAnExchange(String unit) {
        String other = unit.equals("RNS") ? "POINT" : "RNS";
        HoldTerms terms = terms(leg(unit, 300), leg(other, 50), FAR);
        append(signed(ALICE, new Place(terms)));
        append(signed(CAROL, new Take(terms, 300)));

        assertThat(hold(terms))
                .extracting("state", "terms.held.symbol", "terms.price.symbol", "returned")
                .containsExactly("exchanged", unit, other, null);
        assertThat(rows(ALICE, unit)).containsExactly("hold -300 300", "take 0 -300");
        assertThat(rows(ALICE, other)).containsExactly("price 50");
        assertThat(rows(CAROL, unit)).containsExactly("take 300");
        assertThat(rows(CAROL, other)).containsExactly("price -50");
        assertThat(statement(ALICE, other).rows().getLast())
                .extracting("counterparty", "hold.held.amount", "hold.price.amount")
                .containsExactly(address(CAROL), 300L, 50L);
        assertThat(assets.holders("POINT", 9).largest())
                .extracting(AssetInfo.HolderInfo::amount)
                .containsExactlyElementsOf(unit.equals("POINT") ? List.of(1_300L, 700L) : List.of(1_050L, 950L));
        assertThat(assets.history("POINT", null, 9).transactions()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldShowTheSameTermsAgainAndUndoEachStep(String unit) {
        HoldTerms terms = terms(leg(unit, 300), Leg.NONE, FAR);
        append(signed(ALICE, new Place(terms)));
        append(signed(CAROL, new Release(terms)), signed(ALICE, new Place(terms)));
        assertThat(hold(terms).state()).isEqualTo("open");
        assertThat(openIds(ALICE, "outgoing")).hasSize(1);
        append(signed(CAROL, new Release(terms)));
        assertThat(hold(terms).state()).isEqualTo("released");
        assertThat(hold(terms).steps())
                .extracting(HoldStepInfo::kind)
                .containsExactly("hold", "release", "hold", "release");

        goBackTo(3);
        assertThat(hold(terms).steps()).extracting(HoldStepInfo::kind).containsExactly("hold");
        assertThat(openIds(ALICE, "outgoing")).hasSize(1);
        assertThat(rows(ALICE, unit)).containsExactly("hold -300 300");

        goBackTo(2);
        assertThatThrownBy(() -> hold(terms)).hasMessageContaining("No hold");
        assertThat(heights(CAROL, "all", null, null)).containsExactly(2L, 1L);
        assertThat(rows(ALICE, unit)).isEmpty();
        assertThat(balance(ALICE, unit, chain.height()))
                .isEqualTo(statement(ALICE, unit).rows().getLast().balance());
    }

    @Test
    void shouldLetALateHoldReturnToAnExpiredLot() {
        HoldTerms terms = terms(leg("POINT", 300), Leg.NONE, FEBRUARY - 2);
        append(signed(ALICE, new Place(terms)));
        index(chain.withAt(FEBRUARY));
        assertThat(hold(terms).state()).isEqualTo("late");
        assertThat(assets.holders("POINT", 9).inHolds()).isZero();
        assertThat(holds.of(address(ALICE), null, null, 9).reserved()).isEmpty();

        append(signed(BOB, new Release(terms)));

        assertThat(rows(ALICE, "POINT")).containsExactly("hold -300 300", "expiry -700", "expiry 0 -300");
        assertThat(statements
                        .statement(address(ALICE), EntryChoice.period("POINT", null, "2026-01", "+09:00"), null, 9)
                        .closing())
                .isZero();
        assertThat(assets.holders("POINT", 9).count()).isZero();
        assertThat(accounts.history(address(ALICE), EntryChoice.period("all", null, null, null), null)
                        .entries()
                        .getFirst()
                        .assets())
                .isEmpty();

        goBackTo(3);
        assertThat(assets.holders("POINT", 9).largest())
                .extracting(AssetInfo.HolderInfo::amount)
                .containsExactly(1_000L, 700L);
        assertThat(assets.holders("POINT", 9).inHolds()).isEqualTo(300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldKnowAHoldWhoseBeginningIsPruned(String unit) {
        HoldTerms terms = terms(leg(unit, 300), Leg.NONE, FAR);
        database.keepBlocks(Duration.ofDays(1));
        append(signed(ALICE, new Place(terms)));
        index(chain.withAt(START + 9).withAt(START + Duration.ofDays(3).toMillis()));

        assertThat(hold(terms)).extracting("state", "steps", "whole").containsExactly("open", List.of(), false);
        assertThat(holds.byId(SearchTerm.of(terms.id().toHex().substring(0, 9)), 9))
                .extracting("path")
                .containsExactly("/hold/" + terms.id());

        append(signed(CAROL, new Take(terms, 300)));
        assertThat(hold(terms)).extracting("state", "whole").containsExactly("taken", false);
        assertThat(rows(CAROL, unit)).containsExactly("take 300");
    }

    @Test
    void shouldListTheCoinsOfHoldsWithoutCallingThemPayments() {
        HoldTerms first = terms(leg("RNS", 300), Leg.NONE, FAR);
        HoldTerms second = terms(leg("RNS", 20), Leg.NONE, FAR);
        append(signed(ALICE, new Place(first), new Place(second)));
        append(signed(CAROL, new Take(first, 240), new Release(second)));

        assertThat(heights(CAROL, null, null, null)).containsExactly(4L, 1L);
        assertThat(reader.account(address(ALICE)))
                .extracting("receivedCount", "received")
                .containsExactly(1L, BigInteger.valueOf(80));
        assertThat(lines(ALICE, "RNS"))
                .startsWith("take -240 -240", "release 0 -20", "release 0 -60", "hold 0 20", "hold 0 300", "fee -7 0");
        assertThat(lines(CAROL, "RNS")).containsExactly("take 240 0", "fee -7 0", "payment 1000 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldShowAWholeTakeOnItsDayWithWhatWasOnHold(String unit) throws IOException {
        HoldTerms terms = terms(leg(unit, 300), Leg.NONE, FAR);
        append(signed(ALICE, new Place(terms), new Place(terms(leg(unit, 20), Leg.NONE, FAR))));
        long later = START + Duration.ofDays(2).toMillis();
        index(chain.withAt(later, signed(CAROL, new Take(terms, 300)))
                .withAt(later + Duration.ofDays(1).toMillis(), signed(ALICE, place(unit, 1))));
        EntryChoice day = EntryChoice.period(unit, "2026-01-29", "2026-01-29", "+09:00");

        assertThat(statements.statement(address(ALICE), day, null, 9))
                .extracting("openingHeld", "closingHeld")
                .containsExactly(320L, 20L);
        assertThat(table(day, unit)).containsExactly("opening 320", "take -300 20 -300", "closing 20");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldListOnlyWhatMovedInTheChosenAsset(String unit) {
        String other = unit.equals("RNS") ? "POINT" : "RNS";
        HoldTerms terms = terms(leg(unit, 300), leg(other, 50), FAR);
        append(signed(ALICE, new Place(terms)));
        assertThat(lines(CAROL, "all")).startsWith("transaction");
        assertThat(lines(CAROL, unit)).hasSize(1);

        append(signed(CAROL, new Take(terms, 300)));

        assertThat(lines(ALICE, unit))
                .startsWith("take -300 -300", "hold 0 300")
                .doesNotContain("price 50 0");
        assertThat(lines(ALICE, other)).startsWith("price 50 0").doesNotContain("hold 0 300");
        assertThat(lines(ALICE, "all")).startsWith("take -300 -300", "price 50 0", "hold 0 300", "fee -7 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldListEntriesThatAddUpToTheBalanceAcrossPages(String unit) {
        append(IntStream.range(0, 30)
                .mapToObj(it -> signed(ALICE, place(unit, it)))
                .toArray(Transaction[]::new));
        index(chain.withAt(
                FEBRUARY,
                IntStream.range(30, 60)
                        .mapToObj(it -> signed(ALICE, place("RNS", it)))
                        .toArray(Transaction[]::new)));

        for (String asset : List.of(unit, "all")) {
            assertThat(entries(ALICE, asset).stream()
                            .flatMap(line -> Stream.ofNullable(line.change()))
                            .filter(change -> change.symbol().equals(unit))
                            .mapToLong(change -> change.net() - change.held())
                            .sum())
                    .isEqualTo(balance(ALICE, unit, chain.height()));
        }
    }

    @Test
    void shouldPageThroughIncomingHoldsFromTheLargest() {
        append(signed(
                ALICE,
                LongStream.of(1, 300, 2, 5, 4)
                        .mapToObj(mon -> new Place(terms(leg("RNS", mon), Leg.NONE, FAR)))
                        .toArray(AssetOperation[]::new)));

        HoldInfo.AccountHoldsInfo first = holds.of(address(CAROL), "incoming", null, 3);
        HoldInfo.AccountHoldsInfo last = holds.of(address(CAROL), "incoming", first.next(), 3);

        assertThat(first.holds()).extracting("terms.held.amount").containsExactly(300L, 5L, 4L);
        assertThat(last.holds()).extracting("terms.held.amount").containsExactly(2L, 1L);
        assertThat(last.next()).isNull();
    }

    @Test
    void shouldForgetHoldsWhenAVersionWithoutThemHasBegunTheIndexAgain() {
        HoldTerms terms = terms(leg("RNS", 300), Leg.NONE, FAR);
        append(signed(ALICE, new Place(terms)));
        List.of(
                        "transfer",
                        "account WHERE allocated = 0",
                        "block WHERE height > 0",
                        "asset_cursor",
                        "asset_party",
                        "asset_transaction",
                        "operation_memo",
                        "holding",
                        "lot_history",
                        "lot",
                        "asset")
                .forEach(table -> database.execute("DELETE FROM " + table));
        database.execute("UPDATE index_cursor SET height = 0, hash = network");

        index(chain);

        assertThat(hold(terms).steps()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldListTheSameRowsInPagesOfAnySize(String unit) {
        for (int block = 0; block < 2; block++) {
            int first = 120 * block;
            append(IntStream.range(first, first + 120)
                    .mapToObj(number -> signed(ALICE, place(unit, 2 * number), place(unit, 2 * number + 1)))
                    .toArray(Transaction[]::new));
        }
        index(chain.withAt(FEBRUARY));
        EntryChoice always = EntryChoice.period(unit, null, null, null);
        AccountStatementInfo whole = statements.statement(address(ALICE), always, null, 1_000);
        assertThat(whole.next()).isNull();
        assertThat(whole.rows()).filteredOn(row -> row.kind().equals("hold")).hasSize(480);

        for (int limit : List.of(1, 7, 241, 481)) {
            List<StatementRowInfo> rows = new ArrayList<>();
            String next = null;
            do {
                AccountStatementInfo page = statements.statement(address(ALICE), always, next, limit);
                assertThat(page.rows()).hasSizeLessThanOrEqualTo(limit);
                rows.addAll(page.rows());
                next = page.next();
            } while (next != null);
            assertThat(rows).as("pages of %d", limit).isEqualTo(whole.rows());
        }
    }

    private static Place place(String unit, int number) {
        return new Place(terms(leg(unit, 1), Leg.NONE, FAR + number));
    }

    private static Leg leg(String unit, long amount) {
        return unit.equals("RNS") ? Leg.ofCoins(amount) : new Leg(POINT.id(), Cafe.JANUARY, amount);
    }

    private static HoldTerms terms(Leg held, Leg price, long deadlineMillis) {
        return new HoldTerms(ALICE.publicKey(), CAROL.publicKey(), held, price, deadlineMillis, -1, "room 12");
    }

    private Transaction signed(PrivateKey sender, AssetOperation... operations) {
        return Cafe.signed(
                GENESIS, sender, nonces.merge(sender.publicKey(), 1L, Long::sum) - 1, Amount.ofMon(FEE), operations);
    }

    private HoldInfo hold(HoldTerms terms) {
        return holds.hold(terms.id().toHex());
    }

    private List<String> openIds(PrivateKey account, String direction) {
        return holds.of(address(account), direction, null, 9).holds().stream()
                .map(it -> it.terms().id())
                .toList();
    }

    private long balance(PrivateKey account, String unit, long height) {
        return statements.balance(address(account), unit, null, height, null).amount();
    }

    private AccountStatementInfo statement(PrivateKey account, String unit) {
        return statements.statement(address(account), EntryChoice.period(unit, null, null, null), null, 99);
    }

    /** The rows of holds and expiries, in a statement that adds up. */
    private List<String> rows(PrivateKey account, String unit) {
        AccountStatementInfo statement = statement(account, unit);
        assertThat(statement.opening()
                        + statement.rows().stream()
                                .mapToLong(StatementRowInfo::change)
                                .sum())
                .isEqualTo(statement.closing());
        return statement.rows().stream()
                .filter(row -> row.hold() != null || row.kind().equals("expiry"))
                .map(row -> row.kind() + " " + row.change() + (row.heldChange() == 0 ? "" : " " + row.heldChange()))
                .toList();
    }

    /** The kind of each of Alice's rows, and its last amounts: the change on hold, what is on hold, and gain or loss. */
    private List<String> table(EntryChoice choice, String unit) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new AccountStatementTable(statements, address(ALICE), choice, 1).write(out);
        return out.toString(StandardCharsets.UTF_8)
                .replace("\"", "")
                .lines()
                .skip(1)
                .map(line -> List.of(line.split(",", -1)))
                .map(cells -> cells.subList(13, 16).stream()
                        .filter(cell -> !cell.isEmpty())
                        .map(cell -> new BigDecimal(cell)
                                .movePointRight(unit.equals("RNS") ? 8 : 1)
                                .toPlainString())
                        .collect(Collectors.joining(" ", cells.get(1) + " ", "")))
                .toList();
    }

    /** Kind, gain or loss, and the change on hold of each line of the account's page. */
    private List<String> lines(PrivateKey account, String asset) {
        return entries(account, asset).stream()
                .map(line -> Optional.ofNullable(line.change())
                        .map(it -> it.kind() + " " + it.net() + " " + it.held())
                        .orElse("transaction"))
                .toList();
    }

    private List<AccountEntries.Line> entries(PrivateKey account, String asset) {
        EntryReader entries = new EntryReader(
                database.accountHistory(), database.assets(), database.queries(), reader, accounts, assets);
        List<AccountEntries.Line> lines = new ArrayList<>();
        String next = null;
        do {
            AccountEntries page = entries.entries(address(account), EntryChoice.period(asset, null, null, null), next);
            lines.addAll(page.lines());
            next = page.next();
        } while (next != null);
        return lines;
    }

    private List<Long> heights(
            PrivateKey account, @Nullable String asset, @Nullable String memo, @Nullable PrivateKey other) {
        EntryChoice choice = new EntryChoice(asset, memo, other == null ? null : address(other), null, null, null);
        return accounts.history(address(account), choice, null).entries().stream()
                .map(EntryInfo::height)
                .toList();
    }

    private void append(Transaction... transactions) {
        index(chain.withAt(chain.tip().header().timestampMillis() + 1, transactions));
    }

    /** A restored ledger goes on with empty blocks after a height. */
    private void goBackTo(long height) {
        TestChain other = chain.upTo(height);
        while (other.height() <= chain.height()) {
            other = other.withAt(other.tip().header().timestampMillis() + 2);
        }
        index(other);
    }

    private void index(TestChain next) {
        chain = next;
        TestWatch watch = new TestWatch(new FakeNode(1, chain, GENESIS));
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            ChainIndexer indexer = new ChainIndexer(watch.directory(), database.store(), executor, System::nanoTime);
            while (indexer.step()) {
                // Until it is there.
            }
            ChainQueries queries = database.queries();
            NodeQueries nodes = new NodeQueries(watch.directory(), queries);
            LedgerTime clock = new LedgerTime(watch.directory());
            reader = new ChainReader(queries, indexer, watch.tree(), nodes);
            assets = new AssetReader(database.assets(), queries, reader, nodes, clock);
            accounts = new AccountReader(database.accountHistory(), queries, reader, nodes, assets);
            statements = new AccountStatements(database.accountHistory(), database.assets(), queries, reader, assets);
            holds = new HoldReader(database.holds(), queries, reader, clock);
        }
    }
}
