package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.List;

/** Keeps the shop's tables in step with transfers and blocks. */
public final class ShopRows implements StoreListener {

    @Override
    public void transferChanged(Sql sql, Transfer after) throws SQLException {
        UnpaidSaleSteps.follow(sql, after);
    }

    @Override
    public void transferRecognised(Sql sql, Transfer transfer, Transaction forgottenTransaction) throws SQLException {
        ForgottenEarningRows.ofRecognised(sql, transfer, forgottenTransaction);
    }

    @Override
    public void endedTransfersChange(Sql sql, List<Transfer> transfers) throws SQLException {
        ChangedSales.ofTransfers(sql, transfers);
    }

    @Override
    public boolean recordsReversalsOf(Transfer transfer) {
        return SaleRefund.isOfTill(transfer);
    }

    /** A credit makes the debts of its account due. An account that is in use again leaves its recoveries behind. */
    @Override
    public void blocksRead(Sql sql, BlockHash network, BlockEffects effects) throws SQLException {
        ForgottenEarningRows.ofForgotten(sql, network, effects.forgotten().transactions());
        for (List<String> keys :
                Sql.chunks(effects.credited().stream().map(PublicKey::toHex).toList())) {
            sql.update(
                    "UPDATE card_due SET due_at = 0, wakes = wakes + 1 WHERE account IN "
                            + Sql.placeholders(keys.size()),
                    keys);
        }
        for (StandingKey unfrozen : effects.unfrozen()) {
            sql.update(
                    "UPDATE recovery SET unfrozen = 1 WHERE network = ? AND asset = ? AND holder = ? AND due_at IS NULL",
                    network.toHex(),
                    unfrozen.asset().toHex(),
                    unfrozen.account().toHex());
        }
    }

    /** A sale that shows the transaction keeps it as a failed refund. */
    @Override
    public void reversalLost(Sql sql, TransactionId transaction) throws SQLException {
        sql.update(
                ChangedSales.UPDATE + "id IN (SELECT sale_id FROM sale_refund WHERE found_in = ?)",
                transaction.toHex());
        sql.update(
                "UPDATE sale_refund SET refunded = 0, taken_back = 0, kept = 0, owed = 0, found_in = NULL,"
                        + " failure_code = ?, failure = 'the ledger has lost its block' WHERE found_in = ?",
                LostTransfer.REASON,
                transaction.toHex());
    }

    @Override
    public void networkReset(Sql sql, BlockHash network) throws SQLException {
        ChangedSales.ofNetwork(sql, network);
    }

    @Override
    public void backupRestored(Sql sql) throws SQLException {
        ChangedSales.ofBackup(sql);
    }
}
