package dev.rensa.wallet.store.listener;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.List;

/** Keeps the tables of an application in step with the transfers. Each call runs in the transaction of its cause. */
public interface StoreListener {

    StoreListener NONE = new StoreListener() {};

    /** A transfer has taken one or more steps. */
    default void transferChanged(Sql sql, Transfer after) throws SQLException {}

    /** A transfer has taken a forgotten transaction. */
    default void transferRecognised(Sql sql, Transfer transfer, Transaction forgottenTransaction) throws SQLException {}

    /** Transfers are about to change although they have ended. */
    default void endedTransfersChange(Sql sql, List<Transfer> transfers) throws SQLException {}

    /** Whether the application has a record of a transfer's reversals, so that it need not look them up. */
    default boolean recordsReversalsOf(Transfer transfer) {
        return false;
    }

    default void blocksRead(Sql sql, BlockHash network, BlockEffects effects) throws SQLException {}

    /** The chain has lost a transaction with reversals. */
    default void reversalLost(Sql sql, TransactionId transaction) throws SQLException {}

    default void networkReset(Sql sql, BlockHash network) throws SQLException {}

    default void backupRestored(Sql sql) throws SQLException {}
}
