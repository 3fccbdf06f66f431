package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Lets sales be counted again whose transfers change after they had ended. Runs in the caller's transaction. */
final class ChangedSales {

    static final String UPDATE = "UPDATE sale SET changes = changes + 1 WHERE ";

    private ChangedSales() {}

    /**
     * No index leads from a transfer to its sale, but its idempotency key has the sale's id as the second word. The memos
     * of shared earnings name their sales.
     */
    static void ofTransfers(Sql sql, List<Transfer> transfers) throws SQLException {
        List<String> sales = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Transfer transfer : transfers) {
            if (!(transfer.order() instanceof Order.Assets assets)) {
                continue;
            }
            String key = Objects.requireNonNullElse(transfer.request().idempotencyKey(), "");
            if (key.startsWith(Sale.SPENDING_KEY) || key.startsWith(Sale.EARNING_KEY)) {
                sales.add(key.split(" ", -1)[1]);
            } else if (EarningKeys.isShared(key)) {
                sales.addAll(ForgottenEarningRows.lines(
                                transfer.network(), assets.operations().requested())
                        .keySet());
            } else {
                others.add(transfer.id().value());
            }
        }
        for (List<String> ids : Sql.chunks(others)) {
            sales.addAll(sql.query(
                    "SELECT sale_id FROM sale_refund WHERE transfer_id IN " + Sql.placeholders(ids.size()),
                    row -> row.getString(1),
                    ids));
        }
        sql.batch(UPDATE + "id = ?", sales, id -> Sql.values(id));
    }

    /** A backup that a replica of release 0.4 has written of this schema has counted sales, but not their sums. */
    static void ofBackup(Sql sql) throws SQLException {
        sql.update("UPDATE sale SET counted = NULL, counted_hour = NULL, changes = changes + 1"
                + " WHERE counted IS NOT NULL AND NOT EXISTS (SELECT 1 FROM till_hour)");
    }

    static void ofNetwork(Sql sql, BlockHash network) throws SQLException {
        sql.update(UPDATE + "network = ?", network.toHex());
    }
}
