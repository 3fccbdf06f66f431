package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Predicate;

/**
 * Transactions that wait to be mined, ordered by nonce for each sender. <i>Pending</i> ones can be mined now.
 * <i>Queued</i> ones wait for a nonce or for funds. There are limits on total bytes, transactions per sender, nonce gap
 * and age. A rejection names the limit that was reached.
 *
 * <p>Only the writer thread changes the mempool and selects from it. Methods that say so may be called from any thread.
 */
public final class Mempool {

    private final ChainView chain;
    private final MempoolLimits limits;
    private final MempoolListener listener;
    private final ConcurrentMap<PublicKey, SenderQueue> senders = new ConcurrentHashMap<>();
    private final PoolIndex index = new PoolIndex();
    private final AdmissionPlanner planner;
    private final MempoolPages pages = new MempoolPages(index, senders);
    private final RecentFates fates = new RecentFates();
    private final RecentBlocks recentBlocks;
    private final FeeLadder ladder;

    /** Promotions of the step in progress, reported once the step is done. */
    private final Set<PooledTransaction> promoted = new LinkedHashSet<>();

    /** Time of the step in progress. */
    private long nowMillis;

    private long nextSequence;
    private int pendingCount;
    private volatile MempoolView view;

    public Mempool(ChainView chain, MempoolLimits limits, MempoolListener listener) {
        this.chain = chain;
        this.limits = limits;
        this.listener = listener;
        this.planner = new AdmissionPlanner(chain, limits, index);
        int blockBytes = chain.genesis().maxBlockBytes();
        this.recentBlocks = new RecentBlocks(blockBytes);
        this.ladder = new FeeLadder(index, recentBlocks, blockBytes);
        this.view = makeView();
    }

    /**
     * Cheap checks before the expensive one of the signature. From any thread, so the answer may be a block old;
     * {@link #admit} checks again.
     */
    public Optional<Rejection> precheck(Transaction transaction) {
        return planner.precheck(transaction, senders.get(transaction.sender()));
    }

    /** Takes a transaction, whose signature was checked, or refuses it. */
    public Admission admit(Transaction transaction, long now) {
        if (index.find(transaction.id()) != null) {
            return new Admission.Known();
        }
        beginStep(now);
        AdmissionPlan plan = planner.plan(transaction, queueOf(transaction.sender()));
        Admission admission = switch (plan) {
            case AdmissionPlan.Refuse(Rejection rejection) -> new Admission.Refused(rejection);
            case AdmissionPlan.Take take -> {
                boolean pending = take(transaction, take);
                listener.admitted(transaction, pending);
                yield admission(pending, take.queue());
            }
        };
        finishStep();
        return admission;
    }

    /**
     * Returns the result and the evictions that {@link #admit} would cause, without changing anything. The signature
     * must have been checked.
     */
    public Trial tryOut(Transaction transaction) {
        if (contains(transaction.id())) {
            return Trial.of(new Admission.Known());
        }
        SenderQueue queue = queueOf(transaction.sender());
        return switch (planner.plan(transaction, queue)) {
            case AdmissionPlan.Refuse(Rejection rejection) -> Trial.of(new Admission.Refused(rejection));
            case AdmissionPlan.Take(var _, var replaced, var victims, var _) ->
                new Trial(
                        // The plan has verified the funds, so only an earlier nonce can be missing.
                        admission(transaction.nonce() <= queue.pendingEnd(), queue),
                        Optional.ofNullable(replaced)
                                .map(entry -> entry.transaction().id()),
                        victims.stream().map(entry -> entry.transaction().id()).toList());
        };
    }

    /** Records a rejection, so that it can be explained later. */
    public void noteRefusal(TransactionId id, Rejection rejection, long now) {
        fates.add(id, new Fate(rejection, false, now, Optional.empty()));
    }

    /**
     * Follows the chain. Must be called for every change before anything else is admitted. Mined transactions leave,
     * and so do those in conflict with them or past their last height; undone ones return, oldest first; queued ones
     * that now have their nonce and funds become pending. The cost grows with the change, not with the mempool.
     */
    public void chainChanged(ChainChange change, long now) {
        beginStep(now);
        recentBlocks.follow(change);
        // A node that catches up has an empty mempool, so skip the lookup of each mined transaction.
        FollowedChange followed =
                senders.isEmpty() && change.disconnected().isEmpty() ? FollowedChange.NONE : FollowedChange.of(change);
        for (PublicKey account : followed.accounts()) {
            SenderQueue queue = senders.get(account);
            if (queue != null) {
                follow(queue, followed);
            }
        }
        for (Transaction transaction : followed.abandoned()) {
            restore(transaction, followed);
        }
        dropOutdated();
        finishStep();
    }

    /** Checks every sender again after a snapshot has replaced all accounts. */
    public void baseInstalled(long now) {
        beginStep(now);
        List.copyOf(senders.values()).forEach(queue -> follow(queue, FollowedChange.NONE));
        dropOutdated();
        finishStep();
    }

    private void dropOutdated() {
        for (PooledTransaction expired : index.expiredAt(chain.head().height() + 1)) {
            evict(
                    expired,
                    RejectionReason.EXPIRED,
                    "it was valid until height " + expired.transaction().validUntil()
                            + " and was not mined in time: sign it again with a later height");
        }
    }

    /** Drops transactions that have waited longer than the limit. */
    public void expire(long now) {
        beginStep(now);
        for (PooledTransaction old : index.olderThan(now - limits.expiryMillis())) {
            evict(
                    old,
                    RejectionReason.EXPIRED,
                    "it waited for longer than this node keeps transactions: rensa.mempool.expiry is "
                            + limits.expiryMillis() / 1_000 + " s. Send it again, perhaps with a higher fee");
        }
        finishStep();
    }

    /**
     * A valid sequence on top of the head: at each step the one with the highest fee per byte among those that are next
     * for their senders. A transaction that cannot be applied is left out, with the later ones of its sender.
     *
     * @param maxBytes maximum number of bytes of all together
     */
    public List<Transaction> select(int maxBytes) {
        return new Selection(chain.stateForWriter(), maxBytes)
                .choose(index.byFee().values());
    }

    /** Whether the transaction is in the mempool. From any thread. */
    public boolean contains(TransactionId id) {
        return index.find(id) != null;
    }

    /** From any thread. */
    public Optional<Transaction> find(TransactionId id) {
        return findPooled(id).map(PooledTransaction::transaction);
    }

    /** A transaction with its mempool state. From any thread. */
    public Optional<PooledTransaction> findPooled(TransactionId id) {
        return Optional.ofNullable(index.find(id));
    }

    /** Statistics of the mempool. From any thread. */
    public MempoolView view() {
        return view;
    }

    /** A summary of a sender's waiting transactions; empty if there are none. From any thread. */
    public Optional<SenderView> sender(PublicKey key) {
        return Optional.ofNullable(senders.get(key)).map(SenderQueue::view);
    }

    /** A page of the mempool. From any thread; concurrent changes may be visible. */
    public PoolPage page(PageQuery query) {
        return pages.page(query);
    }

    /** The outcome of a transaction that neither waits nor is mined, if it is remembered. From any thread. */
    public Optional<Fate> fate(TransactionId id) {
        return Optional.ofNullable(fates.find(id));
    }

    /** The position of a pending transaction in the fee order, counting at most 20,000 before it. From any thread. */
    public BlockQueue queueBefore(PooledTransaction entry) {
        return BlockQueue.of(entry, index.byFee().values(), chain.genesis().maxBlockBytes(), BlockQueue.MAX_WALKED);
    }

    /** The fee estimates, the soonest first. From any thread; the cost grows with the mempool. */
    public List<FeeEstimate> estimateFees() {
        return ladder.estimate(planner.minimumFee(), view.minimumFee());
    }

    public MempoolLimits limits() {
        return limits;
    }

    /** Counts additions and removals, so it changes whenever the content does. Writer thread only. */
    public long changes() {
        return index.changes();
    }

    /** All waiting transactions, each sender's in nonce order. They are all accepted if offered again in this order. */
    public List<Transaction> snapshotForSaving() {
        return senders.values().stream()
                .flatMap(queue -> queue.all().stream())
                .map(PooledTransaction::transaction)
                .toList();
    }

    /**
     * Walks over everything that waits, each sender's in order of nonce, without a copy of it all. Later changes may or
     * may not be visible. Writer thread only, at any time.
     */
    public Iterator<Transaction> walk() {
        return senders.values().stream()
                .flatMap(queue -> queue.all().stream())
                .map(PooledTransaction::transaction)
                .iterator();
    }

    /**
     * Visits the waiting transactions, highest fee per byte first, until the visitor stops. From any thread.
     *
     * @return whether it saw all
     */
    public boolean visit(Predicate<Transaction> wantsMore) {
        for (PooledTransaction entry : index.byFee().values()) {
            if (!wantsMore.test(entry.transaction())) {
                return false;
            }
        }
        return true;
    }

    private SenderQueue queueOf(PublicKey sender) {
        SenderQueue present = senders.get(sender);
        return present == null ? new SenderQueue(chain.account(sender)) : present;
    }

    /** Applies the plan and returns whether the transaction is pending. */
    private boolean take(Transaction transaction, AdmissionPlan.Take plan) {
        for (PooledTransaction victim : plan.victims()) {
            if (victim == plan.beyondSenderLimit()) {
                evict(
                        victim,
                        RejectionReason.SENDER_LIMIT,
                        "it was evicted for a transaction with an earlier nonce: rensa.mempool.max-per-sender is "
                                + limits.maxPerSender()
                                + ". Send it again once some of this sender's transactions are mined");
            } else {
                evict(
                        victim,
                        RejectionReason.MEMPOOL_FULL,
                        "it was evicted for transactions with higher fees: rensa.mempool.max-bytes is "
                                + limits.maxBytes()
                                + ". Send it again later or with a higher fee; GET /fees shows current fees");
            }
        }
        SenderQueue queue = plan.queue();
        senders.put(transaction.sender(), queue);
        PooledTransaction entry = new PooledTransaction(transaction, queue, nextSequence++, nowMillis);
        PooledTransaction replaced = queue.put(entry);
        if (replaced != null) {
            index.remove(replaced);
            reportReplaced(replaced.transaction(), transaction);
        }
        index.add(entry);
        settle(queue);
        promoted.remove(entry);
        return entry.isPending();
    }

    private static Admission admission(boolean pending, SenderQueue queue) {
        return pending ? new Admission.Pending() : new Admission.Queued(queue.pendingEnd());
    }

    private void reportReplaced(Transaction replaced, Transaction by) {
        fates.add(
                replaced.id(),
                new Fate(
                        new Rejection(
                                RejectionReason.REPLACED,
                                "it was replaced by transaction " + by.id()
                                        + ", which has the same sender, the same nonce " + by.nonce()
                                        + " and a higher fee"),
                        true,
                        nowMillis,
                        Optional.of(by.id())));
        listener.replaced(replaced, by);
    }

    private void evict(PooledTransaction entry, RejectionReason reason, String detail) {
        SenderQueue queue = entry.queue();
        queue.remove(entry);
        index.remove(entry);
        settle(queue);
        promoted.remove(entry);
        reportRemoved(entry.transaction(), new Rejection(reason, detail));
    }

    private void reportRemoved(Transaction transaction, Rejection cause) {
        fates.add(transaction.id(), new Fate(cause, true, nowMillis, Optional.empty()));
        listener.evicted(transaction, cause.reason());
    }

    private void follow(SenderQueue queue, FollowedChange change) {
        for (PooledTransaction obsolete : queue.advance(chain.account(queue.sender()))) {
            index.remove(obsolete);
            Transaction transaction = obsolete.transaction();
            if (!change.connects(transaction.id()) && !planner.isMined(transaction)) {
                reportRemoved(
                        transaction,
                        new Rejection(
                                RejectionReason.NONCE_TOO_LOW,
                                "another transaction of the same sender with nonce " + transaction.nonce()
                                        + " was mined, so this one can never be mined"));
            }
        }
        settle(queue);
    }

    private void restore(Transaction transaction, FollowedChange change) {
        if (change.connects(transaction.id()) || contains(transaction.id()) || planner.isMined(transaction)) {
            return;
        }
        switch (planner.plan(transaction, queueOf(transaction.sender()))) {
            case AdmissionPlan.Refuse(Rejection rejection) -> reportRemoved(transaction, rejection);
            case AdmissionPlan.Take take -> listener.returned(transaction, take(transaction, take));
        }
    }

    private void settle(SenderQueue queue) {
        pendingCount -= queue.view().pendingCount();
        queue.settle(promoted::add);
        pendingCount += queue.view().pendingCount();
        if (queue.isEmpty()) {
            senders.remove(queue.sender());
        }
    }

    private void beginStep(long now) {
        nowMillis = now;
    }

    private void finishStep() {
        promoted.forEach(entry -> listener.promoted(entry.transaction()));
        promoted.clear();
        view = makeView();
    }

    private MempoolView makeView() {
        boolean full = index.bytes() + CoinTransaction.MIN_BYTES > limits.maxBytes();
        Amount minimum = full ? Amount.ofMon(planner.feeToEnter(CoinTransaction.MIN_BYTES)) : planner.minimumFee();
        return new MempoolView(pendingCount, index.size() - pendingCount, index.bytes(), limits.maxBytes(), minimum);
    }
}
