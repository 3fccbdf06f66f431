package dev.rensa.service.database;

import dev.rensa.service.batch.SharedReads;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A query for the rows of one key. On PostgreSQL concurrent requests share a statement, because its round trips cost
 * more than its rows. A caller sees every commit that ended before it asked. Thread-safe.
 */
public final class Lookup<T> {

    private final Database database;
    private final String start;
    private final String keyName;
    private final String single;
    private final Sql.RowMapper<T> mapper;
    private final SharedReads<String, List<T>> shared;

    /**
     * Runs nothing yet.
     *
     * @param select a query without a condition
     * @param keyColumn an indexed text column that the query selects
     * @param mapper makes immutable values, because callers may share them
     */
    public Lookup(Database database, String select, String keyColumn, Sql.RowMapper<T> mapper) {
        this.database = database;
        this.start = select + " WHERE " + keyColumn + " IN ";
        this.keyName = keyColumn.substring(keyColumn.indexOf('.') + 1);
        // With "= ?", SQLite would prepare a join again for each value.
        this.single = start + "(?)";
        this.mapper = mapper;
        this.shared = new SharedReads<>(Sql.MAX_LIST, this::readAll);
    }

    /** The rows in no particular order. Inside a transaction or snapshot it reads there. */
    public List<T> rows(String key) {
        // PostgreSQL refuses U+0000, which must not fail the other callers.
        if (!database.isShared() || database.isEnclosed() || key.indexOf('\0') >= 0) {
            return readOne(key);
        }
        try {
            return shared.read(key).map(List::copyOf).orElseGet(() -> readOne(key));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DatabaseException("interrupted while waiting for the database", e);
        }
    }

    public Optional<T> first(String key) {
        return rows(key).stream().findFirst();
    }

    private List<T> readOne(String key) {
        return database.query(single, mapper, key);
    }

    /** Empty if a row is damaged or spells its key differently. Each caller then reads alone. */
    Map<String, List<T>> readAll(List<String> keys) {
        if (keys.size() == 1) {
            return Map.of(keys.getFirst(), readOne(keys.getFirst()));
        }
        Map<String, List<T>> found = keys.stream().collect(Collectors.toMap(key -> key, _ -> new ArrayList<>()));
        // A plan that was stored while the table was small would go on reading the whole table.
        List<Boolean> added = database.read(
                sql -> sql.queryWithFreshPlan(start + Sql.placeholders(keys.size()), row -> add(row, found), keys));
        return added.contains(false) ? Map.of() : found;
    }

    private boolean add(ResultSet row, Map<String, List<T>> found) throws SQLException {
        List<T> rows = found.get(row.getString(keyName));
        try {
            return rows != null && rows.add(mapper.map(row));
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }
}
