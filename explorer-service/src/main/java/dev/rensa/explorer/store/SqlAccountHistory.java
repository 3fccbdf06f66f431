package dev.rensa.explorer.store;

import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountEntry.Reward;
import dev.rensa.explorer.index.AccountEntry.Transfer;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.IndexedAccount;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Merges an account's transactions and rewards by their place on the chain. */
@Singleton
public final class SqlAccountHistory implements AccountHistory {

    private static final String REWARDS = "SELECT " + Rows.BLOCK_COLUMNS
            + ", subsidy + fees AS reward FROM block WHERE miner = ? AND height > 0 AND height < ?"
            + " ORDER BY height DESC LIMIT ?";

    private final Database database;

    public SqlAccountHistory(Database database) {
        this.database = database;
    }

    private record Placed(long place, AccountEntry entry) {}

    @Override
    public Page page(PublicKey key, long before, int limit) {
        List<Placed> placed = database.snapshot(sql -> entries(sql, key, before, limit));
        return new Page(
                placed.stream().map(Placed::entry).toList(),
                placed.isEmpty() ? END : placed.getLast().place());
    }

    @Override
    public Optional<Account> account(PublicKey key, int limit) {
        return database.snapshot(sql -> {
            // This comes first, in the same order as in a rebuild.
            List<Long> height = sql.query("SELECT height FROM index_cursor", row -> row.getLong("height"));
            List<IndexedAccount> found = sql.query("SELECT * FROM account WHERE key = ?", Rows::account, key.toBytes());
            if (height.isEmpty() || found.isEmpty()) {
                return Optional.empty();
            }
            List<AccountEntry> entries = entries(sql, key, END, limit + 1).stream()
                    .map(Placed::entry)
                    .toList();
            return Optional.of(new Account(
                    found.getFirst(),
                    height.getFirst(),
                    entries.stream().limit(limit).toList(),
                    entries.size() <= limit));
        });
    }

    private static List<Placed> entries(Sql sql, PublicKey key, long before, int limit) throws SQLException {
        List<Placed> entries = new ArrayList<>();
        for (IndexedTransaction mined : SqlChainQueries.transactionsOf(sql, key, before, limit)) {
            entries.add(new Placed(Place.of(mined.height(), mined.position()), new Transfer(mined)));
        }
        entries.addAll(rewards(sql, key, before, limit));
        return entries.stream()
                .sorted(Comparator.comparingLong(Placed::place).reversed())
                .limit(limit)
                .toList();
    }

    private static List<Placed> rewards(Sql sql, PublicKey key, long before, int limit) throws SQLException {
        return sql.query(
                REWARDS,
                row -> {
                    IndexedBlock block = Rows.block(row);
                    return new Placed(Place.ofReward(block.height()), new Reward(block, row.getLong("reward")));
                },
                key.toBytes(),
                before == END ? END : Place.height(before),
                limit);
    }
}
