package dev.rensa.wallet.store.refund;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes the tables {@code refunded_sale} and {@code mined_refund}. Writes run in the caller's transaction. */
public final class RefundRows {

    private static final String INSERT =
            Sql.insert("mined_refund", "network, asset, sale, transaction_id, amount") + " ON CONFLICT DO NOTHING";

    private RefundRows() {}

    public static void note(Sql sql, BlockHash network, Redemption sale, Map<TransactionId, Long> refunds)
            throws SQLException {
        List<String> key = key(network, sale.asset(), sale.id());
        sql.update(
                Sql.insert("refunded_sale", "network, asset, id, payer, nonce, redeemed") + " ON CONFLICT DO NOTHING",
                key,
                sale.payer().toHex(),
                sale.nonce(),
                sale.amount());
        sql.batch(
                INSERT,
                List.copyOf(refunds.entrySet()),
                refund -> Sql.values(key, refund.getKey().toHex(), refund.getValue()));
    }

    /** Stores the refunds of a transaction in a block. */
    public static void insert(Sql sql, BlockHash network, Transaction transaction) throws SQLException {
        for (Map.Entry<List<String>, Long> sum : sums(network, transaction).entrySet()) {
            sql.update(INSERT, sum.getKey(), transaction.id().toHex(), sum.getValue());
        }
    }

    /**
     * Keeps the rows in step with a transfer. One that has lost its block counts as an open transfer again, and may be
     * mined with another transaction.
     */
    public static void follow(Sql sql, Transfer transfer) throws SQLException {
        if (transfer.order() instanceof Order.Coins) {
            return;
        }
        Transaction current = transfer.transaction();
        if (current != null && transfer.minedIn() != null) {
            insert(sql, transfer.network(), current);
        } else if (transfer.state().isOpen()) {
            for (Transaction transaction : transfer.transactions()) {
                for (List<String> key : sums(transfer.network(), transaction).keySet()) {
                    sql.update(
                            "DELETE FROM mined_refund WHERE network = ? AND asset = ? AND sale = ? AND transaction_id = ?",
                            key,
                            transaction.id().toHex());
                }
            }
        }
    }

    public static SaleRefunds read(Database database, BlockHash network, AssetId asset, TransactionId sale) {
        Map<TransactionId, Long> sales = new HashMap<>();
        Map<TransactionId, Long> mined = new HashMap<>();
        database.query(
                        "SELECT same.id, same.redeemed FROM refunded_sale AS named JOIN refunded_sale AS same USING (network, asset, payer, nonce)"
                                + " WHERE network = ? AND asset = ? AND named.id = ?",
                        RefundRows::amountOfId,
                        key(network, asset, sale))
                .forEach(row -> sales.put(row.getKey(), row.getValue()));
        for (TransactionId id : sales.keySet()) {
            database.query(
                            "SELECT transaction_id, amount FROM mined_refund WHERE network = ? AND asset = ? AND sale = ?",
                            RefundRows::amountOfId,
                            key(network, asset, id))
                    .forEach(row -> mined.merge(row.getKey(), row.getValue(), Math::addExact));
        }
        return new SaleRefunds(asset, sales.keySet(), sales.getOrDefault(sale, 0L), mined);
    }

    private static Map<List<String>, Long> sums(BlockHash network, Transaction transaction) {
        Map<List<String>, Long> sums = new HashMap<>();
        if (transaction instanceof AssetTransaction it) {
            for (AssetOperation operation : it.operations()) {
                if (operation instanceof Refund refund) {
                    sums.merge(key(network, refund.asset(), refund.sale()), refund.amount(), Math::addExact);
                }
            }
        }
        return sums;
    }

    private static Map.Entry<TransactionId, Long> amountOfId(ResultSet row) throws SQLException {
        return Map.entry(TransactionId.fromHex(row.getString(1)), row.getLong(2));
    }

    private static List<String> key(BlockHash network, AssetId asset, TransactionId sale) {
        return List.of(network.toHex(), asset.toHex(), sale.toHex());
    }
}
