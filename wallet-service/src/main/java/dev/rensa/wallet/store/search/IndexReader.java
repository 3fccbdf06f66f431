package dev.rensa.wallet.store.search;

import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the queries of one search. */
public final class IndexReader {

    /** So many rows are read and sorted faster than another index is worth. */
    private static final int FEW = 1_000;

    /** Digits of a key or an asset's id that the indexes contain. */
    private static final int DIGITS = 8;

    private final Sql sql;
    private final Dialect dialect;

    public IndexReader(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
    }

    /** A table that is read through an index. PostgreSQL finds the index by itself. */
    String through(String table, String index) {
        return dialect == Dialect.SQLITE ? table + " INDEXED BY " + index : table;
    }

    /** The condition that lets the index of a column with hexadecimal digits be used. */
    static Conditions startsAs(String column, Bytes32 value) {
        return new Conditions()
                .and(
                        "substr(" + column + ", 1, " + DIGITS + ") = ?",
                        value.toHex().substring(0, DIGITS));
    }

    boolean hasFew(String from, Conditions where) throws SQLException {
        return query("SELECT 1 FROM " + from, where, " LIMIT 1 OFFSET " + FEW, _ -> true)
                .isEmpty();
    }

    /** A stored plan would suit only some values, such as a small wallet or a rare memo. */
    <T> List<T> query(String select, Conditions where, String end, Sql.RowMapper<T> mapper) throws SQLException {
        return sql.queryWithFreshPlan(select + where.where() + end, mapper, where.parameters());
    }

    /** The rows in the order of their ids. The query ends with the column of the id. */
    public <T> List<T> rows(String query, List<String> first, List<String> ids, Sql.RowMapper<T> mapper)
            throws SQLException {
        Map<String, T> rows = new HashMap<>();
        for (List<String> chunk : Sql.chunks(ids)) {
            sql.forEach(
                    query + " IN " + Sql.placeholders(chunk.size()),
                    row -> rows.put(row.getString("id"), mapper.map(row)),
                    first,
                    chunk);
        }
        return ids.stream().map(id -> Objects.requireNonNull(rows.get(id))).toList();
    }
}
