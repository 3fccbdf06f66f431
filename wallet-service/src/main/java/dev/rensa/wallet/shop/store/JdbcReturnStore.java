package dev.rensa.wallet.shop.store;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.shop.sale.restore.ReturnStore;
import dev.rensa.wallet.store.DueRows;
import jakarta.inject.Singleton;
import java.util.List;

/** Two columns of the table of sales. */
@Singleton
public final class JdbcReturnStore implements ReturnStore {

    private final Database database;

    public JdbcReturnStore(Database database) {
        this.database = database;
    }

    @Override
    public void markReturned(String saleId) {
        database.update("UPDATE sale SET returned = 1, reconcile_at = 0 WHERE id = ?", saleId);
    }

    @Override
    public void requestRefunds(WalletId wallet, String order) {
        database.update(
                "UPDATE sale SET reconcile_at = 0, changes = changes + 1 WHERE wallet_id = ? AND order_number = ?",
                wallet.value(),
                ReceivedPayment.storable(order));
    }

    @Override
    public List<String> claimDue(long nowMillis, long untilMillis) {
        return DueRows.claim(database, "sale", "reconcile_at", nowMillis, untilMillis);
    }

    @Override
    public void markReconciled(String saleId) {
        database.update("UPDATE sale SET reconcile_at = NULL WHERE id = ? AND reconcile_at <> 0", saleId);
    }
}
