package dev.rensa.wallet.store.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.books.BookBlock;
import dev.rensa.wallet.books.BookProgress;
import dev.rensa.wallet.books.BookReader;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.EntryEvents;
import dev.rensa.wallet.books.EntryFilter;
import dev.rensa.wallet.books.EntrySearch;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.JdbcLeaseStore;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.JdbcTransferStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;

/**
 * Each lookup must find the right rows without reading a whole table. The database counts its work, so no time is
 * measured. Customer n has wallet n. Every tenth one pays from there, the others through the shop's wallet 0.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SearchTest {

    static final int ROWS = 5_000;

    static final BlockHash NETWORK = BlockHash.fromHex("aa".repeat(32));
    private static final AssetId POINT = SearchRows.POINT.id();
    private static final List<String> ALL = List.of();
    private static final List<String> SHOP = List.of("w0");
    private static final int PAGE = 7;

    /** The work of passing all entries once, without reading their blocks and books. */
    private static final int SKIPPING = 10 * ROWS;

    Connection connection;
    WalletDatabase database;
    private long steps;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    /** Runs after the tables are filled. */
    void startCounting() throws SQLException {
        ProgressHandler.setHandler(connection.unwrap(Connection.class), 1, new ProgressHandler() {
            @Override
            protected int progress() {
                steps++;
                return 0;
            }
        });
    }

    /** About the number of rows that were read so far. SQLite takes at least four steps for one. */
    long work() {
        return steps / 4;
    }

    @BeforeAll
    void fill(@TempDir Path directory) throws SQLException {
        TestDatabase home = database(directory);
        home.open().write(SearchRows::write);
        new JdbcWalletStore(home.open()).indexNames();
        connection = home.source().getConnection();
        Connection kept = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    try {
                        if (method.getName().equals("close")) {
                            // As a pool does.
                            connection.setAutoCommit(true);
                            return null;
                        }
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        database = new WalletDatabase((DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (_, _, _) -> kept));
        startCounting();
    }

    @AfterAll
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void shouldFindWallets() {
        assertThat(wallets(ALL, "ref-17", null, null)).containsExactly("w17");
        assertThat(wallets(SHOP, "ref-17", null, null)).isEmpty();
        assertThat(wallets(ALL, null, "Customer 17", null)).containsExactly("w17");
        assertThat(wallets(ALL, null, "customer 17", null)).isEmpty();
        assertThat(wallets(ALL, null, null, "CUSTOMER 498")).hasSize(11).doesNotHaveDuplicates();
        assertThat(wallets(ALL, null, null, "ref-499"))
                .as("labels first, and each wallet once")
                .startsWith("w4999", "w499", "w4990")
                .hasSize(11);
        JdbcWalletStore store = new JdbcWalletStore(database);
        Wallet late = store.find(new WalletId("w4000")).orElseThrow();
        assertThat(cheaply(() -> store.list(new WalletQuery(ALL, null, null, null, late, 0, 1))))
                .extracting(Wallet::reference)
                .containsExactly("ref-4001");
        assertThat(cheaply(() -> store.list(new WalletQuery(ALL, null, null, "c", late, 0, PAGE))))
                .hasSize(PAGE);
    }

    @Test
    void shouldFindWalletsByTheirWordsAmongManyAlike() {
        assertThat(wallets(ALL, null, null, "４９８ ｃｕｓｔ")).hasSize(11).doesNotHaveDuplicates();
        assertThat(wallets(ALL, null, null, "REF-17 1700")).containsExactly("w1700");
        assertThat(wallets(ALL, null, null, "customer nobody")).isEmpty();
        assertThat(wallets(SHOP, null, null, "ｃｕｓｔｏｍｅｒ")).containsExactly("w0");

        JdbcWalletStore store = new JdbcWalletStore(database);
        List<Wallet> first = cheaply(() -> store.search(new WalletQuery(ALL, null, null, "ｃｕｓｔ", null, 0, 2 * PAGE)));
        assertThat(store.search(new WalletQuery(ALL, null, null, "ｃｕｓｔ ref", first.get(PAGE - 1), 0, PAGE)))
                .isEqualTo(first.subList(PAGE, 2 * PAGE));
    }

    @Test
    void shouldFindPaymentsByTheMemosThatTheyShow() {
        for (List<String> wallets : List.of(ALL, SHOP)) {
            for (String memo : List.of("sale103", "debt103", "sofa103", "earned103", SearchRows.earningMemo(103))) {
                transfers(filter(wallets, AssetChoice.EVERYTHING, memo, null, null), n -> n == 103);
                received(filter(wallets, AssetChoice.EVERYTHING, memo, null, null), n -> n == 103);
            }
            for (String partOfAMemo : List.of("bonus", "order", "line")) {
                transfers(filter(wallets, AssetChoice.EVERYTHING, partOfAMemo, null, null), _ -> false);
                received(filter(wallets, AssetChoice.EVERYTHING, partOfAMemo, null, null), _ -> false);
            }
            transfers(filter(wallets, AssetChoice.EVERYTHING, "sale103", "failed", null), _ -> false);
        }
    }

    @Test
    void shouldFindADelayedTransferByItsBlock() {
        JdbcPaymentLists lists = new JdbcPaymentLists(database);
        PaymentLists.Heights blocks = new PaymentLists.Heights(1, ROWS);
        TransferId delayed = new TransferId(SearchRows.transferId(SearchRows.DELAYED));

        for (String key : Arrays.asList(null, "key-" + SearchRows.DELAYED)) {
            assertThat(cheaply(() -> lists.transfers(between(ALL, ROWS + 1, ROWS + 2), key, true, null, blocks, PAGE)))
                    .extracting(Transfer::id)
                    .containsExactly(delayed);
        }
        assertThat(lists.isDelayed(delayed)).isTrue();
        assertThat(lists.isDelayed(new TransferId(SearchRows.transferId(3)))).isFalse();
    }

    @Test
    void shouldFilterTransfers() {
        for (List<String> wallets : List.of(ALL, SHOP)) {
            transfers(filter(wallets, AssetChoice.COINS, "order 17", null, null), n -> n == 17);
            transfers(filter(wallets, AssetChoice.COINS, "line 103", null, null), _ -> false);
            transfers(filter(wallets, AssetChoice.EVERYTHING, "line 103", null, null), n -> n == 103);
            transfers(filter(wallets, AssetChoice.COINS, null, "failed", null), n -> n % 500 == 1);
            transfers(filter(wallets, AssetChoice.COINS, null, "mined", null), n -> n % 500 == 2);
            transfers(filter(wallets, AssetChoice.COINS, null, "open", null), n -> n % 500 == 2);
            transfers(filter(wallets, AssetChoice.COINS, null, "unpaid", null), n -> n % 500 == 1);
            transfers(filter(wallets, AssetChoice.COINS, null, null, SearchRows.key(17)), n -> n == 17);
            transfers(filter(wallets, AssetChoice.EVERYTHING, null, null, SearchRows.key(103)), n -> n == 103);
            transfers(filter(wallets, AssetChoice.only(POINT), null, null, null), SearchRows::isAsset);
            transfers(between(wallets, 11, 20), n -> n >= 11 && n < 20);
            PaymentFilter any = filter(wallets, AssetChoice.COINS, null, null, null);
            assertThat(transferPage(any, "key-17", true, null)).containsExactly(SearchRows.transferId(17));
            assertThat(transferPage(any, "key-19", true, null))
                    .as("of a former chain")
                    .containsExactly(SearchRows.transferId(19));
            assertThat(transferPage(any, "k", true, SearchRows.transferId(5)))
                    .as("the lines of the payout")
                    .containsExactly(SearchRows.transferId(4), SearchRows.transferId(3));
            assertThat(transferPage(any, null, false, SearchRows.transferId(10)))
                    .as("without the lines of the payout")
                    .containsExactly(SearchRows.transferId(9), SearchRows.transferId(2), SearchRows.transferId(1));
        }
        transfers(filter(List.of("w20"), AssetChoice.COINS, "coffee", null, null), n -> n == 20);
        transfers(filter(List.of("w20", "w30"), AssetChoice.COINS, null, null, null), n -> n == 20 || n == 30);
        transfers(filter(List.of("w20"), AssetChoice.COINS, "order 17", null, null), _ -> false);
    }

    @Test
    void shouldFilterReceivedPayments() {
        for (List<String> wallets : List.of(ALL, SHOP)) {
            received(filter(wallets, AssetChoice.COINS, "order 17", null, null), n -> n == 17);
            received(filter(wallets, AssetChoice.COINS, "line 103", null, null), _ -> false);
            received(filter(wallets, AssetChoice.EVERYTHING, "line 103", null, null), n -> n == 103);
            received(filter(wallets, AssetChoice.COINS, null, "orphaned", null), n -> n % 500 == 1);
            received(filter(wallets, AssetChoice.COINS, null, "mined", null), n -> n % 500 == 2);
            received(filter(wallets, AssetChoice.COINS, null, null, SearchRows.key(17)), n -> n == 17);
            received(filter(wallets, AssetChoice.only(POINT), null, null, null), SearchRows::isAsset);
            received(between(wallets, 11, 20), n -> (n >= 11 && n < 20) || n == SearchRows.BACKDATED);
            received(between(wallets, 11, ROWS), n -> n < ROWS && (wallets.isEmpty() || n % 10 != 0));
            received(between(wallets, 15, 16), n -> n == 15 || n == SearchRows.BACKDATED);
            received(between(wallets, 41, 46), n -> (n >= 41 && n < 46) || n == SearchRows.POSTDATED);
        }
        received(filter(List.of("w20", "w30"), AssetChoice.COINS, "coffee", null, null), n -> n == 20 || n == 30);
    }

    @Test
    void shouldFindABalanceAndRowsAmongManyEntries() {
        BookStore store = new BookStore(database);
        List<PublicKey> keys = List.of(SearchRows.key(0), SearchRows.key(10));

        List<BookReader.OpenBook> books =
                cheaply(() -> store.read(reader -> reader.books(keys, null, Day.NEVER, Posting.firstPlace(2_505))));

        assertThat(books).extracting(BookReader.OpenBook::balance).containsExactlyInAnyOrder(2_504L, 10L);
        for (BookReader.OpenBook book : books) {
            List<BookReader.BookEntry> entries = cheaply(
                    () -> store.read(reader -> reader.entries(book, Posting.firstPlace(2_505), Long.MAX_VALUE, PAGE)));
            assertThat(entries).hasSize(book.id() == 0 ? PAGE : 0);
        }
        assertThat(cheaply(() -> store.unchecked(PAGE))).isEmpty();
        assertThat(cheaply(() -> store.covered(keys, false))).hasSize(2);
        assertThat(cheaply(() -> store.beginSearch(new BookProgress(0, BookBlock.NONE, null, false))))
                .isFalse();
    }

    @Test
    void shouldFindEntries() {
        BookPeriod early = new BookPeriod(9, 12, ZoneOffset.UTC);
        EntryFilter.Transactions tenth = EntryFilter.Transactions.only(
                TransactionId.fromHex(SearchRows.key(10).toHex()));

        assertThat(entries(ALL, null, null, BookPeriod.ALWAYS)).hasSize(PAGE).startsWith(5_000L);
        assertThat(entries(ALL, "dues", null, BookPeriod.ALWAYS)).hasSize(PAGE).startsWith(5_000L);
        assertThat(entries(ALL, null, null, early)).containsExactly(11L, 10L, 9L);
        assertThat(entries(SHOP, null, null, early)).containsExactly(11L, 9L);
        assertThat(entries(List.of("w10"), null, null, BookPeriod.ALWAYS)).containsExactly(10L);
        assertThat(entries(List.of("w10"), "dues", null, BookPeriod.ALWAYS)).isEmpty();
        assertThat(entries(ALL, "rent", null, BookPeriod.ALWAYS)).containsExactly(10L);
        assertThat(entries(SHOP, "rent", null, BookPeriod.ALWAYS)).isEmpty();
        assertThat(entries(ALL, null, tenth, BookPeriod.ALWAYS)).containsExactly(10L);
        assertThat(entries(withCounterparty(1))).hasSize(PAGE).startsWith(5_000L);
        assertThat(entries(withCounterparty(2))).containsExactly(10L);
        long stamp = cheaply(() -> database.snapshot(sql -> EntryEvents.stamp(sql, 10)));
        assertThat(stamp).isPositive();
    }

    @Test
    void shouldLetTheDatabaseSkipEntriesOfOtherKindsAndAssets() {
        for (List<WalletId> wallets : List.of(List.<WalletId>of(), List.of(new WalletId("w0")))) {
            EntryFilter fees = new EntryFilter(
                    wallets, null, AssetChoice.COINS, EntryKind.FEE, null, null, null, BookPeriod.ALWAYS);
            EntryFilter points =
                    new EntryFilter(wallets, null, AssetChoice.only(POINT), null, null, null, null, BookPeriod.ALWAYS);

            assertThat(within(SKIPPING, () -> firstPage(fees))).isEqualTo(SearchRows.FEES);
            assertThat(within(SKIPPING, () -> firstPage(points))).isEmpty();
        }
    }

    private static EntryFilter withCounterparty(int number) {
        return new EntryFilter(
                List.of(), null, AssetChoice.EVERYTHING, null, null, SearchRows.key(number), null, BookPeriod.ALWAYS);
    }

    private List<Long> entries(
            List<String> wallets, String memo, EntryFilter.Transactions transactions, BookPeriod period) {
        return entries(new EntryFilter(
                wallets.stream().map(WalletId::new).toList(),
                null,
                AssetChoice.EVERYTHING,
                null,
                memo,
                null,
                transactions,
                period));
    }

    private List<Long> entries(EntryFilter filter) {
        return cheaply(() -> firstPage(filter));
    }

    /** The times of its entries. */
    private List<Long> firstPage(EntryFilter filter) {
        return database
                .snapshot(sql -> new EntrySearch(sql, database.dialect(), filter).page(null, PAGE, ROWS))
                .entries()
                .stream()
                .map(Entry::atMillis)
                .toList();
    }

    @Test
    void shouldFindThePaymentsOfABlockThatReturns() {
        FollowedBlock block = new FollowedBlock(21, BlockHash.fromHex("bb".repeat(32)));
        database.update(
                "UPDATE sent SET chain = -1, block = ?, former_key = idempotency_key, idempotency_key = NULL WHERE nonce = 21",
                block.hash());
        ReplicaId replica = ReplicaId.fresh();
        new JdbcLeaseStore(database).join(replica, Duration.ofMinutes(10));

        long rejoined = cheaply(() -> {
            new JdbcTransferStore(database)
                    .recordBlocks(
                            replica,
                            NETWORK,
                            ROWS,
                            List.of(block),
                            BigInteger.ONE,
                            new Income(List.of(), 1, 0),
                            BlockEffects.NONE,
                            List.of());
            return database.number("SELECT nonce FROM sent WHERE idempotency_key = 'key-21'");
        });

        assertThat(rejoined).isEqualTo(21);
    }

    private <T> T cheaply(Supplier<T> lookup) {
        return within(ROWS / 2, lookup);
    }

    private <T> T within(long rows, Supplier<T> lookup) {
        long before = work();
        T result = lookup.get();
        assertThat(work() - before).as("rows read for %s", result).isLessThan(rows);
        return result;
    }

    private List<String> wallets(List<String> among, String reference, String label, String prefix) {
        List<Wallet> all = new ArrayList<>();
        for (int size = -1; all.size() > size; ) {
            size = all.size();
            WalletQuery query =
                    new WalletQuery(among, reference, label, prefix, all.isEmpty() ? null : all.getLast(), 0, 1);
            JdbcWalletStore store = new JdbcWalletStore(database);
            all.addAll(cheaply(() -> prefix == null ? store.list(query) : store.search(query)));
        }
        return all.stream().map(wallet -> wallet.id().value()).toList();
    }

    private void transfers(PaymentFilter filter, IntPredicate expected) {
        List<String> all = new ArrayList<>(transferPage(filter, null, true, null));
        if (all.size() == PAGE) {
            all.addAll(transferPage(filter, null, true, all.getLast()));
        }
        assertThat(all)
                .as("%s", filter)
                .isEqualTo(newest(expected).map(SearchRows::transferId).toList());
    }

    private List<String> transferPage(PaymentFilter filter, String key, boolean withPayouts, String below) {
        TransferId before = below == null ? null : new TransferId(below);
        return cheaply(() -> new JdbcPaymentLists(database)
                .transfers(filter, key, withPayouts, before, PAGE).stream()
                        .map(transfer -> transfer.id().value())
                        .toList());
    }

    private void received(PaymentFilter filter, IntPredicate expected) {
        List<String> all = new ArrayList<>(receivedPage(filter, null));
        if (all.size() == PAGE) {
            all.addAll(receivedPage(
                    filter,
                    new JdbcPaymentLists(database)
                            .findReceived(NETWORK, Hash.fromHex(all.getLast()))
                            .orElseThrow()));
        }
        assertThat(all)
                .as("%s", filter)
                .isEqualTo(newest(expected).map(n -> SearchRows.key(n).toHex()).toList());
    }

    private List<String> receivedPage(PaymentFilter filter, ReceivedPayment before) {
        return cheaply(() -> new JdbcPaymentLists(database)
                .received(filter, null, before, PAGE).stream()
                        .map(payment -> payment.id().toHex())
                        .toList());
    }

    private static Stream<Integer> newest(IntPredicate expected) {
        return IntStream.iterate(ROWS, n -> n > 0, n -> n - 1)
                .filter(expected)
                .limit(2 * PAGE)
                .boxed();
    }

    private static PaymentFilter filter(
            List<String> wallets, AssetChoice assets, String memo, String state, PublicKey other) {
        return new PaymentFilter(NETWORK, wallets, assets, memo, state, other, BookPeriod.ALWAYS);
    }

    private static PaymentFilter between(List<String> wallets, long from, long until) {
        return new PaymentFilter(
                NETWORK, wallets, AssetChoice.COINS, null, null, null, new BookPeriod(from, until, ZoneOffset.UTC));
    }
}
