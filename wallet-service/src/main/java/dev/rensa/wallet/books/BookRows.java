package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shared SQL for the books. A book is the balance history of an account's coins, or of one asset with one expiry date.
 * The column {@code place} orders all book entries by their position on the chain.
 */
final class BookRows {

    static final String SELECT_BLOCK = "SELECT height, hash, at FROM book_block";

    private static final byte[] COIN_ASSET_ID = new byte[0];

    /**
     * Selects each book's balance before a place, and the place of the next entry. The subqueries use ranges instead of
     * {@code e.book = b.id} and sort by both columns, so that PostgreSQL uses the index on (book, place). Otherwise
     * PostgreSQL may scan the entries of all books by place.
     */
    private static final String BOOKS = """
        SELECT id, account, asset, last_day,
            (SELECT balance FROM book_entry AS e WHERE e.book >= b.id AND (e.book, e.place) < (b.id + 0, ?)
                ORDER BY e.book DESC, e.place DESC LIMIT 1) AS balance,
            (SELECT place FROM book_entry AS e WHERE e.book <= b.id AND (e.book, e.place) >= (b.id + 0, ?)
                ORDER BY e.book, e.place LIMIT 1) AS next_place
        FROM book AS b WHERE asset = ? AND last_day >= ? AND account IN\s""";

    private BookRows() {}

    /** See {@link BookReader#books}. */
    static List<BookReader.OpenBook> books(
            Sql sql, Collection<PublicKey> accounts, @Nullable AssetId asset, Day firstDay, long place)
            throws SQLException {
        List<BookReader.OpenBook> books = new ArrayList<>();
        for (List<byte[]> keys :
                Sql.chunks(accounts.stream().map(PublicKey::toBytes).toList())) {
            books.addAll(sql.query(
                    BOOKS + Sql.placeholders(keys.size()),
                    row -> new BookReader.OpenBook(
                            row.getInt("id"),
                            new BookKey(PublicKey.of(row.getBytes("account")), asset, new Day(row.getInt("last_day"))),
                            row.getLong("balance"),
                            Objects.requireNonNullElse(Sql.nullableLong(row, "next_place"), Long.MAX_VALUE)),
                    place,
                    place,
                    bytes(asset),
                    firstDay.number(),
                    keys));
        }
        return books;
    }

    static byte[] bytes(@Nullable AssetId asset) {
        return asset == null ? COIN_ASSET_ID : asset.toBytes();
    }

    static @Nullable AssetId asset(byte @Nullable [] bytes) {
        return bytes == null || bytes.length == 0 ? null : AssetId.of(bytes);
    }

    /** When a lot expires; {@link Long#MAX_VALUE} for coins and for lots that last. */
    static long endMillis(@Nullable AssetDefinition asset, Day lastDay) {
        return asset == null || lastDay.isNever() ? Long.MAX_VALUE : asset.endMillis(lastDay);
    }

    /** Reads the columns of {@code book_entry} that a posting has. */
    static Posting readPosting(ResultSet row, BookKey book) throws SQLException {
        byte[] other = row.getBytes("counterparty");
        byte[] transaction = row.getBytes("transaction_id");
        byte[] hold = row.getBytes("hold");
        return new Posting(
                row.getLong("place"),
                book,
                EntryKind.ofNumber(row.getInt("kind")),
                row.getLong("amount"),
                row.getLong("held"),
                other == null ? null : PublicKey.of(other),
                transaction == null ? null : TransactionId.of(transaction),
                row.getString("memo"),
                hold == null ? null : Hash.of(hold),
                false);
    }

    /** Reads height, hash and time from the first three columns. */
    static BookBlock readBlock(ResultSet row) throws SQLException {
        return new BookBlock(row.getLong(1), BlockHash.of(row.getBytes(2)), row.getLong(3));
    }

    static BookBlock blockUpTo(Sql sql, long height) throws SQLException {
        return sql.first(SELECT_BLOCK + " WHERE height <= ? ORDER BY height DESC LIMIT 1", BookRows::readBlock, height)
                .orElse(BookBlock.NONE);
    }

    /** The highest block at or below a height that the wallet's chain tracker has recorded. */
    static Optional<FollowedBlock> followedUpTo(Sql sql, BlockHash network, long height) throws SQLException {
        return sql.first(
                "SELECT height, hash FROM followed_block WHERE network = ? AND height <= ?"
                        + " ORDER BY height DESC LIMIT 1",
                row -> new FollowedBlock(row.getLong(1), BlockHash.fromHex(row.getString(2))),
                network.toHex(),
                height);
    }
}
