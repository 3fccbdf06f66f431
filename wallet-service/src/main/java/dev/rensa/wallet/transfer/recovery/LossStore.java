package dev.rensa.wallet.transfer.recovery;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.Optional;
import java.util.Set;

/** Stores the last {@link Loss}. A restore writes it together with the rows of its backup. Safe for threads and replicas. */
public interface LossStore {

    Optional<Loss> last();

    /** Records a rollback if the database has lost an administrative change that this process has made or seen. */
    void checkChanges();

    /**
     * Records a rollback if one of these accounts was stored before the database may have gone back, and no other program
     * has used it lately.
     *
     * @param senders the senders of forgotten transactions
     * @param unreadMillis the time of the first block that the database lacked
     * @param beforeMillis when the recovery phase began
     */
    void checkSenders(Set<PublicKey> senders, long unreadMillis, long beforeMillis);

    /** Records a rollback of unknown length, because the ledger knows the wallet of an unused number. */
    void noteLostWallet();

    /** Notes that another program pays from these accounts. */
    void markPaidElsewhere(Set<PublicKey> senders);

    void markCompared(Loss loss);

    /** False if the loss is confirmed already, or no longer the last one. */
    boolean confirm(Loss loss);
}
