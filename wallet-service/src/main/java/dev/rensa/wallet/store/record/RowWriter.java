package dev.rensa.wallet.store.record;

import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Inserts the rows of payments and events. The conversion has its own, because it runs before later migrations. */
public interface RowWriter {
    /** Writes every table and column of the current schema. */
    RowWriter CURRENT = new RowWriter() {
        @Override
        public <T> void insert(Sql sql, Insert insert, Collection<T> items, Function<T, List<@Nullable Object>> values)
                throws SQLException {
            sql.batch(insert.statement(), items, values);
        }
    };

    /** Inserts one row per item. A collection among the values stands for its elements. */
    <T> void insert(Sql sql, Insert insert, Collection<T> items, Function<T, List<@Nullable Object>> values)
            throws SQLException;

    /** An INSERT with its parts. */
    record Insert(String table, List<String> columns, String statement, String onConflict) {
        /** Takes columns that are separated by commas. */
        public static Insert into(String table, String columns) {
            return new Insert(table, List.of(columns.split(", ", -1)), Sql.insert(table, columns), "");
        }

        /** Returns an INSERT that skips a row whose key exists. */
        Insert unlessPresent() {
            String skip = " ON CONFLICT DO NOTHING";
            return new Insert(table, columns, statement + skip, skip);
        }
    }
}
