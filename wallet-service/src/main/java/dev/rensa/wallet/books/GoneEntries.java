package dev.rensa.wallet.books;

import dev.rensa.service.database.Sql;
import java.sql.SQLException;

/** Removes entries from the books. Those that were announced move to {@code gone_entry}, where they get a reversal. */
final class GoneEntries {

    private static final String KEEP = "INSERT INTO gone_entry (" + StoredEntry.COLUMNS + ") ";

    private GoneEntries() {}

    /** Removes entries by a condition on {@code e}. Their blocks must still be stored. */
    static void removeEntries(Sql sql, String condition, Object... parameters) throws SQLException {
        sql.updateWithFreshPlan(KEEP + StoredEntry.OF_BLOCKS + condition + " AND e.event + 0 > 0", parameters);
        sql.updateWithFreshPlan("DELETE FROM book_entry AS e WHERE " + condition, parameters);
    }

    /** Removes expiries by a condition on {@code b}. Their lots are counted again. */
    static void removeExpiries(Sql sql, String condition, Object... parameters) throws SQLException {
        sql.updateWithFreshPlan(KEEP + StoredEntry.OF_EXPIRIES + condition, parameters);
        sql.updateWithFreshPlan(
                "UPDATE book AS b SET expired = NULL, event = NULL, is_counted = NULL WHERE b.expired IS NOT NULL AND "
                        + condition,
                parameters);
    }
}
