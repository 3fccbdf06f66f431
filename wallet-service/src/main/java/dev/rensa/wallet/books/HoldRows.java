package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the books have on hold, and completes books that release 0.8 has written.
 *
 * <p>Those books have the rows that change what an account can spend. They lack the columns {@code held} and {@code
 * hold}, and the payer's row of a take. {@code book_progress.holds_height} is the last block that has all of these.
 */
final class HoldRows {

    /** The rows of holds that lack their columns. It is the condition of an index. */
    private static final String LACKS_HELD = "kind >= 12 AND held IS NULL";

    private static final String HAS_NO_HOLDS = "NOT EXISTS (SELECT 1 FROM book_entry WHERE held IS NOT NULL)"
            + " AND NOT EXISTS (SELECT 1 FROM book_entry WHERE " + LACKS_HELD + ")";

    private static final String OF_BOOK = " FROM book_entry AS e WHERE e.held IS NOT NULL AND e.book = b.id";

    private HoldRows() {}

    /** See {@link BookReader#held}. */
    static long held(Sql sql, Collection<PublicKey> accounts, @Nullable AssetId asset, long place) throws SQLException {
        long held = 0;
        for (List<byte[]> keys : chunks(accounts)) {
            held += sql
                    .query(
                            "SELECT (SELECT SUM(e.held)" + OF_BOOK
                                    + " AND e.place + 0 < ?) FROM book AS b WHERE asset = ? AND account IN "
                                    + Sql.placeholders(keys.size()),
                            row -> row.getLong(1),
                            place,
                            BookRows.bytes(asset),
                            keys)
                    .stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
        return held;
    }

    /** See {@link BookReader#expiredWithHolds}. */
    static List<BookReader.OpenBook> expiredBooks(
            Sql sql, Collection<PublicKey> accounts, AssetId asset, Day day, long place) throws SQLException {
        List<BookReader.OpenBook> books = new ArrayList<>();
        for (List<byte[]> keys : chunks(accounts)) {
            books.addAll(sql.query(
                    "SELECT * FROM (SELECT id, account, last_day, (SELECT MIN(e.place + 0)" + OF_BOOK
                            + " AND e.place + 0 >= ?) AS next_place"
                            + " FROM book AS b WHERE asset = ? AND last_day < ? AND account IN "
                            + Sql.placeholders(keys.size())
                            + ") AS lots WHERE next_place IS NOT NULL",
                    row -> new BookReader.OpenBook(
                            row.getInt(1),
                            new BookKey(PublicKey.of(row.getBytes(2)), asset, new Day(row.getInt(3))),
                            0,
                            row.getLong(4)),
                    place,
                    asset.toBytes(),
                    day.number(),
                    keys));
        }
        return books;
    }

    /** The first block of the books that must be read again for its holds. */
    static OptionalLong firstIncompleteHeight(BookReader reader, BookBlock tip) {
        return reader.run(sql -> {
            long lacking = sql.first(
                            "SELECT place FROM book_entry WHERE " + LACKS_HELD + " ORDER BY place LIMIT 1",
                            row -> row.getLong(1))
                    .map(place -> place / Posting.PLACES_PER_BLOCK)
                    .orElse(Long.MAX_VALUE);
            long unread = sql.first(
                            "SELECT holds_height + 1 FROM book_progress WHERE holds_height < ? AND NOT (" + HAS_NO_HOLDS
                                    + ")",
                            row -> row.getLong(1),
                            tip.height())
                    .orElse(Long.MAX_VALUE);
            return LongStream.of(lacking, unread)
                    .filter(height -> height <= tip.height())
                    .min();
        });
    }

    /** Records that the next blocks are written whole. Call it before their entries are written. */
    static void advance(Sql sql, BookBlock from, BookBlock to) throws SQLException {
        sql.update(
                "UPDATE book_progress SET lacks_holds = CASE WHEN holds_height IS NULL THEN has_openings ELSE lacks_holds END,"
                        + " holds_height = ? WHERE holds_height >= ? OR (" + HAS_NO_HOLDS + ")",
                to.height(),
                from.height());
    }

    /** Adds what the postings of some blocks say about holds. An account's books have nothing before their opening. */
    static void complete(Sql sql, List<Posting> postings, long lastHeight) throws SQLException {
        List<Posting> ofHolds =
                postings.stream().filter(posting -> posting.hold() != null).toList();
        sql.batch(
                "UPDATE book_entry SET held = ?, hold = ? WHERE place = ? AND held IS NULL",
                ofHolds,
                posting -> Sql.values(posting.held(), posting.hold(), posting.place()));
        for (Posting take :
                ofHolds.stream().filter(posting -> posting.amount() == 0).toList()) {
            if (sql.number(
                            "SELECT opened_height FROM account WHERE public_key = ?",
                            take.book().account().toHex())
                    < take.height()) {
                EntryWriter.write(sql, List.of(take));
            }
        }
        markComplete(sql, lastHeight);
    }

    /** Does the same for blocks that no node has. Their takes are missing until {@link OpeningEntries#settleHolds}. */
    static void skip(Sql sql, long lastHeight) throws SQLException {
        markComplete(sql, lastHeight);
        sql.update("UPDATE book_progress SET lacks_holds = 1");
    }

    /** Whether some holds were placed or taken in blocks that the books have not read for that. */
    static boolean lacksHolds(Sql sql) throws SQLException {
        return sql.number("SELECT lacks_holds FROM book_progress") == 1;
    }

    /** The block in which one entry sums up the takes of blocks that no node had. */
    static Optional<BookReader.Start> summedUp(Sql sql) throws SQLException {
        return sql.first(
                "SELECT height, at FROM book_block WHERE height = (SELECT summed_height FROM book_progress)",
                row -> new BookReader.Start(row.getLong(1), row.getLong(2)));
    }

    /** The accounts that this can concern. */
    static Set<PublicKey> holders(Sql sql) throws SQLException {
        Set<PublicKey> holders = new HashSet<>(sql.query(
                "SELECT account FROM book WHERE id IN (SELECT book FROM book_entry WHERE held IS NOT NULL)",
                row -> PublicKey.of(row.getBytes(1))));
        holders.addAll(sql.query(
                "SELECT public_key FROM account WHERE opened_height IS NOT NULL",
                row -> PublicKey.fromHex(row.getString(1))));
        return holders;
    }

    private static void markComplete(Sql sql, long lastHeight) throws SQLException {
        sql.updateWithFreshPlan(
                "UPDATE book_entry SET held = CASE WHEN kind IN (?, ?) THEN -amount ELSE 0 END WHERE " + LACKS_HELD
                        + " AND place < ?",
                EntryKind.HOLD.number(),
                EntryKind.RELEASE.number(),
                Posting.firstPlace(lastHeight + 1));
        sql.update(
                "UPDATE book_progress SET lacks_holds = CASE WHEN holds_height IS NULL THEN has_openings ELSE lacks_holds END, holds_height = ?",
                lastHeight);
    }

    private static List<List<byte[]>> chunks(Collection<PublicKey> accounts) {
        return Sql.chunks(accounts.stream().map(PublicKey::toBytes).toList());
    }
}
