package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Sql;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The WHERE clause of a query with optional filters, and its parameters. */
public final class Conditions {

    private final List<String> terms = new ArrayList<>();
    private final List<Object> parameters = new ArrayList<>();

    public Conditions and(String term, Object... values) {
        terms.add(term);
        parameters.addAll(List.of(values));
        return this;
    }

    /** Adds a term with one parameter, unless that is null. */
    public Conditions ifGiven(String term, @Nullable Object value) {
        return value == null ? this : and(term, value);
    }

    /** An empty list permits every value. */
    public Conditions among(String column, List<String> values) {
        return values.isEmpty() ? this : and(column + " IN " + Sql.placeholders(values.size()), values);
    }

    public String where() {
        return terms.isEmpty() ? "" : " WHERE " + String.join(" AND ", terms);
    }

    public List<Object> parameters() {
        return parameters;
    }
}
