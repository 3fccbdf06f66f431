package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.Sale;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lets sales be counted again whose transfers change after they had ended. Runs in the caller's transaction. */
final class ChangedSales {

    static final String UPDATE = "UPDATE sale SET changes = changes + 1 WHERE ";

    private ChangedSales() {}

    /**
     * No index leads from a transfer to its sale, but its idempotency key has the sale's id as the second word.
     *
     * @param decoder reads the operations of shared earnings, whose memos name their sales
     */
    static void ofTransfers(Sql sql, String condition, List<?> parameters, Function<String, OperationList> decoder)
            throws SQLException {
        List<String> sales = new ArrayList<>();
        List<String> others = new ArrayList<>();
        sql.forEach(
                "SELECT id, COALESCE(idempotency_key, former_key, ''), network, operations FROM transfer"
                        + " WHERE operations IS NOT NULL AND " + condition,
                row -> {
                    String key = row.getString(2);
                    if (key.startsWith(Sale.SPENDING_KEY) || key.startsWith(Sale.EARNING_KEY)) {
                        sales.add(key.split(" ", -1)[1]);
                    } else if (EarningKeys.isShared(key)) {
                        BlockHash network = BlockHash.fromHex(row.getString(3));
                        OperationList list = decoder.apply(row.getString(4));
                        sales.addAll(ForgottenEarningRows.lines(network, list.requested())
                                .keySet());
                    } else {
                        others.add(row.getString(1));
                    }
                },
                parameters);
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
