package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.Counterparties;
import java.util.List;

/** The forgotten transactions as a list of work: each is searched once for a sale. Safe for threads and replicas. */
public interface ForgottenTransactions {

    /** Whether the database has any. Concurrent calls share a query. */
    boolean exist(BlockHash network);

    long unexamined(BlockHash network);

    List<Transaction> listUnexamined(BlockHash network);

    /** Whether one that is not examined yet has this sender or counterparty. */
    boolean hasUnexamined(BlockHash network, PublicKey account);

    /** Returns transactions that are not examined yet, and hides them from other calls until a time. */
    List<Transaction> claimDue(BlockHash network, long nowMillis, long untilMillis);

    /** Ends the work on a claimed transaction, unless {@link #examineAgain} has asked for it meanwhile. */
    void markExamined(TransactionId transaction);

    /** Makes the transactions with this {@link Counterparties#first counterparty} due. */
    void examineAgain(PublicKey counterparty);

    /** The transactions of any sender with this counterparty. */
    List<Transaction> with(BlockHash network, PublicKey counterparty);
}
