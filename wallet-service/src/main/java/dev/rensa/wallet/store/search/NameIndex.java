package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.NameWords;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the table {@code wallet_word}, which has the {@link NameWords} of all wallets. A job fills it, so it also gets
 * the names that release 0.7 or a restore has written. A search reads the remaining wallets directly.
 */
public final class NameIndex {
    /** The condition of the index {@code wallet_unindexed}. With this form, PostgreSQL expects few rows. */
    static final String UNINDEXED = "CASE WHEN indexed_label = label THEN 0 ELSE 1 END = 1";

    /** Longer terms are cut, because a name of 100 kanji would otherwise store 5,000 of them. */
    private static final int MAX_TERM_BYTES = 32;

    /** Payments on SQLite wait for each commit, so commits stay short. */
    private static final int WALLETS_PER_COMMIT = 200;

    private static final int COMMITS_PER_ROUND = 50;

    private record Name(String id, String label, String reference) {}

    private NameIndex() {}

    /** Indexes new and renamed wallets. */
    public static void update(Database database) {
        for (int commit = 0; commit < COMMITS_PER_ROUND; commit++) {
            List<Name> names = database.snapshot(sql -> sql.queryWithFreshPlan(
                    "SELECT id, label, COALESCE(reference, '') FROM " + unindexed(database.dialect())
                            + " ORDER BY id LIMIT " + WALLETS_PER_COMMIT,
                    row -> new Name(row.getString(1), row.getString(2), row.getString(3))));
            if (!names.isEmpty()) {
                database.write(sql -> write(sql, names));
            }
            if (names.size() < WALLETS_PER_COMMIT) {
                return;
            }
        }
    }

    private static String unindexed(Dialect dialect) {
        return dialect.through("wallet", "wallet_unindexed") + " WHERE " + UNINDEXED;
    }

    /** Skips a name that has changed since it was read, so that an erased name cannot return. */
    private static void write(Sql sql, List<Name> names) throws SQLException {
        int[] changed = sql.batch(
                "UPDATE wallet SET indexed_label = label WHERE id = ? AND label = ? AND COALESCE(reference, '') = ?",
                names,
                name -> Sql.values(name.id(), name.label(), name.reference()));
        List<Name> current = IntStream.range(0, changed.length)
                .filter(index -> changed[index] == 1)
                .mapToObj(names::get)
                .toList();
        remove(sql, current.stream().map(Name::id).toList());
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Name name : current) {
            NameWords.of(name.label(), name.reference()).forEach(term -> rows.add(Sql.values(stored(term), name.id())));
        }
        sql.batch(Sql.insert("wallet_word", "word, wallet_id") + " ON CONFLICT DO NOTHING", rows, row -> row);
    }

    /** Deletes the words of some wallets. */
    public static void remove(Sql sql, List<String> wallets) throws SQLException {
        sql.batch("DELETE FROM wallet_word WHERE wallet_id = ?", wallets, id -> Sql.values(id));
    }

    /** Lets the job index all wallets again. */
    public static void reset(Sql sql) throws SQLException {
        sql.update("DELETE FROM wallet_word");
        sql.update("UPDATE wallet SET indexed_label = NULL WHERE indexed_label IS NOT NULL");
    }

    /** A term, or a word of a query, as the column {@code word} has it. */
    static byte[] stored(String term) {
        byte[] bytes = term.getBytes(StandardCharsets.UTF_8);
        return Arrays.copyOf(bytes, Math.min(bytes.length, MAX_TERM_BYTES));
    }
}
