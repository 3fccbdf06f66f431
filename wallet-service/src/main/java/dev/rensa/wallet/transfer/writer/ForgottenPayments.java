package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tells the writer whether the ledger has already paid a request that the database does not know. That happens only if
 * the database went back, or if the keys have paid elsewhere. Normally no method finds a payment, and no transfer
 * waits. Owned by the writer thread.
 */
public interface ForgottenPayments {

    /** Creates the parts of a new {@link WriterState} that belong to recovery. */
    interface Factory {

        /** Any thread may call {@code resume}, which advances the waiting transfers of a sender. */
        ForgottenPayments create(
                TransferJournal journal, AccountLeases leases, NonceSync nonceSync, Consumer<PublicKey> resume);

        NonceMismatch newMismatch();
    }

    /**
     * Refuses a request if a forgotten transaction has used its idempotency key for other content. This only gives the
     * client an early answer: {@link #compare} decides before a nonce is assigned.
     */
    void requireUnusedKey(List<Transfer> request, boolean hasClient);

    /**
     * Runs a planner again that has refused a request. Transfers that are paid already now need no funds.
     *
     * @param planner takes a test for the transfers that are paid already
     */
    List<Transfer> planAfterRefusal(
            List<Transfer> request, AccountView view, Function<Predicate<Transfer>, List<Transfer>> planner);

    /** The positions of the transfers that no forgotten transaction has paid in full. Absent while that is undecided. */
    Optional<Set<Integer>> unpaid(List<Transfer> request, AccountView view);

    /** Whether a forgotten transaction of an account's wallet has one of these marks. Absent while that is undecided. */
    Optional<Boolean> hasMarked(Account payer, List<Hash> marks, AccountView view);

    /** The forgotten transactions from a sender to a recipient. Refuses with {@code busy} while some may be missing. */
    List<Transaction> between(PublicKey sender, PublicKey recipient, AccountView view);

    /** Like {@link #between} for a caller that refuses its request if it finds nothing. */
    List<Transaction> beforeRefusal(PublicKey sender, PublicKey counterparty, AccountView view);

    /** Whether the database has every transaction of a sender. If not, the wallet begins to look for the others. */
    boolean knowsAllTransactions(PublicKey sender, AccountView view);

    /** Compares accepted transfers with the forgotten transactions. The result may omit transfers without a match. */
    Map<TransferId, ForgottenMatch> compare(List<Transfer> accepted);

    /** Whether the lack of a match proves that no forgotten transaction has paid the transfer. */
    boolean isConclusive(Transfer transfer);

    /** Whether a transfer must wait for its nonce, because the wallet still compares its database with the ledger. */
    boolean mustWait(Transfer transfer);

    /** Whether no payment may be signed, because a key or a card that has ordered it may have been revoked. */
    boolean awaitsReview();

    /** The sentence that a waiting transfer shows. */
    String reasonForWaiting();

    /** Loads the forgotten transactions that any replica has announced since the last call. */
    void refresh();

    /** Loads the forgotten transactions, also if none was announced. */
    void reload();
}
