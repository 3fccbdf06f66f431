package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one sender by nonce. Those from the account's next nonce up to {@link #pendingEnd} are pending:
 * contiguous, and together covered by the balance. Sums are updated incrementally, so the cost of a step does not
 * depend on the length of the queue.
 *
 * <p>Owned by the writer thread; {@link #view}, {@link #get} and {@link #from} may be read from any thread.
 */
final class SenderQueue {

    private final NonceIndex entries = new NonceIndex();
    private AccountState account;

    /** Lowest nonce that is not pending. */
    private long pendingEnd;

    /** The debits of everything pending; covered by the account once settled. */
    private Reservation reserved = Reservation.NONE;

    /** How many of the transactions have version 2. */
    private int assetCount;

    private long bytes;
    private long queuedBytes;
    private long queuedFees;
    private long revision;
    private long servedAt;
    private volatile SenderView view;

    SenderQueue(AccountState account) {
        this.account = account;
        this.pendingEnd = account.nextNonce();
        this.view = makeView();
    }

    PublicKey sender() {
        return account.key();
    }

    SenderView view() {
        return view;
    }

    AccountState account() {
        return account;
    }

    long pendingEnd() {
        return pendingEnd;
    }

    int size() {
        return entries.size();
    }

    long bytes() {
        return bytes;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** The fees in mon that the queued transactions offer, except the one with this nonce. */
    long queuedFeesExcept(long nonce) {
        PooledTransaction present = nonce < pendingEnd ? null : entries.get(nonce);
        return queuedFees - (present == null ? 0 : present.transaction().fee().mon());
    }

    boolean isEmpty() {
        return size() == 0;
    }

    @Nullable
    PooledTransaction get(long nonce) {
        return entries.get(nonce);
    }

    /** The transaction with a nonce, if it is pending. */
    @Nullable
    PooledTransaction pending(long nonce) {
        return nonce < pendingEnd ? entries.get(nonce) : null;
    }

    boolean hasAssets() {
        return assetCount > 0;
    }

    /** Changes whenever a transaction leaves. An addition does not change what the earlier transactions do. */
    long revision() {
        return revision;
    }

    /** The mempool's sequence number when a block last contained transactions of this sender. */
    long servedAt() {
        return servedAt;
    }

    void served(long sequence) {
        servedAt = sequence;
    }

    /** The one with the highest nonce; the queue must not be empty. */
    PooledTransaction last() {
        return entries.last();
    }

    /** All of them by nonce. */
    List<PooledTransaction> all() {
        return entries.from(0);
    }

    /** The transactions from a nonce on, ascending. */
    List<PooledTransaction> from(long nonce) {
        return entries.from(nonce);
    }

    /** The one with the next lower nonce. */
    @Nullable
    PooledTransaction before(long nonce) {
        return entries.before(nonce);
    }

    /**
     * The debits of all pending transactions, except the one with this nonce. A replacement may use only what they
     * leave. It therefore never displaces later transactions, and the check stays cheap for a long queue.
     */
    Reservation reservedExcept(long nonce) {
        PooledTransaction present = pending(nonce);
        return present == null ? reserved : reserved.without(present.transaction());
    }

    /**
     * Takes a transaction, in place of the one with the same nonce if there is any. {@link #settle} must follow.
     *
     * @param entry one that the account covers beside {@link #reservedExcept} its nonce
     */
    @Nullable
    PooledTransaction put(PooledTransaction entry) {
        PooledTransaction replaced = entries.put(entry);
        count(entry, 1);
        if (replaced != null) {
            countDeparture(replaced);
            if (entry.nonce() < pendingEnd) {
                reserved = reserved.without(replaced.transaction()).with(entry.transaction());
            }
        }
        return replaced;
    }

    /** Removes a transaction; later ones are no longer pending. {@link #settle} must follow. */
    void remove(PooledTransaction entry) {
        while (entry.nonce() < pendingEnd) {
            demoteLast();
        }
        if (entries.remove(entry.nonce())) {
            countDeparture(entry);
        }
    }

    /**
     * Updates the account for a new head and removes obsolete transactions.
     *
     * @return transactions below the account's next nonce: mined, or in conflict with mined ones
     */
    List<PooledTransaction> advance(AccountState newAccount) {
        if (newAccount.nextNonce() < account.nextNonce()) {
            // A reorganisation undid transactions that the pending ones depend on. Recount from the new nonce.
            while (pendingEnd > account.nextNonce()) {
                demoteLast();
            }
            pendingEnd = newAccount.nextNonce();
        }
        List<PooledTransaction> obsolete = entries.removeBelow(newAccount.nextNonce());
        for (PooledTransaction entry : obsolete) {
            countDeparture(entry);
            if (entry.nonce() < pendingEnd) {
                reserved = reserved.without(entry.transaction());
            }
        }
        pendingEnd = Math.max(pendingEnd, newAccount.nextNonce());
        account = newAccount;
        return obsolete;
    }

    /**
     * Marks exactly the contiguous, covered transactions as pending.
     *
     * @param promoted receives each one that was not pending when this was last called
     */
    void settle(Consumer<PooledTransaction> promoted) {
        while (!reserved.isCoveredBy(account)) {
            demoteLast();
        }
        for (PooledTransaction next = entries.get(pendingEnd);
                next != null && reserved.hasRoomFor(next.transaction(), account);
                next = entries.get(pendingEnd)) {
            reserved = reserved.with(next.transaction());
            countQueued(next, -1);
            pendingEnd++;
            if (!wasPending(next.nonce())) {
                promoted.accept(next);
            }
        }
        view = makeView();
    }

    private void countDeparture(PooledTransaction entry) {
        count(entry, -1);
        revision++;
    }

    /** Adds a transaction to the sums, or with the sign -1 subtracts it. */
    private void count(PooledTransaction entry, int sign) {
        assetCount += entry.transaction() instanceof AssetTransaction ? sign : 0;
        bytes += (long) sign * entry.transaction().size();
        if (entry.nonce() >= pendingEnd) {
            countQueued(entry, sign);
        }
    }

    private void countQueued(PooledTransaction entry, int sign) {
        queuedBytes += (long) sign * entry.transaction().size();
        queuedFees += sign * entry.transaction().fee().mon();
    }

    private boolean wasPending(long nonce) {
        return nonce >= view.account().nextNonce() && nonce < view.pendingNextNonce();
    }

    private void demoteLast() {
        pendingEnd--;
        PooledTransaction last = entries.get(pendingEnd);
        if (last == null) {
            throw new IllegalStateException("pending nonces of " + sender() + " are not contiguous at " + pendingEnd);
        }
        reserved = reserved.without(last.transaction());
        countQueued(last, 1);
    }

    private SenderView makeView() {
        return new SenderView(account, reserved.available(account), pendingEnd, size());
    }
}
