package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores when each lot ends, and what it had then. No block records that. */
final class ExpiryRows {

    /** A book whose end is not stored yet. */
    record NewBook(int id, @Nullable AssetId asset, Day lastDay) {}

    /**
     * A lot that has ended.
     *
     * @param announced the amount of its earlier count
     */
    record Ended(int id, long amount, long announced) {}

    private ExpiryRows() {}

    static List<NewBook> newBooks(Sql sql, int limit) throws SQLException {
        return sql.query(
                "SELECT id, asset, last_day FROM book WHERE ends_at IS NULL ORDER BY id LIMIT ?",
                row -> new NewBook(row.getInt(1), BookRows.asset(row.getBytes(2)), new Day(row.getInt(3))),
                limit);
    }

    /**
     * Stores the ends of books, and the definitions of their assets, so that events need no node. A book of an asset that
     * the ledger has lost is deleted once it is empty.
     *
     * @return whether any book has changed
     */
    static boolean describe(Sql sql, List<NewBook> books, Map<AssetId, AssetDefinition> assets) throws SQLException {
        sql.batch(
                Sql.insert("book_asset", "id, definition") + " ON CONFLICT (id) DO NOTHING",
                assets.values(),
                asset -> Sql.values(asset.id().toBytes(), asset.toBytes()));
        List<NewBook> known = books.stream()
                .filter(book -> book.asset() == null || assets.containsKey(book.asset()))
                .toList();
        sql.batch(
                "UPDATE book SET ends_at = ? WHERE id = ? AND asset = ? AND last_day = ?",
                known,
                book -> Sql.values(
                        BookRows.endMillis(book.asset() == null ? null : assets.get(book.asset()), book.lastDay()),
                        book.id(),
                        BookRows.bytes(book.asset()),
                        book.lastDay().number()));
        int[] deleted = sql.batch(
                "DELETE FROM book WHERE id = ? AND ends_at IS NULL AND NOT EXISTS (SELECT 1 FROM book_entry WHERE book = ?)",
                books,
                book -> Sql.values(book.id(), book.id()));
        return !known.isEmpty() || Arrays.stream(deleted).sum() > 0;
    }

    /** Whether a lot that ends up to a time may still get an expiry. */
    static boolean hasUncounted(Sql sql, long timeMillis) throws SQLException {
        return sql.number("SELECT 1 FROM book WHERE ends_at IS NULL LIMIT 1") == 1
                || sql.number("SELECT 1 FROM book WHERE is_counted IS NULL AND ends_at <= ? LIMIT 1", timeMillis) == 1;
    }

    /** The first uncounted lots that have ended up to a time, with what they had before the first block after their end.
     * A lot waits while a search reads the past of its account. */
    static List<Ended> ended(Sql sql, long timeMillis, int limit) throws SQLException {
        return sql.query(
                "SELECT id, (SELECT balance FROM book_entry AS e WHERE e.book >= b.id AND (e.book, e.place) < (b.id + 0,"
                        + " (SELECT height FROM book_block WHERE at >= b.ends_at ORDER BY at, height LIMIT 1) * "
                        + Posting.PLACES_PER_BLOCK
                        + ") ORDER BY e.book DESC, e.place DESC LIMIT 1), expired"
                        + " FROM book AS b WHERE is_counted IS NULL AND ends_at <= ?"
                        + " AND NOT EXISTS (SELECT 1 FROM account WHERE public_key = lower(hex(b.account)) AND COALESCE(coverage, 1) > 0)"
                        + " ORDER BY ends_at, id LIMIT ?",
                row -> new Ended(row.getInt(1), row.getLong(2), row.getLong(3)),
                timeMillis,
                limit);
    }

    /** Stores the counts, and returns the lots that need an event. A count that has changed takes its event back. */
    static List<Integer> count(Sql sql, List<Ended> lots) throws SQLException {
        for (Ended lot : lots) {
            if (lot.announced() != 0 && lot.announced() != lot.amount()) {
                GoneEntries.removeExpiries(sql, "b.id = ?", lot.id());
            }
        }
        sql.batch(
                "UPDATE book SET expired = ?, is_counted = 1 WHERE id = ?",
                lots,
                lot -> Sql.values(lot.amount(), lot.id()));
        return lots.stream()
                .filter(lot -> lot.amount() != 0 && lot.amount() != lot.announced())
                .map(Ended::id)
                .toList();
    }

    /** Lets the lots of a search that ends be counted again, because it has found older entries for them. */
    static void recountSearched(Sql sql) throws SQLException {
        List<byte[]> accounts = sql.query(
                "SELECT public_key FROM account WHERE coverage > 0 AND coverage = " + BookCoverage.SEARCHING,
                row -> PublicKey.fromHex(row.getString(1)).toBytes());
        sql.batch(
                "UPDATE book SET is_counted = NULL WHERE account = ? AND is_counted + 0 = 1",
                accounts,
                key -> Sql.values((Object) key));
    }
}
