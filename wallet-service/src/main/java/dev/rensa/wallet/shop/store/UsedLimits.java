package dev.rensa.wallet.shop.store;

import dev.rensa.service.batch.SharedReads;
import dev.rensa.service.database.Database;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the daily sums of tills. On PostgreSQL concurrent sales share a statement. Thread-safe. */
final class UsedLimits {

    /** Each number of keys is another prepared statement. */
    private static final int MAX_KEYS = 32;

    private static final String SUM =
            "SELECT units FROM till_day WHERE shop = ? AND till = ? AND asset = ? AND day = ? AND kind = ?";

    private final Database database;
    private final SharedReads<List<Object>, Long> shared;

    UsedLimits(Database database) {
        this.database = database;
        this.shared = new SharedReads<>(MAX_KEYS, this::readAll);
    }

    /** The key has shop, till, asset, day and kind. */
    long read(List<Object> key) {
        if (!database.isShared() || database.isEnclosed()) {
            return database.number(SUM, key);
        }
        return Database.await(shared, key).orElseThrow();
    }

    Map<List<Object>, Long> readAll(List<List<Object>> keys) {
        String query = IntStream.range(0, keys.size())
                .mapToObj(index -> "SELECT " + index + ", (" + SUM + ")")
                .collect(Collectors.joining(" UNION ALL "));
        return database.query(query, row -> Map.entry(keys.get(row.getInt(1)), row.getLong(2)), keys).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
