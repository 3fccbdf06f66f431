package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A row in memory.
 *
 * @param values a {@code String} or a {@code Long} for each column that is not NULL
 */
public record PackedRow(Map<String, Object> values) implements Row {

    /** The columns that any of the rows has a value in. */
    static List<String> columnsOf(List<PackedRow> rows) {
        return rows.stream()
                .flatMap(row -> row.values.keySet().stream())
                .distinct()
                .toList();
    }

    @Override
    public @Nullable String optionalText(String column) {
        return (String) values.get(column);
    }

    @Override
    public @Nullable Long optionalNumber(String column) {
        return (Long) values.get(column);
    }

    @Override
    public String text(String column) {
        return Objects.requireNonNull(optionalText(column), column);
    }

    @Override
    public long number(String column) {
        return Objects.requireNonNullElse(optionalNumber(column), 0L);
    }

    public List<@Nullable Object> valuesOf(List<String> columns) {
        return columns.stream().<@Nullable Object>map(values::get).toList();
    }

    /** A copy with further values, which replace those of the same columns. */
    PackedRow with(Map<String, ?> more) {
        Map<String, Object> all = new LinkedHashMap<>(values);
        all.putAll(more);
        return new PackedRow(all);
    }
}
