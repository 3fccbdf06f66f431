package dev.rensa.wallet.store.search;

import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.SearchTerm;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the queries of one search. */
public final class IndexReader {

    /** So many rows are read and sorted faster than another index is worth. */
    private static final int FEW = 1_000;

    /** Bytes of a key or an asset's id that the indexes contain. */
    private static final int PREFIX_BYTES = 4;

    private final Sql sql;
    private final Dialect dialect;

    public IndexReader(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
    }

    Dialect dialect() {
        return dialect;
    }

    String through(String table, String index) {
        return dialect.through(table, index);
    }

    /** The condition that lets the index of a term's column be used. */
    static Conditions indexed(SearchTerm term, Object value) {
        String column = term.column();
        return value instanceof Bytes32 fixed
                ? new Conditions()
                        .and(
                                "substr(%1$s, 1, %2$d) = ? AND %1$s IS NOT NULL".formatted(column, PREFIX_BYTES),
                                Arrays.copyOf(fixed.toBytes(), PREFIX_BYTES))
                : new Conditions().and(column + " <> '' AND " + column + " = ?", value);
    }

    /** Adds the conditions that both lists have. */
    static Conditions matching(Conditions where, String table, PaymentFilter filter) {
        where.and(table + "." + NetworkNumbers.MATCHES, filter.network()).among(table + ".wallet_id", filter.wallets());
        BiConsumer<SearchTerm, @Nullable Object> require = (term, value) -> {
            if (value != null) {
                where.and(term.matchesSql(table), value, term.of(value));
            }
        };
        require.accept(SearchTerm.MEMO, filter.memo());
        require.accept(SearchTerm.COUNTERPARTY, filter.counterparty());
        require.accept(SearchTerm.ASSET, filter.assets().asset());
        return where;
    }

    boolean hasFew(String from, Conditions where) throws SQLException {
        return query("SELECT 1 FROM " + from, where, " LIMIT 1 OFFSET " + FEW, _ -> true)
                .isEmpty();
    }

    /** A stored plan would suit only some values, such as a small wallet or a rare memo. */
    <T> List<T> query(String select, Conditions where, String end, Sql.RowMapper<T> mapper) throws SQLException {
        return sql.queryWithFreshPlan(select + where.where() + end, mapper, where.parameters());
    }

    /** The rows with some ids, in no particular order. The query ends with the column of the id. */
    <T> List<T> rows(String query, List<?> first, List<byte[]> ids, Sql.RowMapper<T> mapper) throws SQLException {
        List<T> rows = new ArrayList<>();
        for (List<byte[]> chunk : Sql.chunks(ids)) {
            rows.addAll(sql.queryWithFreshPlan(query + " IN " + Sql.placeholders(chunk.size()), mapper, first, chunk));
        }
        return rows;
    }
}
