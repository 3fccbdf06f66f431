package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Sql;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A row of an old table or of a segment. Reading a value as another type fails, because SQLite accepts any type.
 *
 * @param values a text or a number for each column that is not NULL
 */
record OldRow(Map<String, Object> values) {
    static List<OldRow> query(Sql sql, String query, Object... parameters) throws SQLException {
        return sql.queryWithFreshPlan(query, mapper(), parameters);
    }

    /** Reads the rows of one result. */
    static Sql.RowMapper<OldRow> mapper() {
        // Asking SQLite for a label costs as much as reading a value.
        List<String> labels = new ArrayList<>();
        return row -> {
            if (labels.isEmpty()) {
                ResultSetMetaData columns = row.getMetaData();
                for (int column = 1; column <= columns.getColumnCount(); column++) {
                    labels.add(columns.getColumnLabel(column));
                }
            }
            Map<String, Object> values = HashMap.newHashMap(labels.size());
            for (int column = 1; column <= labels.size(); column++) {
                Object value = row.getObject(column);
                if (value != null) {
                    values.put(labels.get(column - 1), value);
                }
            }
            return new OldRow(values);
        };
    }

    @Nullable
    String optionalText(String column) {
        return (String) values.get(column);
    }

    /** Null for NULL. */
    <T> @Nullable T parsed(String column, Function<String, T> parser) {
        String text = optionalText(column);
        return text == null ? null : parser.apply(text);
    }

    String text(String column) {
        return Objects.requireNonNull(optionalText(column), column);
    }

    @Nullable
    Long optionalNumber(String column) {
        Number number = (Number) values.get(column);
        return number == null ? null : number.longValue();
    }

    long eventNumber() {
        return Objects.requireNonNull(optionalNumber("seq"), "seq");
    }

    /** 0 for NULL. */
    long number(String column) {
        return Objects.requireNonNullElse(optionalNumber(column), 0L);
    }

    int integer(String column) {
        return Math.toIntExact(number(column));
    }
}
