package dev.rensa.wallet.books;

import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Appends postings to their books, in the caller's transaction. */
final class EntryWriter {

    private static final String INSERT =
            Sql.insert("book_entry", "place, book, kind, amount, balance, counterparty, transaction_id, memo");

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
        List<BookKey> keys = postings.stream().map(Posting::book).distinct().toList();
        writer.load(keys, postings.getFirst().place());
        writer.create(keys.stream().filter(key -> !writer.ids.containsKey(key)).toList());
        sql.batch(INSERT + " ON CONFLICT (place) DO NOTHING", postings, writer::values);
    }

    /**
     * Brings all books of some accounts to their opening balances, also those that were emptied in missing blocks. The
     * entries follow those of their block, and no statement shows them.
     */
    static void open(Sql sql, OpeningBalances opening) throws SQLException {
        long end = Posting.firstPlace(opening.block().height() + 1);
        Map<BookKey, Long> changes = new HashMap<>(opening.amounts());
        for (byte[] id : sql.query("SELECT DISTINCT asset FROM book", row -> row.getBytes(1))) {
            AssetId asset = id == null || id.length == 0 ? null : AssetId.of(id);
            BookRows.books(sql, opening.accounts(), asset, new Day(0), end)
                    .forEach(book -> changes.merge(book.key(), -book.balance(), Long::sum));
        }
        changes.values().removeIf(change -> change == 0);
        long place = Math.max(
                end - Posting.PLACES_PER_BLOCK / 2,
                sql.number("SELECT MAX(place) FROM book_entry WHERE place < ?", end));
        List<Posting> postings = new ArrayList<>();
        for (Map.Entry<BookKey, Long> change : changes.entrySet()) {
            postings.add(
                    Posting.of(++place, change.getKey(), EntryKind.ALLOCATION, change.getValue(), 0));
        }
        if (place >= end) {
            throw new IllegalStateException("one block has no room for so many opening balances");
        }
        write(sql, postings);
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
                Sql.insert("book", "id, account, asset, last_day"),
                keys,
                key -> Sql.values(
                        ids.get(key),
                        key.account().toBytes(),
                        BookRows.bytes(key.asset()),
                        key.lastDay().number()));
    }

    private List<@Nullable Object> values(Posting posting) {
        return Sql.values(
                posting.place(),
                ids.get(posting.book()),
                posting.kind().number(),
                posting.amount(),
                balances.merge(posting.book(), posting.amount(), Math::addExact),
                bytes(posting.counterparty()),
                bytes(posting.transaction()),
                posting.memo());
    }

    private static Object bytes(@Nullable Bytes32 value) {
        return Sql.typed(value == null ? null : value.toBytes(), JDBCType.BINARY);
    }
}
