package dev.rensa.service.database;

import java.sql.SQLException;
import java.util.List;

/**
 * Indexes that are dropped for an import, and built again in the same transaction. SQLite sorts once for a new index,
 * but reads and writes a page for each row that it adds to a large one. Unique indexes stay. So do PostgreSQL's, because
 * dropping one would block all readers of its table.
 */
public final class DeferredIndexes {

    private record Index(String name, String definition) {}

    private final Sql sql;
    private final List<Index> dropped;

    private DeferredIndexes(Sql sql, List<Index> dropped) {
        this.sql = sql;
        this.dropped = dropped;
    }

    public static DeferredIndexes drop(Sql sql, Dialect dialect) throws SQLException {
        List<Index> indexes = dialect == Dialect.SQLITE
                ? sql.query(
                        "SELECT name, sql FROM sqlite_schema WHERE sql LIKE 'CREATE INDEX %'",
                        row -> new Index(row.getString(1), row.getString(2)))
                : List.of();
        for (Index index : indexes) {
            sql.execute("DROP INDEX \"" + index.name() + "\"");
        }
        return new DeferredIndexes(sql, indexes);
    }

    /** SQLite sorts in its temporary directory, which needs room for the largest index. */
    public void build() throws SQLException {
        for (Index index : dropped) {
            sql.execute(index.definition());
        }
    }
}
