package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.TransferFlag;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.List;

/**
 * Separates payments from before a network reset from those on the current chain. Runs in the transaction that writes
 * the blocks.
 *
 * <p>Idempotency keys of the former chain are released. Otherwise a repeated request would return a payment that the
 * current chain lacks. Keys of transfers that were open at the reset stay taken, because their transactions can still
 * be mined.
 */
final class FormerChain {

    private static final String MAY_BE_MINED =
            "(chain = 0 OR (chain = -1 AND COALESCE(reason_code, '') = '" + Transfer.NETWORK_RESET + "'))";

    /** Takes the network's hash as text, like the conditions for the other tables. */
    private static final String OF_NETWORK = NetworkNumbers.MATCHES.replace("?", "unhex(?)");

    /** Each with the network as its one parameter. */
    private static final List<String> LEAVE = List.of(
            "UPDATE network SET resets = resets + 1 WHERE hash = ?",
            "DELETE FROM nonce_search WHERE network = ?",
            "UPDATE sent SET chain = chain - 1 WHERE " + OF_NETWORK
                    + " AND state IN ('final', 'failed', 'replaced', 'expired')",
            "UPDATE received SET chain = chain - 1 WHERE " + OF_NETWORK,
            "UPDATE payout SET chain = chain - 1 WHERE network = ?",
            "DELETE FROM unknown_transaction WHERE network = ?",
            "DELETE FROM refunded_sale WHERE network = ?",
            "DELETE FROM mined_refund WHERE network = ?",
            "UPDATE sent SET former_key = idempotency_key, idempotency_key = NULL" + " WHERE " + OF_NETWORK
                    + " AND idempotency_key IS NOT NULL AND NOT " + MAY_BE_MINED,
            "UPDATE approval SET idempotency_key = NULL WHERE network = ? AND idempotency_key IS NOT NULL"
                    + " AND unhex(transfer_id) IN (SELECT id FROM sent WHERE former_key IS NOT NULL)",
            "UPDATE payout SET former_key = idempotency_key, idempotency_key = ' ' || id"
                    + " WHERE network = ? AND former_key IS NULL AND NOT EXISTS (SELECT 1 FROM payout_transfer"
                    + " JOIN (SELECT id AS line_id FROM sent WHERE " + MAY_BE_MINED + ") AS line"
                    + " ON line_id = transfer_id WHERE payout_id = payout.id)");

    /**
     * Selects the final transfers above the last one of their chain that has rejoined. A transfer that failed at the
     * reset proves no return, because the new chain may have mined it. Both parameters are the network.
     */
    static final String MISSING_AFTER_RETURN =
            """
         WHERE id IN (SELECT former.id FROM sent AS former JOIN (
            SELECT resets_before, MAX(height) AS height FROM sent
            WHERE %1$s AND chain = 0 AND state = 'final' AND resets_before IS NOT NULL
                AND NOT %2$s
            GROUP BY resets_before) AS rejoined ON former.resets_before = rejoined.resets_before
        WHERE former.%1$s AND former.chain < 0 AND former.state = 'final' AND former.height > rejoined.height)
        """.formatted(NetworkNumbers.MATCHES, TransferFlag.WAS_UNPAID.isSetSql());

    private FormerChain() {}

    /** The network was reset: all that ended before belongs to its former chain. */
    static void leave(Sql sql, WalletDatabase database, BlockHash network) throws SQLException {

        database.listener().networkReset(sql, network);
        sql.update(
                "UPDATE sent SET resets_before = (SELECT resets FROM network WHERE hash = ?)" + SentPayments.OF_NETWORK
                        + " AND resets_before IS NULL",
                network.toHex(),
                network);
        for (String step : LEAVE) {
            sql.update(step, network.toHex());
        }
    }

    /**
     * Moves payments in newly connected blocks back to the current chain, for example when a lost chain returns. They
     * regain their idempotency keys, even if the keys were reused meanwhile.
     */
    static void rejoin(Sql sql, WalletDatabase database, BlockHash network, List<FollowedBlock> connected)
            throws SQLException {
        String returned = NetworkNumbers.MATCHES + " AND chain < 0 AND state = 'final' AND block IN "
                + Sql.placeholders(connected.size());
        List<Object> parameters = List.of(network, FollowedBlockRows.hashes(connected));
        if (connected.isEmpty() || sql.number("SELECT 1 FROM sent WHERE " + returned + " LIMIT 1", parameters) == 0) {
            return;
        }
        database.listener()
                .endedTransfersChange(
                        sql, sql.query(TransferRows.SELECT + " WHERE " + returned, TransferRows::read, parameters));
        String payouts = "chain < 0 AND id IN (SELECT payout_id FROM payout_transfer WHERE transfer_id IN"
                + " (SELECT id FROM sent WHERE " + returned + "))";
        for (String step : List.of(
                "UPDATE payout SET former_key = idempotency_key, idempotency_key = ' ' || id WHERE"
                        + " (network, wallet_id, idempotency_key) IN"
                        + " (SELECT network, wallet_id, former_key FROM payout WHERE " + payouts + ")",
                "UPDATE payout SET idempotency_key = COALESCE(former_key, idempotency_key), former_key = NULL, chain = 0"
                        + " WHERE " + payouts,
                "UPDATE sent SET former_key = idempotency_key, idempotency_key = NULL WHERE"
                        + " idempotency_key IS NOT NULL AND (idempotency_key, wallet_id, network) IN"
                        + " (SELECT former_key, wallet_id, network FROM sent WHERE " + returned + ")",
                "UPDATE sent SET idempotency_key = COALESCE(former_key, idempotency_key), former_key = NULL,"
                        + " chain = 0 WHERE " + returned)) {
            sql.update(step, parameters);
        }
    }
}
