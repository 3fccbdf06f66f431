package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The open transfers of one sender. Assigns consecutive nonces and tracks the reserved funds. Owned by the writer
 * thread.
 */
public final class AccountQueue {

    /** Maximum number of gaps to fill at a time. */
    private static final int MAX_GAPS = 100;

    /** REQUESTED, in the order of their acceptance. */
    private final Map<TransferId, Transfer> waiting = new TreeMap<>();

    /** RESERVED to MINED. */
    private final NavigableMap<Long, Transfer> byNonce = new TreeMap<>();

    /** Nonces of transfers that ended unmined. They are reused first. */
    private final TreeSet<Long> freed = new TreeSet<>();

    private long nextNonce;
    private boolean known;
    private @Nullable NonceMismatch mismatch;

    /** Lower nonces are those of final transfers, or were seen in blocks. */
    private long explainedBelow;

    /** An own node has a forgotten transaction with the nonce before this one. The best node may lack it. */
    private long awaitedBelow;

    private long usedMillis;

    private final MonSum waitingCost = new MonSum();

    /** Sum over {@link #byNonce} from this nonce on, kept because every request asks for it. */
    private long summedFrom = -1;

    private MonSum sum = new MonSum();

    private final LotReservations lots = new LotReservations();
    private final LongSupplier ledgerMillis;

    AccountQueue(LongSupplier ledgerMillis) {
        this.ledgerMillis = ledgerMillis;
    }

    /** Whether a node has reported the account. No nonce is assigned before that. */
    boolean isKnown() {
        return known;
    }

    /** Marks the queue as in use. */
    public void use(long now) {
        usedMillis = now;
    }

    boolean isIdleSince(long millis) {
        return usedMillis < millis;
    }

    /** The transfer that has a nonce. */
    public Optional<Transfer> holderOf(long nonce) {
        return Optional.ofNullable(byNonce.get(nonce));
    }

    /** Present while the nodes and the database disagree about the used nonces. */
    public Optional<NonceMismatch> mismatch() {
        return Optional.ofNullable(mismatch);
    }

    /**
     * Whether every used nonce is explained, so that no transaction which the wallet has not seen can pay a request.
     */
    public boolean isReconciled() {
        return known && mismatch == null;
    }

    /** Whether a view has mined nonces that this queue never assigned or saw. */
    private boolean isBehind(AccountView view) {
        return view.nextNonce() > nextNonce;
    }

    /** Whether nodes have pending transactions of this account that no transfer of this queue explains. */
    public boolean hasForeignPending(AccountView view) {
        for (long nonce = Math.max(view.nextNonce(), explainedBelow); nonce < view.pendingNextNonce(); nonce++) {
            Transfer holder = byNonce.get(nonce);
            if (holder == null || !keepsNonce(holder, view)) {
                return true;
            }
        }
        return false;
    }

    /** Whether more transactions wait behind a gap than this queue has there. */
    private boolean hasForeignQueued(AccountView view) {
        long queued = view.pendingTransactions() - (view.pendingNextNonce() - view.nextNonce());
        return queued > 0
                && queued
                        > byNonce.tailMap(view.pendingNextNonce(), true).values().stream()
                                .filter(holder -> keepsNonce(holder, view))
                                .count();
    }

    /**
     * Whether a transfer cannot have passed its nonce on, even in commits that the database has lost. It can if it has
     * expired, or if no node has confirmed its transaction.
     */
    private boolean keepsNonce(Transfer holder, AccountView view) {
        long validUntil = holder.validUntil();
        long validUntilMillis = holder.validUntilMillis();
        return (holder.state() == TransferState.SUBMITTED || holder.state() == TransferState.MINED)
                && (validUntil == 0 || view.height() < validUntil)
                && (validUntilMillis == 0 || ledgerMillis.getAsLong() < validUntilMillis);
    }

    /**
     * Compares the first view of the account with what the database knows. A view that lacks final transfers is a
     * mismatch too: the node lags, or the chain went back and the wallet has not undone them yet.
     */
    void begin(long nonceAfterFinal, AccountView view, Supplier<NonceMismatch> newMismatch) {
        known = true;
        explainedBelow = nonceAfterFinal;
        nextNonce = Math.max(nextNonce, nonceAfterFinal);
        if (view.nextNonce() < nonceAfterFinal
                || hasUnexplainedMined(view)
                || hasForeignPending(view)
                || hasForeignQueued(view)) {
            mismatch = newMismatch.get();
        }
    }

    private boolean hasUnexplainedMined(AccountView view) {
        for (long nonce = explainedBelow; nonce < view.nextNonce(); nonce++) {
            Transfer holder = byNonce.get(nonce);
            if (holder == null || holder.state() != TransferState.MINED || !keepsNonce(holder, view)) {
                return true;
            }
        }
        return false;
    }

    /** Applies a node's view of the account, which may be stale. A used nonce that is free here is a mismatch. */
    void learn(AccountView view, Supplier<NonceMismatch> newMismatch) {
        long used = Math.max(view.nextNonce(), view.pendingNextNonce());
        if (mismatch == null && used > (freed.isEmpty() ? nextNonce : Math.min(nextNonce, freed.first()))) {
            mismatch = newMismatch.get();
        }
        freed.headSet(view.nextNonce()).clear();
    }

    /** Keeps a mismatch until blocks have used all nonces below one. */
    void awaitMined(long nonce, Supplier<NonceMismatch> newMismatch) {
        awaitedBelow = nonce;
        if (mismatch == null && explainedBelow < awaitedBelow) {
            mismatch = newMismatch.get();
        }
    }

    /**
     * Ends the mismatch unless the current view has further forgotten transactions.
     *
     * @param covered a view whose mined transactions the wallet has seen
     * @return whether the mismatch ended
     */
    public boolean resolve(AccountView covered, AccountView current) {
        explainedBelow = covered.nextNonce();
        nextNonce = Math.max(covered.nextNonce(), byNonce.isEmpty() ? 0 : byNonce.lastKey() + 1);
        freed.tailSet(nextNonce).clear();
        if (explainedBelow < awaitedBelow
                || isBehind(current)
                || hasForeignPending(current)
                || hasForeignQueued(current)) {
            return false;
        }
        mismatch = null;
        return true;
    }

    public long explainedBelow() {
        return explainedBelow;
    }

    /** The oldest request, if it waits for the recovery phase. Later ones must not overtake it. */
    public Optional<Transfer> firstBlocked() {
        return waiting.values().stream()
                .filter(each -> !each.isHeld() && !each.isGapFiller())
                .findFirst()
                .filter(each -> each.reasonCode() != null);
    }

    /** The transfer that all others of this account wait for. */
    Optional<Transfer> head() {
        return byNonce.values().stream()
                .filter(each -> each.state() != TransferState.MINED)
                .findFirst()
                .or(() -> waiting.values().stream().findFirst());
    }

    /** The number of transfers that get no nonce because a forgotten transaction may pay them. */
    int heldCount() {
        return mismatch != null
                ? waiting.size()
                : (int) waiting.values().stream()
                        .filter(each -> each.reasonCode() != null)
                        .count();
    }

    /** Mon reserved by transfers that are unpaid at {@code chainNextNonce}, capped at 2⁶³ − 1. */
    public long reservedMon(long chainNextNonce) {
        return reservation(chainNextNonce).mon();
    }

    /** The reserved mon, excluding one transfer. */
    public long reservedForOthers(Transfer transfer, long chainNextNonce) {
        MonSum reservation = reservation(chainNextNonce);
        Long nonce = transfer.nonce();
        if (nonce != null && nonce >= chainNextNonce && isHere(nonce, transfer)) {
            reservation.subtract(transfer.cost());
        }
        return reservation.mon();
    }

    /** The lots reserved by transfers that are unpaid at {@code chainNextNonce}. The caller must not change the result. */
    public OpenOperations reservedLots(long chainNextNonce) {
        return lots.from(chainNextNonce);
    }

    /** Whether it should not wait for the next check of all accounts. */
    boolean needsAttention() {
        return mismatch != null || lots.needsAttention() || firstBlocked().isPresent();
    }

    private MonSum reservation(long chainNextNonce) {
        if (summedFrom != chainNextNonce) {
            summedFrom = chainNextNonce;
            MonSum fresh = new MonSum();
            byNonce.tailMap(chainNextNonce, true).values().forEach(transfer -> fresh.add(transfer.cost()));
            sum = fresh;
        }
        MonSum reservation = new MonSum();
        reservation.addAll(waitingCost);
        reservation.addAll(sum);
        return reservation;
    }

    /** Whether a transfer that is in no block has a lower nonce than {@link #takeNonce} would return. */
    public boolean hasUnminedBeforeNext() {
        return byNonce.headMap(freed.isEmpty() ? nextNonce : freed.first()).values().stream()
                .anyMatch(each -> each.state() != TransferState.MINED);
    }

    boolean hasFreedNonce() {
        return known && !freed.isEmpty();
    }

    /** The lowest nonce that is free. */
    long takeNonce() {
        if (!known) {
            throw new IllegalStateException("cannot assign a nonce before a node has reported the account");
        }
        Long free = freed.pollFirst();
        return free != null ? free : nextNonce++;
    }

    /** Indexes a transfer by its state. */
    void add(Transfer transfer) {
        lots.add(transfer);
        Long nonce = transfer.nonce();
        if (transfer.state() == TransferState.REQUESTED) {
            waiting.put(transfer.id(), transfer);
            waitingCost.add(transfer.cost());
        } else if (transfer.state().isOpen() && nonce != null) {
            byNonce.put(nonce, transfer);
            freed.remove(nonce);
            nextNonce = Math.max(nextNonce, nonce + 1);
            if (nonce >= summedFrom) {
                sum.add(transfer.cost());
            }
        }
    }

    /** Gives back the nonce of a transfer that will never be mined. */
    public void free(long nonce) {
        freed.add(nonce);
    }

    /**
     * Nonces that no transfer of ours has, although later ones wait for them. Forgotten transactions behind a gap count
     * too, because the transfers that they hold up could wait forever.
     */
    public List<Long> gaps(AccountView view) {
        long from = Math.max(view.nextNonce(), view.pendingNextNonce());
        long end = byNonce.isEmpty() ? 0 : byNonce.lastKey();
        if (mismatch != null && !waiting.isEmpty()) {
            end = Math.max(end, Math.max(awaitedBelow, hasForeignQueued(view) ? from + 1 : 0));
        }
        List<Long> gaps = new ArrayList<>();
        for (long nonce = from; nonce < end && gaps.size() < MAX_GAPS; nonce++) {
            if (!byNonce.containsKey(nonce)) {
                gaps.add(nonce);
            }
        }
        return gaps;
    }

    public List<Transfer> waiting() {
        return List.copyOf(waiting.values());
    }

    /** RESERVED, in the order of their nonces. */
    public List<Transfer> reserved() {
        return byNonce.values().stream()
                .filter(transfer -> transfer.state() == TransferState.RESERVED)
                .toList();
    }

    /** SIGNED and SUBMITTED, in the order of their nonces. */
    public List<Transfer> underWay() {
        return byNonce.values().stream()
                .filter(transfer -> transfer.state().isUnderWay())
                .toList();
    }

    /** Whether no round has anything to do for it. */
    boolean isAtRest() {
        return isEmpty() && !needsAttention();
    }

    boolean isEmpty() {
        return waiting.isEmpty() && byNonce.isEmpty();
    }

    void remove(Transfer transfer) {
        lots.remove(transfer);
        Long nonce = transfer.nonce();
        if (transfer.state() == TransferState.REQUESTED) {
            if (waiting.remove(transfer.id()) != null) {
                waitingCost.subtract(transfer.cost());
            }
        } else if (nonce != null && isHere(nonce, transfer)) {
            byNonce.remove(nonce);
            if (nonce >= summedFrom) {
                sum.subtract(transfer.cost());
            }
        }
    }

    /** The nonce of an ended transfer may now belong to another transfer. */
    private boolean isHere(long nonce, Transfer transfer) {
        Transfer present = byNonce.get(nonce);
        return present != null && present.id().equals(transfer.id());
    }
}
