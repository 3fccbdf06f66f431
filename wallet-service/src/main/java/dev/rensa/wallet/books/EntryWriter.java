package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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

    /** Writes postings that leave their books at given balances, whatever the books had before. */
    static void write(Sql sql, List<Posting> postings, Map<BookKey, Long> balances) throws SQLException {
        EntryWriter writer = new EntryWriter(sql);
        writer.prepare(postings);
        sql.batch(INSERT, postings, posting -> writer.values(posting, balances.getOrDefault(posting.book(), 0L)));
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
