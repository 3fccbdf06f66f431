package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Appends postings to their books, in the caller's transaction. */
final class EntryWriter {

    /** A row of release 0.8 gets the columns of its hold. */
    private static final String INSERT = Sql.insert(
                    "book_entry", "place, book, kind, amount, balance, counterparty, transaction_id, memo, held, hold")
            + " ON CONFLICT (place) DO UPDATE SET held = excluded.held, hold = excluded.hold"
            + " WHERE book_entry.held IS NULL AND excluded.held IS NOT NULL";

    private final Sql sql;
    private final Map<BookKey, Integer> ids = new HashMap<>();
    private final Map<BookKey, Long> balances = new HashMap<>();

    private EntryWriter(Sql sql) {
        this.sql = sql;
    }

    /**
     * Writes postings in the order of their places. A search can find entries again that were written while the account
     * belonged to another wallet. They are the same, and stay.
     */
    static void write(Sql sql, List<Posting> postings) throws SQLException {
        if (postings.isEmpty()) {
            return;
        }
        EntryWriter writer = new EntryWriter(sql);
        writer.prepare(postings);
        sql.batch(
                INSERT,
                postings,
                posting -> writer.values(
                        posting, writer.balances.merge(posting.book(), posting.amount(), Math::addExact)));
    }

    /**
     * Brings all books of some accounts to their opening balances, also those that were emptied in missing blocks. The
     * entries follow those of their block, and make the sums of all entries right. No statement shows them.
     */
    static void open(Sql sql, OpeningBalances opening) throws SQLException {
        Map<BookKey, Sums> sums = sums(sql, opening);
        List<Posting> postings = new ArrayList<>();
        long place = freePlace(sql, opening.block(), sums.size());
        for (Map.Entry<BookKey, Sums> book : sums.entrySet()) {
            long target = opening.amounts().getOrDefault(book.getKey(), 0L);
            long amount = target - book.getValue().amount();
            long held = opening.held().getOrDefault(book.getKey(), 0L)
                    - book.getValue().held();
            if (amount != 0 || held != 0 || target != book.getValue().balance()) {
                postings.add(Posting.of(place++, book.getKey(), EntryKind.ALLOCATION, amount, held));
            }
        }
        EntryWriter writer = new EntryWriter(sql);
        writer.prepare(postings);
        sql.batch(
                INSERT,
                postings,
                posting -> writer.values(posting, opening.amounts().getOrDefault(posting.book(), 0L)));
    }

    /** Brings what some accounts have on hold to what a state has. Holds that are missing there were taken.
     *
     * @return whether that has changed anything */
    static boolean settleHolds(Sql sql, OpeningBalances state) throws SQLException {
        Map<BookKey, Sums> sums = sums(sql, state);
        List<Posting> postings = new ArrayList<>();
        long place = freePlace(sql, state.block(), sums.size());
        for (Map.Entry<BookKey, Sums> book : sums.entrySet()) {
            long held = state.held().getOrDefault(book.getKey(), 0L)
                    - book.getValue().held();
            if (held != 0) {
                postings.add(
                        Posting.of(place++, book.getKey(), held < 0 ? EntryKind.TAKE : EntryKind.ALLOCATION, 0, held));
            }
        }
        write(sql, postings);
        return !postings.isEmpty();
    }

    /** The sums of a book's entries, and the balance that its last entry stores. They differ after a gap. */
    private record Sums(long amount, long held, long balance) {}

    /** Those of all books of some accounts up to a block, also of books that only their state has. */
    private static Map<BookKey, Sums> sums(Sql sql, OpeningBalances state) throws SQLException {
        Map<BookKey, Sums> sums = new TreeMap<>();
        Stream.concat(state.amounts().keySet().stream(), state.held().keySet().stream())
                .forEach(book -> sums.put(book, new Sums(0, 0, 0)));
        String entries = " FROM book_entry AS e WHERE e.book >= b.id AND (e.book, e.place) < (b.id + 0, ?)";
        long end = Posting.firstPlace(state.block().height() + 1);
        for (List<byte[]> keys :
                Sql.chunks(state.accounts().stream().map(PublicKey::toBytes).toList())) {
            sql.query(
                            "SELECT account, asset, last_day, (SELECT SUM(amount)" + entries + "), (SELECT SUM(held)"
                                    + entries
                                    + "), (SELECT balance" + entries + " ORDER BY e.book DESC, e.place DESC LIMIT 1)"
                                    + " FROM book AS b WHERE account IN " + Sql.placeholders(keys.size()),
                            row -> Map.entry(
                                    new BookKey(
                                            PublicKey.of(row.getBytes(1)),
                                            BookRows.asset(row.getBytes(2)),
                                            new Day(row.getInt(3))),
                                    new Sums(row.getLong(4), row.getLong(5), row.getLong(6))),
                            end,
                            end,
                            end,
                            keys)
                    .forEach(book -> sums.put(book.getKey(), book.getValue()));
        }
        return sums;
    }

    /** The first of some places after all entries of a block. */
    private static long freePlace(Sql sql, BookBlock block, int count) throws SQLException {
        long end = Posting.firstPlace(block.height() + 1);
        long last = Math.max(
                end - Posting.PLACES_PER_BLOCK / 2,
                sql.number("SELECT MAX(place) FROM book_entry WHERE place < ?", end));
        if (last + count >= end) {
            throw new IllegalStateException("one block has no room for so many opening balances");
        }
        return last + 1;
    }

    private void prepare(List<Posting> postings) throws SQLException {
        List<BookKey> keys = postings.stream().map(Posting::book).distinct().toList();
        if (!keys.isEmpty()) {
            load(keys, postings.getFirst().place());
            create(keys.stream().filter(key -> !ids.containsKey(key)).toList());
        }
    }

    private void load(List<BookKey> keys, long place) throws SQLException {
        Map<Optional<AssetId>, List<BookKey>> byAsset =
                keys.stream().collect(Collectors.groupingBy(key -> Optional.ofNullable(key.asset())));
        for (List<BookKey> some : byAsset.values()) {
            Day firstDay =
                    some.stream().map(BookKey::lastDay).min(Day::compareTo).orElseThrow();
            List<PublicKey> accounts =
                    some.stream().map(BookKey::account).distinct().toList();
            for (BookReader.OpenBook book :
                    BookRows.books(sql, accounts, some.getFirst().asset(), firstDay, place)) {
                ids.put(book.key(), book.id());
                balances.put(book.key(), book.balance());
            }
        }
    }

    private void create(List<BookKey> keys) throws SQLException {
        int last = keys.isEmpty() ? 0 : (int) sql.number("SELECT MAX(id) FROM book");
        for (BookKey key : keys) {
            ids.put(key, ++last);
        }
        sql.batch(
                Sql.insert("book", "id, account, asset, last_day, ends_at"),
                keys,
                key -> Sql.values(
                        ids.get(key),
                        key.account().toBytes(),
                        BookRows.bytes(key.asset()),
                        key.lastDay().number(),
                        Sql.typed(key.asset() == null ? Long.MAX_VALUE : null, JDBCType.BIGINT)));
    }

    private List<@Nullable Object> values(Posting posting, long balance) {
        boolean isOfHold = posting.hold() != null || posting.held() != 0;
        return Sql.values(
                posting.place(),
                ids.get(posting.book()),
                posting.kind().number(),
                posting.amount(),
                balance,
                bytes(posting.counterparty()),
                bytes(posting.transaction()),
                posting.memo(),
                Sql.typed(isOfHold ? posting.held() : null, JDBCType.BIGINT),
                bytes(posting.hold()));
    }

    private static Object bytes(@Nullable Bytes32 value) {
        return Sql.typed(value == null ? null : value.toBytes(), JDBCType.BINARY);
    }
}
