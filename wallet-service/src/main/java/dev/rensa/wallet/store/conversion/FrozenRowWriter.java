package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.RowWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes only the tables and columns of migration 89, because later migrations run after the conversion. For example,
 * a column of migration 95 is left out here, and is then NULL as in every other row from before that migration.
 */
final class FrozenRowWriter implements RowWriter {
    static final RowWriter INSTANCE = new FrozenRowWriter();

    /** Never change these lists. */
    private static final Map<String, Set<String>> COLUMNS = Map.of(
            "sent",
            names("""
                amount fee expires_at updated_at nonce height network account_index version chain flags left_out id
                wallet_id sender kind state idempotency_key former_key counterparty asset memo block transaction_id
                reason_code reason history record"""),
            "received",
            names("""
                amount height block_at position network account_index version chain orphanings id wallet_id recipient
                state counterparty asset memo block request_id operations"""),
            "sent_term",
            names("term payment"),
            "received_term",
            names("term payment"),
            "event_log",
            names("first_seq last_seq entries"));

    private FrozenRowWriter() {}

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    @Override
    public <T> void insert(Sql sql, Insert insert, Collection<T> items, Function<T, List<@Nullable Object>> values)
            throws SQLException {
        Set<String> frozen = COLUMNS.get(insert.table());
        if (frozen == null) {
            return;
        }
        List<String> columns = insert.columns();
        List<Integer> kept = IntStream.range(0, columns.size())
                .filter(index -> frozen.contains(columns.get(index)))
                .boxed()
                .toList();
        String names = kept.stream().map(columns::get).collect(Collectors.joining(", "));
        sql.batch(Sql.insert(insert.table(), names) + insert.onConflict(), items, item -> {
            List<@Nullable Object> all = new ArrayList<>();
            flatten(values.apply(item), all);
            List<@Nullable Object> row = new ArrayList<>();
            kept.forEach(index -> row.add(all.get(index)));
            return row;
        });
    }

    private static void flatten(Collection<?> values, List<@Nullable Object> flat) {
        for (Object value : values) {
            if (value instanceof Collection<?> elements) {
                flatten(elements, flat);
            } else {
                flat.add(value);
            }
        }
    }
}
