package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.backup.Inventory;
import dev.rensa.wallet.store.record.TransferRows;
import jakarta.inject.Singleton;

/** Counts rows. The time grows with the number of cards. */
@Singleton
public final class JdbcInventory implements Inventory {

    private final Database database;

    public JdbcInventory(Database database) {
        this.database = database;
    }

    @Override
    public Counts count() {
        return new Counts(
                rows("card WHERE revoked_at IS NULL"),
                rows("policy"),
                rows("webhook"),
                rows("erased_wallet"),
                rows("sent WHERE " + TransferRows.OPEN + " AND state IN ('requested', 'reserved')"));
    }

    private long rows(String table) {
        return database.number("SELECT COUNT(*) FROM " + table);
    }
}
