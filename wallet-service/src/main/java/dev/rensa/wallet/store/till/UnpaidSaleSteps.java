package dev.rensa.wallet.store.till;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.sale.Earnings;
import dev.rensa.wallet.sale.Sale;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.sql.SQLException;

/** Marks a sale for a check when one of its transfers ends unpaid. A sale that succeeds costs no statement. */
public final class UnpaidSaleSteps {

    private UnpaidSaleSteps() {}

    /** Runs in the transaction that stores a step of the transfer. */
    public static void follow(Sql sql, Transfer transfer) throws SQLException {
        String key = transfer.request().idempotencyKey();
        if (key == null || transfer.state().isOpen() || transfer.state() == TransferState.FINAL) {
            return;
        }
        if (key.startsWith(Sale.SPENDING_KEY)) {
            sql.update("UPDATE sale SET check_at = 0 WHERE id = ? AND parts IS NOT NULL", saleIn(key));
        } else if (key.startsWith(Sale.EARNING_KEY) && Earnings.wasRefused(transfer)) {
            sql.update(
                    "UPDATE sale SET earn_transfer = NULL, earn_code = ?, earn_reason = ?, check_at = 0"
                            + " WHERE id = ? AND earn_transfer = ? AND spent > 0 AND cancelled_at IS NULL",
                    transfer.reasonCode(),
                    transfer.reason(),
                    saleIn(key),
                    transfer.id().value());
        }
    }

    private static String saleIn(String key) {
        return key.split(" ", -1)[1];
    }
}
