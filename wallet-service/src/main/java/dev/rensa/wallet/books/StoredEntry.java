package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.entry.Entry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An entry as the tables have it: a row of {@code book_entry}, the expiry of a {@code book}, or a row of {@code
 * gone_entry}. The three queries select the same columns.
 *
 * @param block null for an expiry
 * @param repeats how often the ledger has lost this entry before
 * @param event the number of its event; null until it is announced
 * @param reversal the number of the event that takes it back
 */
record StoredEntry(
        Posting posting,
        @Nullable BlockHash block,
        long atMillis,
        long repeats,
        @Nullable Long event,
        @Nullable Long reversal) {

    static final String COLUMNS =
            "event, reversal, book, place, block, at, repeats, account, asset, last_day, kind, amount,"
                    + " held, counterparty, transaction_id, memo, hold";

    /** Subqueries and not joins, so that both databases begin with the index that the condition on {@code e} names. */
    static final String OF_BLOCKS = """
        SELECT e.event, CAST(NULL AS BIGINT) AS reversal, e.book, e.place,
            (SELECT hash FROM book_block WHERE height = e.place / %1$d) AS block,
            (SELECT at FROM book_block WHERE height = e.place / %1$d) AS at,
            (SELECT COUNT(*) FROM gone_entry AS g WHERE g.book = e.book
                AND g.place BETWEEN CASE WHEN e.transaction_id IS NULL THEN e.place / %1$d * %1$d ELSE e.place END
                    AND CASE WHEN e.transaction_id IS NULL THEN (e.place / %1$d + 1) * %1$d ELSE e.place END
                AND g.kind = e.kind AND g.amount = e.amount
                AND g.block = (SELECT hash FROM book_block WHERE height = e.place / %1$d)) AS repeats,
            (SELECT account FROM book WHERE id = e.book) AS account,
            (SELECT asset FROM book WHERE id = e.book) AS asset,
            (SELECT last_day FROM book WHERE id = e.book) AS last_day,
            e.kind, e.amount, e.held, e.counterparty, e.transaction_id, e.memo, e.hold
        FROM book_entry AS e WHERE\s""".replace("%1$d", Long.toString(Posting.PLACES_PER_BLOCK));

    static final String OF_EXPIRIES =
            "SELECT b.event, CAST(NULL AS BIGINT) AS reversal, b.id AS book, " + Entry.EXPIRY_PLACES
                    + " + b.id AS place, CAST(NULL AS BYTEA) AS block, b.ends_at - 1 AS at,"
                    + " (SELECT COUNT(*) FROM gone_entry AS g WHERE g.book = b.id AND g.place = " + Entry.EXPIRY_PLACES
                    + " + b.id AND g.amount = -b.expired) AS repeats, b.account, b.asset, b.last_day, "
                    + EntryKind.EXPIRY.number() + " AS kind, -b.expired AS amount, CAST(NULL AS BIGINT) AS held,"
                    + " CAST(NULL AS BYTEA) AS counterparty, CAST(NULL AS BYTEA) AS transaction_id, '' AS memo,"
                    + " CAST(NULL AS BYTEA) AS hold FROM book AS b WHERE b.event IS NOT NULL AND ";

    static final String GONE = "SELECT " + COLUMNS + " FROM gone_entry WHERE ";

    private static final int ID_BYTES = 16;

    static StoredEntry read(ResultSet row) throws SQLException {
        BookKey book = new BookKey(
                PublicKey.of(row.getBytes("account")),
                BookRows.asset(row.getBytes("asset")),
                new Day(row.getInt("last_day")));
        byte[] block = row.getBytes("block");
        return new StoredEntry(
                BookRows.readPosting(row, book),
                block == null ? null : BlockHash.of(block),
                row.getLong("at"),
                row.getLong("repeats"),
                Sql.nullableLong(row, "event"),
                Sql.nullableLong(row, "reversal"));
    }

    EntryPosition position() {
        return new EntryPosition(atMillis, posting.place());
    }

    /** Listeners store these ids, so their derivation must never change. */
    String id() {
        BookKey book = posting.book();
        ByteWriter name = new ByteWriter(4 * Hash.LENGTH)
                .writeFixed(book.account())
                .writeSized16(BookRows.bytes(book.asset()))
                .writeLong(book.lastDay().number())
                .writeLong(posting.amount())
                .writeLong(repeats);
        if (block != null) {
            // The place of an opening balance depends on the other accounts that were opened with it.
            boolean isOpening = posting.transaction() == null && posting.kind() != EntryKind.REWARD;
            name.writeFixed(block).writeLong(isOpening ? posting.held() : posting.place());
        }
        return HexFormat.of().formatHex(Sha256.taggedHash("rensa/entry", name.toBytes()), 0, ID_BYTES);
    }
}
