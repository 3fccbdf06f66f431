package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One consistent state of the books. Use it only inside {@link BookStore#read}. */
public final class BookReader {

    /** Has the form of the subqueries in {@link BookRows}, for the same reason. */
    private static final String RANGE = " FROM book_entry WHERE (book, place) >= (?, ?) AND (book, place) < (?, ?)"
            + " ORDER BY book, place LIMIT ?";

    private final Sql sql;

    /** The block of opening balances. Only later figures are known. */
    public record Start(long height, long atMillis) {}

    /**
     * A book at a place.
     *
     * @param nextPlace of its next entry; {@link Long#MAX_VALUE} if it has no more
     */
    public record OpenBook(int id, BookKey key, long balance, long nextPlace) {}

    /** A stored posting, with the time at which its block counts. */
    public record BookEntry(Posting posting, long atMillis) {}

    BookReader(Sql sql) {
        this.sql = sql;
    }

    /** The last block of the books; empty unless the tracker has recorded the same block. */
    public Optional<BookBlock> tip(BlockHash network) {
        return run(_ -> {
            BookBlock tip = BookRows.blockUpTo(sql, Long.MAX_VALUE);
            boolean isFollowed = sql.number("SELECT id FROM book_progress WHERE network = ?", network.toBytes()) > 0
                    && BookRows.followedUpTo(sql, network, tip.height())
                            .filter(followed -> followed.hash().equals(tip.hash()))
                            .isPresent();
            return isFollowed ? Optional.of(tip) : Optional.empty();
        });
    }

    /** The height of the last block that the tracker has recorded. */
    public long followedHeight(BlockHash network) {
        return run(_ -> BookRows.followedUpTo(sql, network, Long.MAX_VALUE))
                .map(FollowedBlock::height)
                .orElse(-1L);
    }

    /** The block at a height. Old blocks without entries are not stored. */
    public Optional<BookBlock> block(long height) {
        return run(_ -> sql.first(BookRows.SELECT_BLOCK + " WHERE height = ?", BookRows::readBlock, height));
    }

    /** The first stored block that counts at or after a time. */
    public Optional<BookBlock> firstBlockFrom(long timeMillis) {
        return run(_ -> sql.first(
                BookRows.SELECT_BLOCK + " WHERE at >= ? ORDER BY at, height LIMIT 1", BookRows::readBlock, timeMillis));
    }

    /**
     * The accounts of a wallet by their keys, with their indexes.
     *
     * @param index selects one account
     * @return empty if the books do not cover all of them, or more accounts of imported words may be found
     */
    public Optional<Map<PublicKey, Integer>> accounts(WalletId wallet, @Nullable Integer index) {
        record Row(PublicKey key, int index, boolean isCovered) {}
        List<Row> rows = run(_ -> sql.query(
                "SELECT public_key, account_index, coverage, unsearched FROM account JOIN wallet ON id = wallet_id"
                        + " WHERE wallet_id = ? AND account_index BETWEEN ? AND ?",
                row -> new Row(
                        PublicKey.fromHex(row.getString("public_key")),
                        row.getInt("account_index"),
                        Objects.equals(Sql.nullableLong(row, "coverage"), (long) BookCoverage.COMPLETE)
                                && (index != null || row.getInt("unsearched") == 0)),
                wallet.value(),
                index == null ? 0 : index,
                index == null ? Wallet.MAX_ACCOUNTS : index));
        return !rows.isEmpty() && rows.stream().allMatch(Row::isCovered)
                ? Optional.of(rows.stream().collect(Collectors.toMap(Row::key, Row::index)))
                : Optional.empty();
    }

    /** Where the books of all those accounts have begun; empty if they begin with the genesis. */
    public Optional<Start> start(WalletId wallet, @Nullable Integer index) {
        return run(_ -> sql.first(
                "SELECT opened_height, opened_at FROM account WHERE wallet_id = ? AND account_index BETWEEN ? AND ?"
                        + " AND opened_height IS NOT NULL ORDER BY opened_height DESC LIMIT 1",
                row -> new Start(row.getLong(1), row.getLong(2)),
                wallet.value(),
                index == null ? 0 : index,
                index == null ? Wallet.MAX_ACCOUNTS : index));
    }

    /**
     * The books of some accounts just before a place.
     *
     * @param asset null for coins
     * @param firstDay leaves out lots whose last day is earlier
     */
    public List<OpenBook> books(Collection<PublicKey> accounts, @Nullable AssetId asset, Day firstDay, long place) {
        return run(_ -> BookRows.books(sql, accounts, asset, firstDay, place));
    }

    /** The books of lots that expired before a day, and whose holds end at or after a place. They have no balance. */
    List<OpenBook> expiredWithHolds(Collection<PublicKey> accounts, AssetId asset, Day day, long place) {
        return run(_ -> HoldRows.expiredBooks(sql, accounts, asset, day, place));
    }

    /** What some accounts have on hold before a place. The asset is null for coins. */
    long held(Collection<PublicKey> accounts, @Nullable AssetId asset, long place) {
        return run(_ -> HoldRows.held(sql, accounts, asset, place));
    }

    /** Whether the books cover all accounts of some wallets, or of all wallets if none is given. */
    boolean covers(List<WalletId> wallets) {
        return wallets.isEmpty()
                ? run(_ -> sql.number("SELECT 1 FROM account WHERE coverage IS NULL LIMIT 1")
                                + sql.number("SELECT 1 FROM account WHERE coverage > 0 LIMIT 1")
                                + sql.number("SELECT 1 FROM wallet WHERE unsearched = 1 LIMIT 1"))
                        == 0
                : wallets.stream().allMatch(wallet -> accounts(wallet, null).isPresent());
    }

    /** The latest {@link #start} of some wallets, or of all wallets if none is given. */
    Optional<Start> start(List<WalletId> wallets) {
        return wallets.isEmpty()
                ? run(_ -> sql.first(
                        "SELECT opened_height, opened_at FROM account WHERE opened_height IS NOT NULL"
                                + " ORDER BY opened_height DESC LIMIT 1",
                        row -> new Start(row.getLong(1), row.getLong(2))))
                : wallets.stream()
                        .flatMap(wallet -> start(wallet, null).stream())
                        .max(Comparator.comparingLong(Start::height));
    }

    /** Entries of a book in their order, from one place up to but not including another. */
    public List<BookEntry> entries(OpenBook book, long fromPlace, long untilPlace, int limit) {
        return run(_ -> sql.query(
                "SELECT place, kind, amount, held, counterparty, transaction_id, memo, hold, (SELECT at FROM book_block"
                        + " WHERE height = place / " + Posting.PLACES_PER_BLOCK + ") AS at" + RANGE,
                row -> new BookEntry(BookRows.readPosting(row, book.key()), row.getLong("at")),
                List.of(book.id(), fromPlace, book.id(), untilPlace, limit)));
    }

    /** The number of such entries, counted up to a limit. */
    public long count(OpenBook book, long fromPlace, long untilPlace, long limit) {
        return run(_ -> sql.number(
                "SELECT COUNT(*) FROM (SELECT 1" + RANGE + ") AS entries",
                List.of(book.id(), fromPlace, book.id(), untilPlace, limit)));
    }

    <T> T run(Database.Call<T> call) {
        try {
            return call.with(sql);
        } catch (SQLException e) {
            throw new DatabaseException("the wallet's database does not answer: " + e.getMessage(), e);
        }
    }
}
