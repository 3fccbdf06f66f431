package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The WHERE clause of a query with optional filters, and its parameters. */
final class Conditions {

    private final List<String> terms = new ArrayList<>();
    private final List<Object> parameters = new ArrayList<>();

    Conditions and(String term, Object... values) {
        terms.add(term);
        parameters.addAll(List.of(values));
        return this;
    }

    /** Adds a term with one parameter, unless that is null. */
    Conditions ifGiven(String term, @Nullable Object value) {
        return value == null ? this : and(term, value);
    }

    /** An empty list permits every value. */
    Conditions among(String column, List<String> values) {
        return values.isEmpty() ? this : and(column + " IN " + Sql.placeholders(values.size()), values);
    }

    String where() {
        return terms.isEmpty() ? "" : " WHERE " + String.join(" AND ", terms);
    }

    List<Object> parameters() {
        return parameters;
    }
}
