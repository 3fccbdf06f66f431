package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Divergence;
import java.util.List;

/** The unknown transactions as a list of work: each is searched once for a sale. Safe for threads and replicas. */
public interface UnknownTransactions {

    /** Returns transactions that are not examined yet, and hides them from other calls until a time. */
    List<Transaction> claimDue(BlockHash network, long nowMillis, long untilMillis);

    /** Ends the work on a claimed transaction, unless {@link #examineAgain} has asked for it meanwhile. */
    void markExamined(TransactionId transaction);

    /** Makes the transactions with this {@link Counterparties#first counterparty} due. */
    void examineAgain(PublicKey counterparty);

    /** The transactions of any sender with this counterparty. */
    List<Transaction> with(BlockHash network, PublicKey counterparty);

    /** Adds transactions of blocks that were read before their sender was an account here. */
    void add(List<Transaction> transactions, Divergence divergence);
}
