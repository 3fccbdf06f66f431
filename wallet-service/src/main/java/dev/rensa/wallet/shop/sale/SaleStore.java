package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores sales, their refunds and the daily sums of tills. Safe for concurrent threads and replicas. */
public interface SaleStore {

    /** Names one daily sum of a till. */
    record Tally(Seller seller, AssetId asset, Day day, LimitKind kind) {}

    /**
     * Adds a sale with its first transfer. False if the shop has one with this order number.
     *
     * @param dueAtMillis when any replica may order the earned points; null if nothing is left to order
     */
    default boolean add(Sale.Terms terms, TransferId first, @Nullable Long dueAtMillis) {
        return addAll(List.of(new NewSale(terms, first, dueAtMillis))).getFirst();
    }

    /** The arguments of {@link #add}. */
    record NewSale(
            Sale.Terms terms, TransferId first, @Nullable Long dueAtMillis) {}

    /** Like {@link #add} for each, in one round trip. */
    List<Boolean> addAll(List<NewSale> sales);

    /** Adds the transfers of a divided spending, in the transaction that adds its sale. */
    void addParts(String id, List<Sale.Part> parts);

    Optional<Sale> find(String id);

    /** The sales of all shops that have an order number. */
    List<Sale> withOrder(BlockHash network, String order);

    /** The sales that have a refund with an idempotency key. */
    List<Sale> withRefundKey(BlockHash network, String key);

    /** Counts amounts in the transaction of some writes, whatever the limits are. */
    void useWith(Map<Tally, Long> units, Runnable writes);

    /** Remembers the key of a request that has no refund of its own, with the refund that its answer has shown. */
    void noteUndoKey(String id, String key, String refund);

    /** The refunds that {@link #noteUndoKey} has stored for a key, by the ids of their sales. */
    Map<String, String> undoneWithKey(String key);

    /** Records the transfer that gives the earned points. If the sale was cancelled, they are taken back. */
    void earn(String id, TransferId transfer);

    /** Records that the points will not be given, unless they were ordered meanwhile. */
    void giveUpEarning(String id, Transfer.Reason reason);

    /** Records why the points cannot be given now, and when to try again. */
    void postponeEarning(String id, Transfer.Reason reason, long untilMillis);

    /** Records that the seller has ended a sale. Points that are not ordered yet are given up. */
    void cancel(String id, String actor, long nowMillis);

    /** Returns divided, cancelled and postponed sales, and hides them from other calls until a time. */
    List<String> claimChecks(long nowMillis, long untilMillis);

    /** Sets the next check of a claimed sale, or none. A sale that has changed its time since the claim keeps it. */
    void checkAgain(String id, long claimedUntilMillis, @Nullable Long atMillis);

    /** Returns sales whose earned points are not ordered, and hides them from other calls until a time. */
    List<String> claimDue(long nowMillis, long untilMillis);

    /** What a daily sum contains of sales that have failed, or were undone on their own day. */
    long freed(Tally tally);

    long used(Tally tally);

    /** Adds to a daily sum, unless it would then exceed the limit. */
    default boolean use(Tally tally, long units, long limit) {
        return useAll(List.of(new Use(tally, units, limit))).getFirst();
    }

    /** The arguments of {@link #use}. */
    record Use(Tally tally, long units, long limit) {}

    /** Like {@link #use} for each in turn, in one round trip. */
    List<Boolean> useAll(List<Use> uses);

    /** The last sales of a wallet's cards, newest first. */
    List<Sale> latest(BlockHash network, WalletId wallet, int limit);

    /** Whether the database had lost a sale, and has it from the ledger. */
    boolean hasReturned(String id);

    /** Whether it is such a sale, and its refunds are not read yet. */
    boolean isReturning(String id);

    /** Those of these sales whose refunds have yet to be read from the ledger. */
    Set<String> awaitingRefunds(List<String> ids);

    /** Gives earned points to a sale that has returned without any. Only then it runs more, in the same transaction. */
    void addEarned(String id, long units, Runnable more);
}
