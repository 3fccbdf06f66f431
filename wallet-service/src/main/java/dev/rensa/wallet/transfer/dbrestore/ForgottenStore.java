package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.Transfer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the forgotten transactions, and an operator's release of accounts. The shop also uses the transactions as a
 * work queue: it examines each transaction once for a sale. Safe for threads and replicas.
 */
public interface ForgottenStore {

    /** Whether the database has any forgotten transaction. Concurrent calls share a query. */
    boolean exist(BlockHash network);

    long unexamined(BlockHash network);

    List<Transaction> listUnexamined(BlockHash network);

    /** Whether an unexamined transaction has this sender or counterparty. */
    boolean hasUnexamined(BlockHash network, PublicKey account);

    /** Returns transactions that are not examined yet, and hides them from other calls until a time. */
    List<Transaction> claimDue(BlockHash network, long nowMillis, long untilMillis);

    /** Ends the work on a claimed transaction, unless {@link #examineAgain} has asked for it meanwhile. */
    void markExamined(TransactionId transaction);

    /** Makes the transactions with this {@link Counterparties#first counterparty} due. */
    void examineAgain(PublicKey counterparty);

    /** The transactions of any sender with this counterparty. */
    List<Transaction> with(BlockHash network, PublicKey counterparty);

    /** The senders of forgotten transactions. */
    List<Account> senders(BlockHash network);

    /**
     * Adds forgotten transactions of older blocks.
     *
     * @param blockMillis the times of their blocks. A transaction without one counts against no daily limit
     */
    void add(List<Transaction> transactions, Map<TransactionId, Long> blockMillis, Divergence divergence);

    List<TransactionId> idsOf(BlockHash network, PublicKey sender, int limit);

    /** The forgotten transactions of a sender by their nonces. It decodes all of them. */
    Map<Long, List<TransactionId>> noncesOf(BlockHash network, PublicKey sender);

    /** For each sender, the recipients of more than a number of its forgotten transactions. */
    Map<PublicKey, Set<PublicKey>> frequentRecipients(BlockHash network, int above);

    List<Transaction> byId(BlockHash network, Collection<TransactionId> ids);

    /** The forgotten transactions from a sender to any of the recipients. */
    List<Transaction> between(BlockHash network, PublicKey sender, Set<PublicKey> recipients);

    /** A sender's transfers from a nonce on that were signed, and have ended unpaid. */
    List<Transfer> endedFrom(BlockHash network, PublicKey sender, long nonce);

    /** Whether the operator has let this account pay although the wallet lacks some of its transactions. */
    boolean isReleased(BlockHash network, PublicKey sender);

    /** Releases the accounts that exist at a time, and customers who return later. Null revokes the release. */
    void setReleased(BlockHash network, @Nullable Long atMillis);

    /** The number of unsigned transfers of all replicas that wait for a reason. */
    int waitingFor(BlockHash network, String reasonCode);

    /** The highest block that the search for a nonce has not read. Empty if no such search is under way. */
    Optional<Long> searchPosition(BlockHash network, PublicKey sender, long nonce);

    void setSearchPosition(BlockHash network, PublicKey sender, long nonce, long height);

    /** Ends a sender's searches up to a nonce. */
    void endSearches(BlockHash network, PublicKey sender, long nonce);

    /** Lets all searches begin again at the newest block. */
    void restartSearches(BlockHash network);

    /**
     * A rollback of the database whose pending transactions are not settled.
     *
     * @param skipsMissingNodes whether the operator has given up the own nodes that do not report
     */
    record Rollback(long number, boolean skipsMissingNodes) {}

    Optional<Rollback> openRollback();

    /** Does nothing if a later rollback was noticed since. */
    void endRollback(Rollback rollback);

    /** Gives up the missing nodes of the open rollback. Returns false if there is none. */
    boolean skipMissingNodes();

    /** The names of the own nodes that DNS has listed lately. */
    Set<String> ownNodeNames(BlockHash network);

    void setOwnNodeNames(BlockHash network, Set<String> names);
}
