package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.Set;

/**
 * Pays transfers again that were final before the ledger went back. Normally there are none, and no method changes
 * anything. Used by the tracker thread, or by the writer thread while the tracker waits.
 */
public interface LostPayments {

    /**
     * Reopens the lost transfers that another replica has left stored as final.
     *
     * @param isOnChain whether the node is on the followed chain
     * @return whether no lost transfer is known to be still stored as final
     */
    boolean reopen(CanonicalChain chain, ChainFollower follower, boolean isOnChain);

    /** Reads the lost transfers. Call this before asking a node, so that the answers include what is paid again. */
    void refresh(BlockHash network, CanonicalChain chain, Task monitor);

    /** Whether a transfer is to be paid again. */
    boolean isOwed(Transfer transfer);

    /**
     * Signs an account's lost transfers again if their deadlines have passed, cancels the unpayable ones, and commits.
     *
     * @return the transfers that must not be submitted yet
     */
    Set<TransferId> renew(WriterState state, AccountQueue queue, AccountView view, ChainFollower follower);

    /** Gives up an account's next lost transfer if the ledger will not accept its operations any more. */
    void review(BlockHash network, PublicKey sender);
}
