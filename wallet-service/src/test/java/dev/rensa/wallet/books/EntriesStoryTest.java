package dev.rensa.wallet.books;

import static dev.rensa.wallet.books.Traders.KEYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries and their events, beside a chain that keeps its own balances. */
class EntriesStoryTest {
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("http://node", chain);
    private final Traders traders = new Traders(chain);
    private TestDatabase database;
    private BooksBench service;
    private Path home;
    private WalletId guest;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void open() throws IOException {
        openEmpty();
        guest = service.watch(KEYS.getFirst());
        service.catchUp();
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void shouldLetAListenerAddUpEveryBalance() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("the operations are chosen with -Dseed=" + seed);
        Random random = new Random(seed);
        List<EntryNotice> heard = new ArrayList<>();
        List<WalletId> wallets = new ArrayList<>(List.of(guest));
        long start = chain.height();

        for (int round = 0; round < 8; round++) {
            byte[] backup = round % 4 == 1 ? service.bench.backup(PASSPHRASE) : null;
            for (int step = 0; step < 25; step++) {
                traders.playAny(random);
                if (random.nextInt(15) == 0) {
                    traders.issuer.moveClockPast(traders.issuer.day(0));
                }
                if (random.nextInt(5) == 0) {
                    service.catchUp();
                }
            }
            service.settle();
            heard.addAll(service.events());

            if (backup != null) {
                service.close();
                openEmpty();
                service.bench.restore(backup, PASSPHRASE);
            } else if (round % 4 == 2) {
                chain.restore(
                        random.nextLong(Math.max(start, chain.height() - 30), chain.height()), Duration.ofMinutes(1));
            } else if (wallets.size() < 3) {
                wallets.add(service.watch(KEYS.get(wallets.size())));
            } else {
                service.close();
                service = new BooksBench(database, home, chain, node);
            }
            service.settle();
            heard.addAll(service.events());

            assertThat(ofTraders(heard)).as("round " + round).isEqualTo(ledger(wallets.size()));
        }

        assertThat(service.events()).extracting(EntryNotice::name).doesNotHaveDuplicates();
        assertThat(service.list(BooksBench.filter(), 7))
                .extracting(Entry::id)
                .containsExactlyInAnyOrderElementsOf(standing(heard));
        for (WalletId wallet : wallets) {
            assertStatementsHaveTheEntries(wallet);
        }
        assertFiltersSelect(wallets, random);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldShowWhatThePayerOfAHoldHasPaid(boolean inCoins) {
        traders.issuer.issue(KEYS.getFirst(), 100, Day.NEVER);
        Leg thirty = inCoins ? Leg.ofCoins(30) : new Leg(traders.issuer.asset(), Day.NEVER, 30);
        HoldTerms partly = hold(thirty);
        HoldTerms wholly = hold(thirty);
        hold(thirty);
        traders.attempt(partly.payee(), new HoldOperation.Take(partly, 24), new HoldOperation.Take(wholly, 30));
        service.settle();

        assertThat(ofHolds())
                .containsExactly(
                        "hold -30 30", "hold -30 30", "hold -30 30", "release 6 -6", "take 0 -24", "take 0 -30");
        assertThat(service.list(BooksBench.filter(guest), 10)
                        .getFirst()
                        .posting()
                        .hold())
                .isEqualTo(wholly.id());
        assertThat(statement(guest, !inCoins, null).closingHeld()).isEqualTo(30);
    }

    @Test
    void shouldFindTheEndOfAHoldThatTheBooksHaveNotReadYet() {
        HoldTerms hold = hold(Leg.ofCoins(30));
        service.settle();
        Posting placed = service.list(BooksBench.filter(guest), 10).getFirst().posting();
        traders.attempt(hold.payee(), new HoldOperation.Take(hold, 24));
        service.track();

        EntryFilter.Transactions steps = new EntryFilter.Transactions(Set.of(placed.transaction()), true);
        EntryFilter filter = new EntryFilter(
                List.of(guest), null, AssetChoice.COINS, EntryKind.TAKE, null, null, steps, BookPeriod.ALWAYS);

        assertThat(service.list(filter, 10))
                .extracting(entry -> text(entry.posting()))
                .containsExactly("take 0 -24");
    }

    @Test
    void shouldLetPointsExpireThatReturnToAnExpiredLot() {
        Day today = traders.issuer.day(0);
        traders.issuer.issue(KEYS.getFirst(), 100, today);
        HoldTerms hold = hold(new Leg(traders.issuer.asset(), today, 40));
        traders.issuer.moveClockPast(today);
        traders.attempt(hold.payee(), new HoldOperation.Release(hold));
        service.settle();

        assertThat(statement(guest, true, null).rows())
                .extracting(row -> text(row.posting()))
                .containsExactly("issue 100 0", "hold -40 40", "expiry -60 0", "expiry 0 -40");
        assertStatementsHaveTheEntries(guest);
    }

    @Test
    void shouldAnnounceAnEntryAgainWhenItsLedgerReturns() {
        long before = chain.height();
        traders.pay(1, 0, 500, 0, "rent");
        service.settle();
        List<Block> ledger = chain.blocks();
        chain.restore(before, Duration.ofMinutes(1));
        service.settle();
        long height = chain.height();
        chain.recall(ledger);
        chain.mine(Math.toIntExact(height - chain.height() + 1));
        service.settle();

        assertThat(service.events())
                .filteredOn(event -> event.entry().posting().memo().equals("rent"))
                .extracting(EntryNotice::isReversal)
                .containsExactly(false, true, false);
        assertThat(ofTraders(service.events())).isEqualTo(ledger(1));
    }

    @Test
    void shouldListAnEntryAtOnceAndAnnounceItWhenItIsFinal() {
        traders.pay(1, 0, 500, 0, "rent");
        BookPeriod untilNow = new BookPeriod(0, chain.tip().header().timestampMillis() + 1, ZoneOffset.UTC);
        EntryFilter rent = new EntryFilter(List.of(), null, AssetChoice.EVERYTHING, null, "rent", null, null, untilNow);
        service.track();

        EntryPage early = service.lists.page(rent, null, 10, false);
        assertThat(early.entries()).extracting(Entry::isFinal).containsExactly(false);
        assertThat(early.isSettled()).isFalse();
        assertThat(service.events())
                .extracting(EntryNotice::name)
                .doesNotContain(early.entries().getFirst().id());

        chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis() + 1_000));
        service.settle();
        assertThat(service.lists.page(rent, null, 10, false).isSettled()).isTrue();
        assertThat(service.events())
                .extracting(EntryNotice::name)
                .contains(early.entries().getFirst().id());
    }

    @Test
    void shouldAnnounceThePastToAWalletThatImportsAWatchedAddress() {
        try (Mnemonic words = Mnemonic.generate(new SecureRandom(), 12);
                PrivateKey key = AccountPath.derive(words.toSeed(""), 0)) {
            service.watch(key.publicKey());
            traders.issuer.issue(key.publicKey(), 100, Day.NEVER);
            service.settle();
            EntryNotice watched = service.events().getLast();

            WalletId imported = TestWallets.importMnemonic(service.bench.wallets(), "own", words)
                    .id();
            service.settle();

            EntryNotice again = service.events().getLast();
            assertThat(again.sequence()).isGreaterThan(watched.sequence());
            assertThat(again.name()).isEqualTo(watched.name());
            assertThat(again.entry().wallet()).isEqualTo(imported);
        }
    }

    @Test
    void shouldAnnounceOnlyTheWholeExpiryOfALotThatASearchFinds() {
        Day today = traders.issuer.day(0);
        traders.issuer.issue(KEYS.get(1), 100, today);
        chain.mine(250);
        traders.issuer.issue(KEYS.get(1), 5, today);
        traders.issuer.moveClockPast(today);
        service.settle();

        WalletId late = service.watch(KEYS.get(1));
        service.list(BooksBench.filter(late), 10);
        service.settle();

        assertThat(service.events())
                .map(event -> event.entry().posting())
                .filteredOn(posting -> posting.kind() == EntryKind.EXPIRY)
                .extracting(Posting::amount)
                .containsExactly(-105L);
    }

    @Test
    void shouldShowOnlyTheReferenceToTheWebhookOfAPayee() {
        EntryNotice event = service.events().getFirst();
        WalletId payer = new WalletId("payer");
        RequestNote note = new RequestNote("order-1", Map.of("margin", "40"), "ab".repeat(16));
        EntryNotice paid = new EntryNotice(
                1,
                event.network(),
                event.entry(),
                new EntryNotice.Request(new TransferId("0".repeat(32)), payer, note),
                false);

        assertThat(paid.forWebhookOf(null)).isEqualTo(paid.forWebhookOf(payer)).isEqualTo(paid);
        assertThat(paid.forWebhookOf(guest).request())
                .isEqualTo(new EntryNotice.Request(null, payer, new RequestNote("order-1", Map.of(), null)));

        HoldTerms hold = hold(Leg.ofCoins(30));
        traders.attempt(hold.payee(), new HoldOperation.Take(hold, 24));
        service.settle();
        assertThat(service.events())
                .filteredOn(it -> it.entry().posting().held() < 0)
                .map(it -> new EntryNotice(2, it.network(), it.entry(), paid.request(), false))
                .as("the payer of a hold does not get the reference of the take")
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.forWebhookOf(guest).request()).isNull());
    }

    @Test
    void shouldSayThatThePastOfANewAccountIsMissing() {
        WalletId late = service.watch(KEYS.get(1));
        node.setDown(true);

        assertThatThrownBy(() -> service.list(BooksBench.filter(late), 10)).hasMessageContaining("still looking");
        assertThat(service.lists.page(BooksBench.filter(), null, 10, true).isComplete())
                .isFalse();
    }

    @Test
    void shouldSumUpWhatNoNodeHasUntilANodeHasAllBlocks() {
        HoldTerms open = traders.terms(1, 2, Leg.ofCoins(70), Leg.NONE);
        traders.attempt(open.payer(), new HoldOperation.Place(open));
        traders.issuer.issue(KEYS.get(1), 100, Day.NEVER);
        service.settle();
        prune();
        WalletId late = service.watch(KEYS.get(1));
        service.settle();

        assertThat(ofTraders(service.events())).isEqualTo(ledger(2));
        assertThat(service.lists.page(BooksBench.filter(late), null, 10, false).openedHeight())
                .isPositive();

        node.fetchOldBlocks();
        service.settle();

        assertThat(ofTraders(service.events())).isEqualTo(ledger(2));
        assertThat(service.list(BooksBench.filter(late), 10))
                .extracting(entry -> entry.posting().kind().code())
                .containsExactly("issue", "hold", "fee", "reward");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCompleteTheHoldsInBooksOfRelease08(boolean isPruned) {
        HoldTerms taken = hold(Leg.ofCoins(30));
        hold(Leg.ofCoins(50));
        traders.attempt(taken.payee(), new HoldOperation.Take(taken, 24));
        service.settle();
        if (isPruned) {
            prune();
            service.settle();
        }
        database.execute(
                "DELETE FROM book_entry WHERE amount = 0",
                "UPDATE book_entry SET held = NULL, hold = NULL, event = NULL",
                "UPDATE book SET ends_at = NULL",
                "UPDATE book_progress SET holds_height = NULL");
        service.settle();

        assertThat(ofHolds()).containsExactly("hold -30 30", "hold -50 50", "release 6 -6", "take 0 -24");
        assertThat(service.lists.page(BooksBench.filter(guest), null, 1, false).openedHeight() != null)
                .isEqualTo(isPruned);
        assertThat(ofTraders(service.events())).isEqualTo(ledger(1));
        assertThat(service.list(BooksBench.filter(guest), 10)
                        .getFirst()
                        .posting()
                        .hold())
                .isEqualTo(isPruned ? null : taken.id());
    }

    @Test
    void shouldRestoreEntriesWhoseBlocksNoNodeHas() throws IOException {
        traders.pay(1, 0, 500, 0, "rent");
        service.settle();
        prune();
        service.settle();
        List<EntryNotice> events = service.events();
        byte[] backup = service.bench.backup(PASSPHRASE);

        service.close();
        openEmpty();
        service.bench.restore(backup, PASSPHRASE);
        service.settle();

        assertThat(service.events()).isEqualTo(events);
    }

    private void assertStatementsHaveTheEntries(WalletId wallet) {
        for (boolean ofPoints : List.of(false, true)) {
            List<StatementRow> rows = new ArrayList<>();
            StatementPage page = statement(wallet, ofPoints, null);
            for (rows.addAll(page.rows()); page.next() != null; rows.addAll(page.rows())) {
                page = statement(wallet, ofPoints, page.next());
            }
            assertThat(rows)
                    .extracting(row -> row.atMillis() + text(row.posting()))
                    .isEqualTo(service.list(BooksBench.filter(wallet), 5).reversed().stream()
                            .filter(entry -> ofPoints == (entry.asset() != null))
                            .map(entry -> entry.atMillis() + text(entry.posting()))
                            .toList());
            long held = 0;
            for (StatementRow row : rows) {
                held += row.posting().held();
                assertThat(row.held()).isEqualTo(held);
            }
            assertThat(page.closingHeld()).isEqualTo(held);
        }
    }

    /** Each filter has the traits of one entry, and must find what a test of all entries finds. */
    private void assertFiltersSelect(List<WalletId> wallets, Random random) {
        List<Entry> all = service.list(BooksBench.filter(), 1_000);
        for (int i = 0; i < 40; i++) {
            Entry sample = all.get(random.nextInt(all.size()));
            Posting posting = sample.posting();
            long until = sample.atMillis() + 1 + random.nextInt(2) * 86_400_000L;
            EntryFilter filter = new EntryFilter(
                    List.of(List.<WalletId>of(), wallets, List.of(sample.wallet()))
                            .get(random.nextInt(3)),
                    null,
                    sample.asset() == null || random.nextBoolean()
                            ? AssetChoice.EVERYTHING
                            : AssetChoice.only(sample.asset().id()),
                    random.nextInt(3) == 0 ? posting.kind() : null,
                    random.nextInt(3) == 0 && !posting.memo().isEmpty()
                            ? posting.label().memo()
                            : null,
                    random.nextInt(3) == 0 ? posting.counterparty() : null,
                    random.nextInt(4) == 0 && posting.transaction() != null
                            ? EntryFilter.Transactions.only(posting.transaction())
                            : null,
                    random.nextBoolean()
                            ? BookPeriod.ALWAYS
                            : new BookPeriod(sample.atMillis(), until, ZoneOffset.UTC));

            assertThat(service.list(filter, random.nextInt(1, 20)))
                    .as(filter.toString())
                    .isEqualTo(all.stream().filter(filter::accepts).toList());
        }
    }

    /** The ids of the entries that were announced, and not taken back. */
    private static Set<String> standing(List<EntryNotice> heard) {
        Set<String> ids =
                heard.stream().map(event -> event.entry().id()).collect(Collectors.toCollection(HashSet::new));
        heard.stream()
                .filter(EntryNotice::isReversal)
                .forEach(event -> ids.remove(event.entry().id()));
        return ids;
    }

    private static Map<BooksBench.Balance, BooksBench.Sum> ofTraders(List<EntryNotice> events) {
        return BooksBench.addUp(events.stream()
                .filter(event -> KEYS.contains(event.entry().posting().book().account()))
                .toList());
    }

    private Map<BooksBench.Balance, BooksBench.Sum> ledger(int accounts) {
        return service.ledger(KEYS.subList(0, accounts), traders.issuer.asset());
    }

    private HoldTerms hold(Leg held) {
        HoldTerms terms = traders.terms(0, 1, held, Leg.NONE);
        traders.attempt(terms.payer(), new HoldOperation.Place(terms));
        return terms;
    }

    private List<String> ofHolds() {
        return service.list(BooksBench.filter(guest), 100).reversed().stream()
                .map(Entry::posting)
                .filter(posting -> posting.held() != 0)
                .map(EntriesStoryTest::text)
                .toList();
    }

    private StatementPage statement(WalletId wallet, boolean ofPoints, @Nullable StatementCursor after) {
        AssetDefinition asset = ofPoints ? new Assets(service.bench.nodes()).definition(traders.issuer.asset()) : null;
        return service.books.statement(new BookSubject(wallet, null, asset), BookPeriod.ALWAYS, after, 9);
    }

    private static String text(Posting posting) {
        return posting.kind().code() + " " + posting.amount() + " " + posting.held();
    }

    /** Lets the node lose all blocks so far, and gives it a checkpoint after them. */
    private void prune() {
        node.joinFromSnapshot();
        chain.mine(Math.toIntExact(2 * chain.genesis().checkpointInterval()) + 1);
    }

    private void openEmpty() throws IOException {
        home = Files.createTempDirectory(directory, "service");
        database = database(home);
        service = new BooksBench(database, home, chain, node);
    }
}
