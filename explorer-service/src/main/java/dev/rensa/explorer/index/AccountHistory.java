package dev.rensa.explorer.index;

import dev.rensa.explorer.index.AccountEntry.Reward;
import dev.rensa.explorer.index.AccountEntry.Transfer;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.service.books.BlockPostings;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges an account's transactions and rewards by their place on the chain. Thread-safe. All methods throw
 * {@link DatabaseException} when the database fails.
 */
@Singleton
public final class AccountHistory {

    /** A position before all entries. */
    public static final long START = -1;

    /** A position after all current and future entries. */
    public static final long END = Long.MAX_VALUE;

    private static final String REWARDS = "SELECT " + Rows.BLOCK_COLUMNS
            + ", subsidy + fees AS reward FROM block WHERE miner = ? AND height >= ? AND height < ? ORDER BY height ";

    /** Entries to read at once. Each can have a hundred operations, so these take a few megabytes at most. */
    public static final int PAGE = 100;

    /** An account's newest entries end once they have this many operations. */
    private static final int MAX_OPERATIONS = 20_000;

    private final Database database;

    public AccountHistory(Database database) {
        this.database = database;
    }

    private record Placed(long place, AccountEntry entry) {}

    /**
     * A page, newest first.
     *
     * @param before place of the last entry of the previous page; {@link #END} for the first page
     */
    public Page page(PublicKey key, EntryFilter filter, long before, int limit) {
        return pageOf(database.snapshot(sql -> entries(sql, key, filter, before, limit)));
    }

    /** The height of the block that has a place. */
    public static long heightOf(long place) {
        return Place.height(place);
    }

    private static Page pageOf(List<Placed> placed) {
        return new Page(
                placed.stream().map(Placed::entry).toList(),
                placed.isEmpty() ? END : placed.getLast().place());
    }

    /** A consistent snapshot of the account and its newest entries; empty if it has no activity. */
    public Optional<Account> account(PublicKey key, int limit) {
        return database.snapshot(sql -> {
            // This comes first, in the same order as in a rebuild.
            List<Long> height = sql.query("SELECT height FROM index_cursor", row -> row.getLong("height"));
            List<IndexedAccount> found = sql.query("SELECT * FROM account WHERE key = ?", Rows::account, key.toBytes());
            if (height.isEmpty() || found.isEmpty()) {
                return Optional.empty();
            }
            List<AccountEntry> entries = new ArrayList<>();
            long before = END;
            int operations = 0;
            boolean hasMore = true;
            while (hasMore && entries.size() <= limit && operations < MAX_OPERATIONS) {
                Page page = pageOf(entries(sql, key, EntryFilter.COINS, before, PAGE));
                entries.addAll(page.entries());
                operations += page.entries().stream()
                        .mapToInt(AccountHistory::operations)
                        .sum();
                before = page.last();
                hasMore = page.entries().size() == PAGE;
            }
            return Optional.of(new Account(
                    found.getFirst(),
                    height.getFirst(),
                    entries.stream().limit(limit).toList(),
                    !hasMore && entries.size() <= limit && sql.number(ChainQueries.OLDEST) == 0));
        });
    }

    private static int operations(AccountEntry entry) {
        return entry instanceof Transfer it && it.mined().transaction() instanceof AssetTransaction transaction
                ? transaction.operations().size()
                : 0;
    }

    /**
     * A page of the entries that may have changed a balance, oldest first.
     *
     * @param after place of the last entry of the previous page; {@link #START} for the first page
     */
    public Page oldestChanges(PublicKey key, EntryFilter filter, long after, int limit) {
        EntryFilter later = filter.between(Math.max(filter.fromHeight(), Place.height(after + 1)), filter.toHeight());
        return pageOf(database.snapshot(sql -> merged(
                        new EntryQuery(database.dialect(), key, later).oldestChanges(sql, after, limit),
                        rewards(sql, key, later, END, "ASC", limit))
                .stream()
                .limit(limit)
                .toList()));
    }

    /** The same newest first, before a place as in {@link #page}. */
    public Page newestChanges(PublicKey key, EntryFilter filter, long before, int limit) {
        return pageOf(database.snapshot(sql -> merged(
                        new EntryQuery(database.dialect(), key, filter).newestChanges(sql, before, limit),
                        rewards(sql, key, filter, before, "DESC", limit))
                .reversed()
                .stream()
                .limit(limit)
                .toList()));
    }

    /**
     * What an account has on hold after a block, also from lots that have expired. It is calculated backwards from the
     * open holds, so it reads the account's later holds.
     *
     * @param asset null for coins
     */
    public long held(PublicKey key, @Nullable AssetDefinition asset, long height) {
        AssetId id = asset == null ? null : asset.id();
        return database.snapshot(sql -> {
            // This comes first, in the same order as in a rebuild.
            long tip = sql.number("SELECT height FROM index_cursor");
            EntryFilter later =
                    (asset == null ? EntryFilter.COINS : EntryFilter.ofAsset(asset.symbol())).between(height + 1, tip);
            long held = sql.number(
                    "SELECT SUM(amount) FROM open_hold WHERE payer = ? AND asset = ?",
                    key.toBytes(),
                    (id == null ? AssetId.ZERO : id).toBytes());
            long before = END;
            List<IndexedTransaction> page;
            do {
                page = new EntryQuery(database.dialect(), key, later).newestHolds(sql, before, PAGE);
                for (IndexedTransaction mined : page) {
                    held -= BlockPostings.of(mined.transaction(), mined.height()).stream()
                            .filter(it -> it.book().account().equals(key)
                                    && Objects.equals(it.book().asset(), id))
                            .mapToLong(Posting::held)
                            .sum();
                    before = Place.of(mined.height(), mined.position());
                }
            } while (page.size() == PAGE);
            return held;
        });
    }

    /** An account's coins in mon after a block, 0 or higher. */
    public long balance(PublicKey key, long height) {
        return database.snapshot(sql -> {
            // This comes first, in the same order as in a rebuild.
            long tip = sql.number("SELECT height FROM index_cursor");
            BalanceMarks.Mark mark = BalanceMarks.above(sql, key, height);
            EntryFilter later = EntryFilter.COINS.between(height + 1, Math.min(tip, mark.height() - 1));
            long balance = mark.balance();
            List<Placed> page = entries(sql, key, later, END, PAGE);
            while (!page.isEmpty()) {
                balance -= page.stream()
                        .mapToLong(placed -> placed.entry().changeOf(key))
                        .sum();
                page = page.size() < PAGE
                        ? List.of()
                        : entries(sql, key, later, page.getLast().place(), PAGE);
            }
            return balance;
        });
    }

    private List<Placed> entries(Sql sql, PublicKey key, EntryFilter filter, long before, int limit)
            throws SQLException {
        return merged(
                        new EntryQuery(database.dialect(), key, filter).newest(sql, before, limit),
                        rewards(sql, key, filter, before, "DESC", limit))
                .reversed()
                .stream()
                .limit(limit)
                .toList();
    }

    private static List<Placed> merged(List<IndexedTransaction> transactions, List<Placed> rewards) {
        return Stream.concat(
                        transactions.stream()
                                .map(mined ->
                                        new Placed(Place.of(mined.height(), mined.position()), new Transfer(mined))),
                        rewards.stream())
                .sorted(Comparator.comparingLong(Placed::place))
                .toList();
    }

    private static List<Placed> rewards(
            Sql sql, PublicKey key, EntryFilter filter, long before, String order, int limit) throws SQLException {
        if (!filter.coins() || filter.memo() != null || filter.counterparty() != null) {
            return List.of();
        }
        return sql.query(
                REWARDS + order + " LIMIT ?",
                row -> {
                    IndexedBlock block = Rows.block(row);
                    return new Placed(Place.ofReward(block.height()), new Reward(block, row.getLong("reward")));
                },
                key.toBytes(),
                Math.max(1, filter.fromHeight()),
                Math.min(Place.height(before), filter.toHeight() + 1),
                limit);
    }

    /**
     * Entries in the order of their query.
     *
     * @param last place of the last of them; {@link #END} if there are none
     */
    public record Page(List<AccountEntry> entries, long last) {}

    /**
     * An account and what led to its balance.
     *
     * @param whole whether these are all of its entries
     */
    public record Account(IndexedAccount state, long height, List<AccountEntry> entries, boolean whole) {}
}
