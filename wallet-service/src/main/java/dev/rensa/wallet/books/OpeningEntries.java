package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the entries that stand for blocks which no node has, in the caller's transaction. */
final class OpeningEntries {

    private OpeningEntries() {}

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
        EntryWriter.write(sql, postings, opening.amounts());
    }

    /**
     * Brings what some accounts have on hold to what a state has. Holds that are missing there were taken.
     *
     * @return whether that has changed anything
     */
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
        EntryWriter.write(sql, postings);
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
}
