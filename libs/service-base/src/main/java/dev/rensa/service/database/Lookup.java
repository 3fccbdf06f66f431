package dev.rensa.service.database;

import dev.rensa.service.batch.SharedReads;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A query for the rows of one key. Concurrent requests share a statement, because running one costs more than
 * its rows. A caller sees every commit that ended before it asked. Thread-safe.
 */
public final class Lookup<T> {

    /** SQLite gets lists of only this length, so that their statement stays prepared. */
    private static final int SQLITE_KEYS = 32;

    /** Fewer keys are read faster one by one. They still share a connection. */
    private static final int MIN_SQLITE_KEYS = 6;

    private final Database database;
    private final String start;
    private final String keyName;
    private final String placeholder;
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
        this(database, select, keyColumn, "?", keyColumn.substring(keyColumn.indexOf('.') + 1), mapper);
    }

    /**
     * The same for a column that is no text.
     *
     * @param placeholder an expression that turns a key into the column's type
     * @param keyName the label under which the query selects the key as text
     */
    public Lookup(
            Database database,
            String select,
            String keyColumn,
            String placeholder,
            String keyName,
            Sql.RowMapper<T> mapper) {
        this.database = database;
        this.start = select + " WHERE " + keyColumn + " IN ";
        this.keyName = keyName;
        this.placeholder = placeholder;
        // With "= ?", SQLite would prepare a join again for each value.
        this.single = statement(1);
        this.mapper = mapper;
        this.shared = new SharedReads<>(database.isShared() ? Sql.MAX_LIST : SQLITE_KEYS, this::readAll);
    }

    /** The rows in no particular order. Inside a transaction or snapshot it reads there. */
    public List<T> rows(String key) {
        // A platform thread, such as a writer, reads a file faster than it gets a turn among the requests.
        boolean shares = database.isShared() || Thread.currentThread().isVirtual();
        // PostgreSQL refuses U+0000, which must not fail the other callers.
        if (!shares || database.isEnclosed() || key.indexOf('\0') >= 0) {
            return readOne(key);
        }
        return Database.await(shared, key).map(List::copyOf).orElseGet(() -> readOne(key));
    }

    public Optional<T> first(String key) {
        return rows(key).stream().findFirst();
    }

    private String statement(int keys) {
        return start + Sql.placeholders(keys).replace("?", placeholder);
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
        List<Boolean> added = database.read(sql -> query(sql, keys, row -> add(row, found)));
        return added.contains(false) ? Map.of() : found;
    }

    private List<Boolean> query(Sql sql, List<String> keys, Sql.RowMapper<Boolean> add) throws SQLException {
        if (database.isShared()) {
            // A plan that was stored while the table was small would go on reading the whole table.
            return sql.queryWithFreshPlan(statement(keys.size()), add, keys);
        }
        if (keys.size() >= MIN_SQLITE_KEYS) {
            List<String> padding = Collections.nCopies(SQLITE_KEYS - keys.size(), keys.getFirst());
            return sql.query(statement(SQLITE_KEYS), add, keys, padding);
        }
        List<Boolean> added = new ArrayList<>();
        for (String key : keys) {
            added.addAll(sql.query(single, add, key));
        }
        return added;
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
