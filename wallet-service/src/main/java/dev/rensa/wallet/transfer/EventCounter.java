package dev.rensa.wallet.transfer;

import dev.rensa.service.database.Sql;
import java.sql.SQLException;

/** The one row that numbers all events. */
public final class EventCounter {

    private EventCounter() {}

    /**
     * Allocates event numbers and returns the first. Call it late in a transaction, because other replicas then wait for
     * the commit. That makes the numbers visible in their order.
     */
    public static long take(Sql sql, long count) throws SQLException {
        long last = sql.first(
                        "UPDATE event_counter SET last = last + ? WHERE id = 1 RETURNING last",
                        row -> row.getLong(1),
                        count)
                .orElseThrow(() -> new SQLException("the counter of events is missing"));
        return last - count + 1;
    }
}
