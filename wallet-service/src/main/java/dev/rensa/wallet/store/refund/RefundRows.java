package dev.rensa.wallet.store.refund;

import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReconciliationStore.NotedSale;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the tables {@code refunded_sale} and {@code mined_refund}. Writes run in the caller's transaction. */
public final class RefundRows {

    /** The height in the row of a transfer. No fork is below it, so only {@link #follow} deletes such a row. */
    private static final long OF_TRANSFER = 0;

    private static final String INSERT =
            Sql.insert("mined_refund", "network, asset, sale, transaction_id, amount, height")
                    + " ON CONFLICT (network, asset, sale, transaction_id) DO UPDATE SET height = excluded.height"
                    + " WHERE mined_refund.height NOT IN (" + OF_TRANSFER + ", excluded.height)";

    private RefundRows() {}

    public static void note(
            Sql sql, BlockHash network, Redemption sale, FollowedBlock block, List<ReversalView> refunds)
            throws SQLException {
        List<String> key = key(network, sale.asset(), sale.id());
        sql.update(
                Sql.insert("refunded_sale", "network, asset, id, payer, nonce, redeemed, height, block")
                        + " ON CONFLICT (network, asset, id) DO UPDATE SET height = excluded.height, block = excluded.block"
                        + " WHERE refunded_sale.block <> excluded.block",
                key,
                sale.payer().toHex(),
                sale.nonce(),
                sale.amount(),
                block.height(),
                block.hash().toHex());
        sql.batch(INSERT, refunds, refund -> Sql.values(key, refund.transaction(), refund.refunded(), refund.height()));
    }

    public static Optional<NotedSale> noted(Database database, BlockHash network, AssetId asset, TransactionId sale) {
        return database.first(
                "SELECT payer, nonce, height, block FROM refunded_sale WHERE network = ? AND asset = ? AND id = ?",
                row -> new NotedSale(
                        PublicKey.fromHex(row.getString(1)),
                        row.getLong(2),
                        new FollowedBlock(row.getLong(3), BlockHash.fromHex(row.getString(4)))),
                key(network, asset, sale));
    }

    /** Stores the refunds of a transaction in a block that is not above a height. */
    public static void insert(Sql sql, BlockHash network, Transaction transaction, long height) throws SQLException {
        for (Map.Entry<List<String>, Long> sum : sums(network, transaction).entrySet()) {
            sql.update(INSERT, sum.getKey(), transaction.id().toHex(), sum.getValue(), height);
        }
    }

    /** Deletes the refunds in lost blocks that belong to no transfer. */
    public static void forgetAbove(Sql sql, BlockHash network, long forkHeight) throws SQLException {
        sql.update("DELETE FROM mined_refund WHERE network = ? AND height > ?", network.toHex(), forkHeight);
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
            insert(sql, transfer.network(), current, OF_TRANSFER);
        } else {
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
