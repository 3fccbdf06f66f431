package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores what is undone of sales, and the cards that need more work. Safe for concurrent threads and replicas. */
public interface RefundStore {

    /** The points of one asset in one account. */
    record Holding(BlockHash network, AssetId asset, PublicKey account) {

        static Holding of(Sale.Terms terms) {
            return new Holding(terms.network(), terms.asset(), terms.holder());
        }

        Holding in(PublicKey other) {
            return new Holding(network, asset, other);
        }
    }

    /** The next refund of a sale as it was read. */
    record Addition(Sale sale, SaleRefund refund) {}

    /** A transaction that a refund or a revocation names, and the account whose lots that has changed. */
    record Named(Holding holding, TransactionId sale, TransactionId reversal) {}

    /**
     * Where a recovery moves the points of an account.
     *
     * @param isOutdated whether the account has been unfrozen since. Only earlier refunds have followed that recovery
     */
    record Successor(PublicKey account, boolean isMoving, boolean isOutdated) {}

    /** The refunds of a holding by the ids of their sales. Both are oldest first. */
    Map<String, List<SaleRefund>> refunds(Holding holding);

    /**
     * Adds all refunds or none, and makes the holding due.
     *
     * @param seen how many refunds the holding had when these were planned; null if they do not depend on those
     * @throws TransferRefusedException if the holding or one of the sales has got another refund since it was read
     */
    void add(Holding holding, @Nullable Integer seen, List<Addition> additions);

    /** Runs writes of any store in one transaction. */
    void together(Runnable writes);

    /** Returns holdings that need a look, and hides them from other calls until a time. */
    List<Holding> claimDue(BlockHash network, long nowMillis, long untilMillis);

    /** How often a holding was made due. Empty if it has neither a debt nor an unfinished refund. */
    Optional<Long> wakes(Holding holding);

    /** Ends the looks, unless it was made due again. A credit makes it due if it owes something. */
    void rest(Holding holding, long wakes, boolean owes);

    /** Pauses the looks until a time, unless it was made due again. */
    void postpone(Holding holding, long wakes, long untilMillis);

    /** Empty without a recovery, and if recoveries name different accounts. Outdated ones count only without others. */
    Optional<Successor> successor(Holding holding);

    /** Passes the refunds of a holding, and so its debts, to another account. */
    void move(Holding holding, PublicKey account);

    /** Returns reversals in blocks whose sales were not looked up, and hides them from other calls until a time. */
    List<Named> claimNamed(BlockHash network, long nowMillis, long untilMillis);

    void markRead(Named named);

    /** Whether a reversal in a block names one of these transactions, and is not marked as read. */
    boolean hasUnread(BlockHash network, AssetId asset, List<TransactionId> named);

    /** Whether any reversal is not marked as read. */
    boolean hasAnyUnread(BlockHash network);

    /** The ids of a holding's sales, newest first. */
    List<String> sales(Holding holding);
}
