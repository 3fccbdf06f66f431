package dev.rensa.wallet.transfer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.key.Account;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what is needed to compare the database with the chain. {@link TransferStore} writes most of it. Thread-safe. Every
 * method throws {@link DatabaseException} when the storage fails.
 */
public interface ReconciliationStore {

    /** Finds the requests behind transactions, also behind replaced ones. Ended and packed transfers are left out. */
    Map<TransactionId, Transfer.Request> requestsOf(BlockHash network, List<Transaction> transactions);

    /** Stores a sale that is to be refunded. */
    void noteSale(BlockHash network, Redemption sale, FollowedBlock block);

    /** Stores the reversals of a transaction that a node has in its blocks. */
    void noteReversals(BlockHash network, AssetId asset, TransactionId sale, List<ReversalView> found);

    /** What each transaction in a block has undone of some others, the oldest first. */
    List<ReversalView> reversalsOf(BlockHash network, AssetId asset, Set<TransactionId> sales);

    /** Who paid a sale with which nonce, and the block that had it when it was last noted. */
    record NotedSale(PublicKey payer, long nonce, FollowedBlock block) {}

    Optional<NotedSale> notedSale(BlockHash network, AssetId asset, TransactionId sale);

    /** A noted sale with its refunds, also those that blocks have got since. */
    SaleRefunds refundsOf(BlockHash network, AssetId asset, TransactionId sale);

    /** How often a network was reset. A reset frees the idempotency keys. */
    long resets(BlockHash network);

    /** The nonce after that of a sender's last final transfer on the current chain; 0 without one. */
    long nonceAfterFinal(BlockHash network, PublicKey sender);

    /** The nonce after the highest one of a sender's open transfers; 0 without one. */
    long nonceAfterOpen(BlockHash network, PublicKey sender);

    /** Those of the transactions that a paying account sent, and that are stored neither with a transfer nor as forgotten. */
    List<Transaction> unrecorded(BlockHash network, List<Transaction> transactions);

    /** The senders of forgotten transactions. */
    List<Account> sendersOfForgotten(BlockHash network);

    /** Adds forgotten transactions of older blocks. */
    void addForgotten(List<Transaction> transactions, Divergence divergence);

    List<TransactionId> forgottenIds(BlockHash network, PublicKey sender, int limit);

    /** The forgotten transactions of a sender by their nonces. It decodes all of them. */
    Map<Long, List<TransactionId>> forgottenNonces(BlockHash network, PublicKey sender);

    /** For each sender, the recipients of more than a number of its forgotten transactions. */
    Map<PublicKey, Set<PublicKey>> frequentRecipients(BlockHash network, int above);

    List<Transaction> forgottenById(BlockHash network, Collection<TransactionId> ids);

    /** A sender's transfers from a nonce on that were signed, and have ended unpaid. */
    List<Transfer> endedFrom(BlockHash network, PublicKey sender, long nonce);

    /** Whether the operator has let this account pay although the wallet lacks some of its transactions. */
    boolean isReleased(BlockHash network, PublicKey sender);

    /** Releases the accounts that exist at a time, and customers who return later. Null takes that back. */
    void setReleased(BlockHash network, @Nullable Long atMillis);

    /** The number of unsigned transfers of all replicas that wait for a reason. */
    int waitingFor(BlockHash network, String reasonCode);

    /** The forgotten transactions from a sender to any of the recipients. */
    List<Transaction> forgotten(BlockHash network, PublicKey sender, Set<PublicKey> recipients);

    /** The latest disagreement. It changes whenever forgotten transactions are added. */
    Optional<DivergenceNotice> lastDivergence(BlockHash network);

    /** The highest stored block at or below a height. The forgotten transactions up to it are stored. */
    Optional<FollowedBlock> followedUpTo(BlockHash network, long height);

    /** Whether the forgotten transactions up to the block of a view are stored. */
    default boolean covers(BlockHash network, AccountView view) {
        return followedUpTo(network, view.height())
                .filter(block -> block.hash().toHex().equals(view.block()))
                .isPresent();
    }

    /** Whether the stored blocks reach a height. */
    default boolean covers(BlockHash network, long height) {
        return followedUpTo(network, Long.MAX_VALUE)
                .filter(tip -> tip.height() >= height)
                .isPresent();
    }

    /** Whether a view of a sender has transactions that are not stored. */
    default boolean isBehind(BlockHash network, PublicKey sender, AccountView view) {
        // Open transfers are read first, so that none is missed while it becomes final.
        long stored = Math.max(nonceAfterOpen(network, sender), nonceAfterFinal(network, sender));
        return view.pendingNextNonce() > Math.max(stored, view.nextNonce())
                || (view.nextNonce() > stored && !covers(network, view));
    }

    /** The highest block at or below a height that contains a final transfer or a received payment. */
    Optional<FollowedBlock> paymentBlockUpTo(BlockHash network, long height);

    /** The senders of a few of the last final transfers up to a height, each with its highest nonce among them. */
    Map<PublicKey, Long> latestNonces(BlockHash network, long height);

    /** The network that the wallet has followed last; empty if that is a test network. */
    Optional<BlockHash> served();

    void setServed(Optional<BlockHash> network);

    /** Whether the nodes had another ledger, and none has shown a block of the wallet's since. */
    boolean isDisputed(BlockHash network);

    /** Writes only if the value changes. */
    void setDisputed(BlockHash network, boolean disputed);

    /** Whether another process uses the database. */
    boolean hasReplicaBesides(ReplicaId own);

    /** The final transfers of a former chain that has returned without them. It may read all transfers. */
    List<Transfer> missingAfterReturn(BlockHash network);
}
