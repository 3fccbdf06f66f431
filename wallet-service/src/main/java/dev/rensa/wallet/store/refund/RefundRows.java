package dev.rensa.wallet.store.refund;

import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.MinedReversal;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.ChainStore.NotedSale;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the index of the reversals in blocks, and what depends on it. Writes run in the caller's transaction. */
public final class RefundRows {

    /** The height in the row of a transfer. No fork is below it, so only {@link #follow} deletes such a row. */
    private static final long OF_TRANSFER = 0;

    private static final String KEY = "network, asset, sale, transaction_id";
    /** A node's report names no account, so the sale of a revocation is found only once its block is read. */
    private static final String LEARNS_ACCOUNT =
            "mined_refund.account = '%1$s' AND excluded.account <> '%1$s'".formatted(PublicKey.ZERO.toHex());

    private static final String INSERT =
            Sql.insert("mined_refund", KEY + ", amount, revoked, height, mined_height, account, due_at, position")
                    + " ON CONFLICT (" + KEY + ") DO UPDATE SET revoked = excluded.revoked,"
                    + " position = COALESCE(excluded.position, mined_refund.position),"
                    + " account = CASE WHEN " + LEARNS_ACCOUNT + " THEN excluded.account ELSE mined_refund.account END,"
                    + " due_at = CASE WHEN " + LEARNS_ACCOUNT + " THEN excluded.due_at ELSE mined_refund.due_at END,"
                    + " mined_height = excluded.mined_height, height = CASE WHEN mined_refund.height = " + OF_TRANSFER
                    + " THEN mined_refund.height ELSE excluded.height END";

    private RefundRows() {}

    public static void note(Sql sql, BlockHash network, Redemption sale, FollowedBlock block) throws SQLException {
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
    }

    /** Stores what a node has reported. */
    public static void note(Sql sql, BlockHash network, AssetId asset, TransactionId sale, List<ReversalView> found)
            throws SQLException {
        for (ReversalView sums : found) {
            insert(sql, network, new MinedReversal(asset, sale, PublicKey.ZERO, sums, null), sums.height(), true);
        }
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

    /** Stores the reversals of new blocks. */
    public static void write(Sql sql, BlockHash network, BlockEffects effects) throws SQLException {
        for (MinedReversal reversal : effects.reversals()) {
            insert(sql, network, reversal, reversal.sums().height(), true);
        }
    }

    private static void insert(Sql sql, BlockHash network, MinedReversal reversal, long height, boolean isDue)
            throws SQLException {
        ReversalView sums = reversal.sums();
        sql.update(
                INSERT,
                key(network, reversal.asset(), reversal.sale()),
                List.of(sums.transaction(), sums.refunded(), sums.revoked(), height, sums.height()),
                reversal.account().toHex(),
                Sql.typed(isDue ? Long.valueOf(0) : null, JDBCType.BIGINT),
                Sql.typed(reversal.position(), JDBCType.INTEGER));
    }

    /** Deletes the reversals in lost blocks that belong to no transfer. */
    public static void forgetAbove(Sql sql, StoreListener listener, BlockHash network, long forkHeight)
            throws SQLException {
        forget(sql, listener, "network = ? AND height > ?", network.toHex(), forkHeight);
    }

    private static void forget(Sql sql, StoreListener listener, String condition, Object... parameters)
            throws SQLException {
        String delete = "DELETE FROM mined_refund WHERE " + condition + " RETURNING transaction_id";
        for (String id : sql.query(delete, row -> row.getString(1), parameters)) {
            listener.reversalLost(sql, TransactionId.fromHex(id));
        }
    }

    /**
     * Keeps the rows in step with a transfer. One that has lost its block counts as an open transfer again, and may be
     * mined with another transaction.
     */
    public static void follow(Sql sql, StoreListener listener, Transfer transfer) throws SQLException {
        if (transfer.order() instanceof Order.Coins) {
            return;
        }
        Transaction current = transfer.transaction();
        FollowedBlock block = transfer.minedIn();
        if (current != null && block != null) {

            for (MinedReversal reversal : MinedReversal.in(current, block.height())) {
                insert(sql, transfer.network(), reversal, OF_TRANSFER, !listener.recordsReversalsOf(transfer));
            }
        } else {
            for (Transaction transaction : transfer.transactions()) {
                for (MinedReversal reversal : MinedReversal.in(transaction, OF_TRANSFER)) {
                    forget(
                            sql,
                            listener,
                            "network = ? AND asset = ? AND sale = ? AND transaction_id = ?",
                            key(transfer.network(), reversal.asset(), reversal.sale()),
                            transaction.id().toHex());
                }
            }
        }
    }

    /** See {@link ChainStore#reversalsOf}. */
    public static List<ReversalView> reversals(
            Database database, BlockHash network, AssetId asset, Set<TransactionId> sales) {
        if (sales.isEmpty()) {
            return List.of();
        }
        return database.query(
                "SELECT transaction_id, MAX(COALESCE(mined_height, height)), SUM(amount), SUM(revoked)"
                        + " FROM mined_refund WHERE network = ? AND asset = ? AND sale IN "
                        + Sql.placeholders(sales.size())
                        + " GROUP BY transaction_id ORDER BY 2, MAX(position) NULLS LAST, 1",
                row -> new ReversalView(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4)),
                network.toHex(),
                asset.toHex(),
                sales.stream().map(TransactionId::toHex).toList());
    }

    /** See {@link ChainStore#positionOf}. */
    public static Optional<Integer> position(
            Database database, BlockHash network, AssetId asset, Set<TransactionId> sales, TransactionId reversal) {
        return sales.stream()
                .flatMap(sale -> database
                        .first(
                                "SELECT position FROM mined_refund WHERE network = ? AND asset = ? AND sale = ? AND transaction_id = ? AND position IS NOT NULL",
                                row -> row.getInt(1),
                                key(network, asset, sale),
                                reversal.toHex())
                        .stream())
                .findFirst();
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
        sales.putIfAbsent(sale, 0L);
        reversals(database, network, asset, sales.keySet())
                .forEach(each -> mined.put(TransactionId.fromHex(each.transaction()), each.refunded()));
        return new SaleRefunds(asset, sales.keySet(), sales.getOrDefault(sale, 0L), mined);
    }

    private static Map.Entry<TransactionId, Long> amountOfId(ResultSet row) throws SQLException {
        return Map.entry(TransactionId.fromHex(row.getString(1)), row.getLong(2));
    }

    private static List<String> key(BlockHash network, AssetId asset, TransactionId sale) {
        return List.of(network.toHex(), asset.toHex(), sale.toHex());
    }
}
