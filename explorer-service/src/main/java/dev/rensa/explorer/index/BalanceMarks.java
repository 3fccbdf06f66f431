package dev.rensa.explorer.index;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes an account's coins at about every 256th of its entries, so that a past balance follows from a few hundred
 * entries. Hashes choose the entries, so no counter has to be read.
 */
final class BalanceMarks {

    private static final int SAMPLE_MASK = 255;

    private static final String NOTE = """
            INSERT INTO balance_mark (account, height, block, balance) VALUES (?, ?, ?, ?)
            ON CONFLICT (account, height) DO UPDATE SET block = excluded.block, balance = excluded.balance
            """;

    private static final String NEXT = """
            SELECT m.height, m.balance FROM balance_mark m
            WHERE m.account = ? AND m.height > ? AND m.block = (SELECT hash FROM block WHERE height = m.height)
            ORDER BY m.height LIMIT 1
            """;

    /** The balance in mon before a block. */
    record Mark(long height, long balance) {}

    private BalanceMarks() {}

    /** The table of accounts must have the balances before these blocks. */
    static void note(Sql sql, List<ConnectedBlock> blocks) throws SQLException {
        List<Set<PublicKey>> sampled =
                blocks.stream().map(it -> sampled(it.block())).toList();
        Map<PublicKey, Long> balances = new HashMap<>();
        for (PublicKey key : sampled.stream().flatMap(Set::stream).distinct().toList()) {
            balances.put(key, present(sql, key));
        }
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (int i = 0; i < blocks.size() && !balances.isEmpty(); i++) {
            Block block = blocks.get(i).block();
            sampled.get(i)
                    .forEach(key -> rows.add(Sql.values(
                            key.toBytes(), block.height(), block.hash().toBytes(), balances.get(key))));
            Stream.concat(
                            block.transactions().stream().flatMap(it -> Effect.of(it).stream()),
                            Stream.of(blocks.get(i).reward()))
                    .forEach(effect ->
                            balances.computeIfPresent(effect.account(), (_, mon) -> mon + effect.changeMon()));
        }
        sql.batch(NOTE, rows, row -> row);
    }

    /** The first mark above a height, or else the present balance. */
    static Mark above(Sql sql, PublicKey key, long height) throws SQLException {
        Optional<Mark> next = sql.first(NEXT, row -> new Mark(row.getLong(1), row.getLong(2)), key.toBytes(), height);
        return next.isPresent() ? next.get() : new Mark(EntryFilter.HIGHEST, present(sql, key));
    }

    private static long present(Sql sql, PublicKey key) throws SQLException {
        return sql.number("SELECT balance FROM account WHERE key = ?", key.toBytes());
    }

    private static Set<PublicKey> sampled(Block block) {
        Set<PublicKey> keys = new HashSet<>();
        if ((block.hash().prefix() & SAMPLE_MASK) == 0) {
            keys.add(block.header().miner());
        }
        for (Transaction transaction : block.transactions()) {
            if ((transaction.id().prefix() & SAMPLE_MASK) == 0) {
                Effect.of(transaction).forEach(effect -> keys.add(effect.account()));
            }
        }
        return keys;
    }
}
