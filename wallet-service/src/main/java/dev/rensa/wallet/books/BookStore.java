package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the books of one network. Thread-safe. A method that takes the progress writes atomically, and writes nothing
 * if the progress has changed since it was read. Each write first replaces the progress's token, which also locks that
 * row.
 */
@Singleton
public final class BookStore {

    /** Maximum number of keys of one {@link #covered}. */
    public static final int MAX_KEYS = 500;

    /** The latest blocks are kept without entries too. They tell what is final, and where a reorganisation began. */
    private static final int LATEST_BLOCKS = TransferStore.MAX_FOLLOWED_BLOCKS;

    private static final String INSERT_BLOCK =
            Sql.insert("book_block", "height, hash, at") + " ON CONFLICT (height) DO NOTHING";

    /** The first term lets both databases use the index of uncovered accounts. */
    private static final String WITH_COVERAGE = " WHERE coverage > 0 AND coverage = ";

    private final Database database;

    /** An account. It is derived if it is a further account of words that the wallet has. */
    public record NewAccount(PublicKey key, boolean isDerived) {}

    public BookStore(Database database) {
        this.database = database;
    }

    /** The last block that the tracker has recorded. */
    public Optional<FollowedBlock> followedTip(BlockHash network) {
        return database.snapshot(sql -> BookRows.followedUpTo(sql, network, Long.MAX_VALUE));
    }

    /** Empty if there are no books of this network. */
    public Optional<BookProgress> progress(BlockHash network) {
        return database.snapshot(sql -> {
            BookBlock tip = BookRows.blockUpTo(sql, Long.MAX_VALUE);
            return sql.first(
                    "SELECT search_height, search_hash, search_at, token, has_openings FROM book_progress"
                            + " WHERE network = ?",
                    row -> new BookProgress(
                            row.getLong("token"),
                            tip,
                            row.getObject(1) == null ? null : BookRows.readBlock(row),
                            row.getInt("has_openings") == 1),
                    network.toBytes());
        });
    }

    /** Replaces the books with empty ones, which cover all accounts. */
    public void startOver(BlockHash network) {
        database.write(sql -> {
            sql.update(
                    "INSERT INTO book_progress (id, network, token) VALUES (1, ?, ?) ON CONFLICT (id) DO UPDATE"
                            + " SET network = excluded.network, token = excluded.token, search_height = NULL,"
                            + " has_openings = NULL, holds_height = -1, lacks_holds = NULL, summed_height = NULL",
                    network.toBytes(),
                    ThreadLocalRandom.current().nextLong());
            // Readers begin with the blocks too, so none sees tables of which only some are empty.
            for (String table : List.of("book_block", "book_entry", "book", "gone_entry")) {
                sql.update(database.dialect().truncate(table));
            }
            cover(sql, BookCoverage.COMPLETE, " WHERE coverage IS NULL");
            cover(sql, BookCoverage.COMPLETE, " WHERE coverage > 0");
            sql.update("UPDATE account SET opened_height = NULL, opened_at = NULL WHERE opened_height IS NOT NULL");
        });
    }

    /** Removes all opening balances. Their accounts wait for a search that finds the entries before them. */
    public void reopen(BookProgress progress) {
        write(progress, sql -> {
            GoneEntries.removeEntries(
                    sql,
                    "e.place % " + Posting.PLACES_PER_BLOCK + " > " + Posting.PLACES_PER_BLOCK / 2
                            + " AND e.place >= ?",
                    Posting.firstPlace(1));
            cover(sql, BookCoverage.WAITING, WITH_COVERAGE + BookCoverage.SEARCHING);
            sql.batch(
                    "UPDATE account SET coverage = " + BookCoverage.WAITING
                            + ", opened_height = NULL, opened_at = NULL WHERE public_key = ?",
                    HoldRows.holders(sql),
                    key -> Sql.values(key.toHex()));
            sql.update(
                    "UPDATE book_progress SET search_height = NULL, has_openings = NULL, lacks_holds = NULL, summed_height = NULL");
        });
    }

    /** Adds what some blocks say about holds. See {@link HoldRows}. */
    void completeHolds(BookProgress progress, List<BookBlock> blocks, List<Posting> postings) {
        write(progress, sql -> {
            insertUsed(sql, blocks, postings);
            HoldRows.complete(sql, postings, blocks.getLast().height());
        });
    }

    /** Continues after blocks that cannot be read for their holds. */
    void skipHolds(BookProgress progress, long lastHeight) {
        write(progress, sql -> HoldRows.skip(sql, lastHeight));
    }

    /** The covered accounts whose holds must be compared with a state; empty if no comparison is due. */
    Optional<Set<PublicKey>> unsettledHolders() {
        return database.snapshot(
                sql -> HoldRows.lacksHolds(sql) ? Optional.of(HoldRows.holders(sql)) : Optional.empty());
    }

    /** Corrects what these accounts have on hold. */
    void settleHolds(BookProgress progress, OpeningBalances state) {
        write(progress, sql -> {
            insert(sql, List.of(state.block()));
            if (OpeningEntries.settleHolds(sql, state)) {
                sql.update(
                        "UPDATE book_progress SET summed_height = ?",
                        state.block().height());
            }
            sql.update("UPDATE book_progress SET lacks_holds = NULL, has_openings = 1");
        });
    }

    /** The highest stored block that is not above a height. */
    public BookBlock blockUpTo(long height) {
        return database.snapshot(sql -> BookRows.blockUpTo(sql, height));
    }

    /**
     * Those of the keys whose postings are to be written.
     *
     * @param inSearch whether for the search through older blocks, or for new blocks
     */
    public Set<PublicKey> covered(Collection<PublicKey> keys, boolean inSearch) {
        return Set.copyOf(database.query(
                "SELECT public_key FROM account WHERE coverage + 0 = ? AND public_key IN "
                        + Sql.placeholders(keys.size()),
                row -> PublicKey.fromHex(row.getString(1)),
                inSearch ? BookCoverage.SEARCHING : BookCoverage.COMPLETE,
                keys.stream().map(PublicKey::toHex).toList()));
    }

    /** Adds the next blocks. */
    public void append(BookProgress progress, List<BookBlock> blocks, List<Posting> postings) {
        write(progress, sql -> {
            insert(sql, blocks);
            HoldRows.advance(sql, progress.tip(), blocks.getLast());
            EntryWriter.write(sql, postings);
            sql.update(
                    "DELETE FROM book_block WHERE height > ? AND height <= ? AND (SELECT place FROM book_entry"
                            + " WHERE place >= height * ? AND place < (height + 1) * ? LIMIT 1) IS NULL",
                    Math.max(0, progress.tip().height() - LATEST_BLOCKS),
                    blocks.getLast().height() - LATEST_BLOCKS,
                    Posting.PLACES_PER_BLOCK,
                    Posting.PLACES_PER_BLOCK);
        });
    }

    /** Removes the blocks above a fork, with their entries. */
    public void rewind(BookProgress progress, BookBlock fork) {
        write(progress, sql -> {
            GoneEntries.removeEntries(sql, "e.place >= ?", Posting.firstPlace(fork.height() + 1));
            GoneEntries.removeExpiries(sql, "b.is_counted = 1 AND b.ends_at > ?", fork.atMillis());
            sql.update("DELETE FROM book_block WHERE height > ?", fork.height());
            sql.update(
                    "UPDATE book_progress SET holds_height = ? WHERE holds_height > ?", fork.height(), fork.height());
            sql.update("UPDATE book_progress SET lacks_holds = 1 WHERE summed_height > ?", fork.height());
            if (progress.hasOpenings()) {
                cover(sql, BookCoverage.WAITING, " WHERE opened_height > " + fork.height());
            }
            BookBlock searched = progress.searched();
            if (searched != null && searched.height() > fork.height()) {
                setSearched(sql, fork);
            }
        });
    }

    /** Continues after blocks that cannot be read. No account is covered from then on. */
    public void skipTo(BookProgress progress, BookBlock block) {
        write(progress, sql -> {
            insert(sql, List.of(block));
            HoldRows.advance(sql, progress.tip(), block);
            sql.update("UPDATE account SET coverage = NULL WHERE coverage = " + BookCoverage.COMPLETE);
        });
    }

    /** Accounts of which it is unknown whether they have a past, the oldest first. */
    public List<NewAccount> unchecked(int limit) {
        return database.query(
                "SELECT public_key, account_index, (SELECT 1 FROM wallet_secret WHERE wallet_id = account.wallet_id)"
                        + " FROM account WHERE coverage IS NULL ORDER BY created_at LIMIT ?",
                row -> new NewAccount(PublicKey.fromHex(row.getString(1)), row.getInt(2) > 0 && row.getInt(3) == 1),
                limit);
    }

    /** Covers the unused accounts at once, and lets the others wait for a search. An account with books is never unused. */
    public void check(BookProgress progress, List<PublicKey> unused, List<PublicKey> used) {
        // The lots of an account with books may have been reclaimed in a skipped block.
        String unlessBooked =
                "UPDATE account SET coverage = CASE WHEN EXISTS (SELECT 1 FROM book WHERE book.account = ?)" + " THEN "
                        + BookCoverage.WAITING + " ELSE " + BookCoverage.COMPLETE + " END WHERE public_key = ?";
        write(progress, sql -> {
            sql.batch(unlessBooked, unused, key -> Sql.values(key.toBytes(), key.toHex()));
            sql.batch(
                    "UPDATE account SET coverage = ? WHERE public_key = ?",
                    used,
                    key -> Sql.values(BookCoverage.WAITING, key.toHex()));
        });
    }

    /** Begins a search for the accounts that wait; false if none does. */
    public boolean beginSearch(BookProgress progress) {
        if (database.number("SELECT 1 FROM account" + WITH_COVERAGE + BookCoverage.WAITING + " LIMIT 1") == 0) {
            return false;
        }
        write(progress, sql -> {
            cover(sql, BookCoverage.SEARCHING, WITH_COVERAGE + BookCoverage.WAITING);
            setSearched(sql, BookBlock.NONE);
        });
        return true;
    }

    /** Some of the accounts of the present search. */
    public Set<PublicKey> searching(int limit) {
        return Set.copyOf(database.query(
                "SELECT public_key FROM account" + WITH_COVERAGE + BookCoverage.SEARCHING + " LIMIT ?",
                row -> PublicKey.fromHex(row.getString(1)),
                limit));
    }

    /** Continues the search after the block of these balances. Its other accounts wait for the next one. */
    public void open(BookProgress progress, OpeningBalances opening) {
        write(progress, sql -> {
            insert(sql, List.of(opening.block()));
            BookBlock block = BookRows.blockUpTo(sql, opening.block().height());
            cover(sql, BookCoverage.WAITING, WITH_COVERAGE + BookCoverage.SEARCHING);
            sql.batch(
                    "UPDATE account SET coverage = ?, opened_height = ?, opened_at = ? WHERE public_key = ?",
                    opening.accounts(),
                    key -> Sql.values(BookCoverage.SEARCHING, block.height(), block.atMillis(), key.toHex()));
            OpeningEntries.open(sql, opening);
            setSearched(sql, block);
            sql.update("UPDATE book_progress SET has_openings = 1");
        });
    }

    /** Adds what the search found in its next blocks. At the tip it ends, and its accounts are covered. */
    public void appendFound(BookProgress progress, List<BookBlock> blocks, List<Posting> postings) {
        write(progress, sql -> {
            insertUsed(sql, blocks, postings);
            EntryWriter.write(sql, postings);
            if (blocks.isEmpty() || blocks.getLast().height() == progress.tip().height()) {
                ExpiryRows.recountSearched(sql);
                cover(sql, BookCoverage.COMPLETE, WITH_COVERAGE + BookCoverage.SEARCHING);
                sql.update("UPDATE book_progress SET search_height = NULL");
            } else {
                setSearched(sql, blocks.getLast());
            }
        });
    }

    /** Reads from one consistent state. */
    public <T> T read(Function<BookReader, T> work) {
        return database.snapshot(sql -> work.apply(new BookReader(sql)));
    }

    private void write(BookProgress progress, Database.Statements statements) {
        database.write(sql -> {
            if (sql.update(
                            "UPDATE book_progress SET token = ? WHERE token = ?",
                            ThreadLocalRandom.current().nextLong(),
                            progress.token())
                    == 1) {
                statements.with(sql);
            }
        });
    }

    private static void cover(Sql sql, int coverage, String where) throws SQLException {
        sql.update("UPDATE account SET coverage = " + coverage + where);
    }

    private static void insert(Sql sql, List<BookBlock> blocks) throws SQLException {
        sql.batch(
                INSERT_BLOCK,
                blocks,
                block -> Sql.values(block.height(), block.hash().toBytes(), block.atMillis()));
    }

    private static void insertUsed(Sql sql, List<BookBlock> blocks, List<Posting> postings) throws SQLException {
        Set<Long> used = postings.stream().map(Posting::height).collect(Collectors.toSet());
        insert(
                sql,
                blocks.stream().filter(block -> used.contains(block.height())).toList());
    }

    private static void setSearched(Sql sql, BookBlock block) throws SQLException {
        sql.update(
                "UPDATE book_progress SET search_height = ?, search_hash = ?, search_at = ?",
                block.height(),
                block.hash().toBytes(),
                block.atMillis());
    }
}
