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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the database knows of the chain: followed blocks, used nonces and mined refunds. {@link TransferStore} writes
 * most of this data. Thread-safe. Every method throws {@link DatabaseException} when the storage fails.
 */
public interface ChainStore {

    /** Finds the requests behind transactions, also behind replaced ones. Unpaid transfers are left out. */
    Map<TransactionId, Transfer.Request> requestsOf(BlockHash network, List<Transaction> transactions);

    /** Stores a sale that is to be refunded. */
    void noteSale(BlockHash network, Redemption sale, FollowedBlock block);

    /** Stores the reversals of a transaction that a node has in its blocks. */
    void noteReversals(BlockHash network, AssetId asset, TransactionId sale, List<ReversalView> found);

    /** What each transaction in a block has undone of some others, in the order of the blocks that the wallet has read. */
    List<ReversalView> reversalsOf(BlockHash network, AssetId asset, Set<TransactionId> sales);

    /** The index of one of those transactions in its block, if the wallet has read that block. */
    Optional<Integer> positionOf(BlockHash network, AssetId asset, Set<TransactionId> sales, TransactionId reversal);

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

    /** The latest disagreement. It changes whenever forgotten transactions are added. */
    Optional<DivergenceNotice> lastDivergence(BlockHash network);

    /** The highest stored block at or below a height. The forgotten transactions up to it are stored. */
    Optional<FollowedBlock> followedUpTo(BlockHash network, long height);

    /** The height of the last stored block; 0 without one. */
    default long followedHeight(BlockHash network) {
        return followedUpTo(network, Long.MAX_VALUE).map(FollowedBlock::height).orElse(0L);
    }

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
}
