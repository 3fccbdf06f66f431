package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.PolicyRules;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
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
    private final LedgerClock ledger;
    private final MempoolLimits limits;
    private final MempoolListener listener;
    private final ConcurrentMap<PublicKey, SenderQueue> senders = new ConcurrentHashMap<>();
    private final PoolIndex index;
    private final Projections projections;
    private final AdmissionPlanner planner;
    private final MempoolPages pages;
    private final Departures departures;
    private final RecentBlocks recentBlocks;
    private final FeeLadder ladder;

    /** Promotions of the step in progress, reported once the step is done. */
    private final Set<PooledTransaction> promoted = new LinkedHashSet<>();

    /** Time of the step in progress. */
    private long nowMillis;

    private long nextSequence;
    private int pendingCount;
    private volatile MempoolView view;

    /** A mempool whose ledger time is that of the head. */
    public Mempool(ChainView chain, MempoolLimits limits, MempoolListener listener) {
        this(chain, () -> BlockContext.of(chain.head().header(), chain.genesis()), limits, listener);
    }

    public Mempool(ChainView chain, LedgerClock ledger, MempoolLimits limits, MempoolListener listener) {
        this.ledger = ledger;
        this.chain = chain;
        this.limits = limits;
        this.listener = listener;
        this.index = new PoolIndex(new FreeShare(limits, chain.genesis().minimumFee()));
        this.projections = new Projections(chain, ledger);
        this.planner = new AdmissionPlanner(chain, ledger, limits, index, projections);
        this.pages = new MempoolPages(index, senders);
        this.departures = new Departures(limits, listener);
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
        nowMillis = now;
        AdmissionPlan plan = planner.plan(transaction, queueOf(transaction.sender()));
        Admission admission = switch (plan) {
            case AdmissionPlan.Refuse(Rejection rejection) -> new Admission.Refused(rejection);
            case AdmissionPlan.Take take -> {
                boolean pending = take(transaction, take);
                listener.admitted(transaction, pending);
                yield pending
                        ? new Admission.Pending()
                        : new Admission.Queued(take.queue().pendingEnd());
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
            case AdmissionPlan.Take take -> Trial.of(transaction, take);
        };
    }

    /** Records a rejection, so that it can be explained later. */
    public void noteRefusal(TransactionId id, Rejection rejection, long now) {
        departures.refused(id, rejection, now);
    }

    /**
     * Follows the chain. Must be called for every change before anything else is admitted. Mined transactions leave,
     * and so do those that are in conflict with them, past their deadline or no longer valid. Undone ones return, oldest
     * first. Queued ones that now have their nonce and funds become pending. The cost grows with the change, not with
     * the mempool.
     */
    public void chainChanged(ChainChange change, long now) {
        nowMillis = now;
        recentBlocks.follow(change);
        // A node that catches up has an empty mempool, so skip the lookup of each mined transaction.
        FollowedChange followed =
                senders.isEmpty() && change.disconnected().isEmpty() ? FollowedChange.NONE : FollowedChange.of(change);
        follow(
                followed.accounts().stream()
                        .map(senders::get)
                        .filter(Objects::nonNull)
                        .toList(),
                followed);
        for (Transaction transaction : followed.abandoned()) {
            restore(transaction, followed);
        }
        dropOutdated();
        finishStep();
    }

    /** Checks every sender again after a snapshot has replaced all accounts. */
    public void baseInstalled(long now) {
        nowMillis = now;
        follow(List.copyOf(senders.values()), FollowedChange.NONE);
        dropOutdated();
        finishStep();
    }

    /** Drops transactions that time has made invalid, and continues the checks of the last block. Call it regularly. */
    public void tick(long now) {
        if (!chain.isImporting()) {
            nowMillis = now;
            dropOutdated();
            finishStep();
        }
    }

    private void dropOutdated() {
        for (PooledTransaction expired : index.expiredAt(chain.head().height() + 1, ledger.timeMillis())) {
            evict(expired, Departures.pastDeadline(expired.transaction()));
        }
        projections.beginRound();
        projections.recheck().forEach(this::drop);
    }

    /** Drops transactions that have waited longer than the limit. */
    public void expire(long now) {
        nowMillis = now;
        for (PooledTransaction old : index.olderThan(now - limits.expiryMillis())) {
            evict(old, departures.waitedTooLong());
        }
        finishStep();
    }

    /** Selects for a block with the rules of the head and the present ledger time. */
    public List<Transaction> select(int maxBytes) {
        return select(maxBytes, ledger.nextBlock());
    }

    /** Selects for a block with this header. */
    public List<Transaction> select(int maxBytes, HeaderTemplate header) {
        return select(maxBytes, header.context(chain.genesis()));
    }

    /**
     * A valid sequence on top of the head, in the order of {@link Selection}. A transaction that cannot be applied is
     * left out, with the later ones of its sender. It leaves the mempool if it also fails without the other senders'.
     *
     * @param maxBytes maximum number of bytes of all together
     */
    List<Transaction> select(int maxBytes, BlockContext block) {
        Selection selection = new Selection(chain.stateForWriter(), block, maxBytes);
        List<Transaction> chosen = selection.select(index.byFee().values(), senders.values(), projections.hasAssets());
        selection.failed().forEach(entry -> projections.confirm(entry, block).ifPresent(this::drop));
        finishStep();
        return chosen;
    }

    /** Whether the transaction is in the mempool. From any thread. */
    public boolean contains(TransactionId id) {
        return index.find(id) != null;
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
        return departures.find(id);
    }

    /** The position of a pending transaction in the fee order, counting at most 20,000 before it. From any thread. */
    public BlockQueue queueBefore(PooledTransaction entry) {
        return BlockQueue.of(entry, index.byFee().values(), chain.genesis().maxBlockBytes(), BlockQueue.MAX_WALKED);
    }

    /** The fee estimates, the soonest first. From any thread; the cost grows with the mempool. */
    public List<FeeEstimate> estimateFees() {
        return ladder.estimate(planner.minimumFee(), view.minimumFee());
    }

    /** Whether the network can ever have transactions of version 2. From any thread. */
    public boolean mayHaveAssets() {
        return chain.genesis().quorum().isPresent();
    }

    public MempoolLimits limits() {
        return limits;
    }

    /** Counts additions and removals, so it changes whenever the content does. Writer thread only. */
    public long changes() {
        return index.changes();
    }

    /**
     * The pending transactions that a half-empty block has left out, oldest first. Those past half of the expiry are
     * omitted, because two nodes could otherwise give an expired transaction back to each other forever.
     */
    public List<Transaction> leftOutOf(Block newest, long minAgeMillis, int most, long now) {
        if (newest.transactionBytes() > chain.genesis().maxBlockBytes() / 2) {
            return List.of();
        }
        return index.olderThan(now - minAgeMillis).stream()
                .filter(entry -> entry.isPending() && now - entry.arrivedMillis() < limits.expiryMillis() / 2)
                .limit(most)
                .map(PooledTransaction::transaction)
                .toList();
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
            evict(
                    victim,
                    victim == plan.beyondSenderLimit()
                            ? departures.beyondSenderLimit()
                            : departures.displaced(victim.transaction(), transaction));
        }
        SenderQueue queue = plan.queue();
        senders.put(transaction.sender(), queue);
        PooledTransaction entry = new PooledTransaction(transaction, queue, nextSequence++, nowMillis);
        if (plan.outcome() instanceof Projections.Outcome.Succeeds) {
            entry.succeeded();
        }
        PooledTransaction replaced = queue.put(entry);
        if (replaced != null) {
            index.remove(replaced);
            departures.replaced(replaced.transaction(), transaction, nowMillis);
        }
        index.add(entry);
        settle(queue);
        promoted.remove(entry);
        return entry.isPending();
    }

    private void drop(Projection.Failure failure) {
        evict(failure.entry(), failure.rejection());
    }

    private void evict(PooledTransaction entry, Rejection cause) {
        SenderQueue queue = entry.queue();
        queue.remove(entry);
        index.remove(entry);
        settle(queue);
        promoted.remove(entry);
        departures.removed(entry.transaction(), cause, nowMillis);
    }

    private void follow(List<SenderQueue> queues, FollowedChange change) {
        List<PooledTransaction> obsolete = new ArrayList<>();
        queues.forEach(queue -> obsolete.addAll(queue.advance(chain.account(queue.sender()))));
        index.removeAll(obsolete);
        for (PooledTransaction entry : obsolete) {
            entry.queue().served(nextSequence);
            Transaction transaction = entry.transaction();
            if (!change.connects(transaction.id()) && !planner.isMined(transaction)) {
                departures.removed(transaction, Departures.nonceSpent(transaction), nowMillis);
            }
        }
        queues.forEach(this::settle);
        queues.forEach(this::dropFormerSigners);
    }

    /** R-J7: all transactions of a sender were admitted under one policy, so the last one speaks for them all. */
    private void dropFormerSigners(SenderQueue queue) {
        if (!queue.isEmpty()) {
            PolicyRules.check(queue.last().transaction(), chain)
                    .ifPresent(why -> queue.all().reversed().forEach(entry -> evict(entry, why)));
        }
    }

    private void restore(Transaction transaction, FollowedChange change) {
        if (change.connects(transaction.id()) || contains(transaction.id()) || planner.isMined(transaction)) {
            return;
        }
        switch (planner.plan(transaction, queueOf(transaction.sender()))) {
            case AdmissionPlan.Refuse(Rejection rejection) -> departures.removed(transaction, rejection, nowMillis);
            case AdmissionPlan.Take take -> listener.returned(transaction, take(transaction, take));
        }
    }

    private void settle(SenderQueue queue) {
        pendingCount -= queue.view().pendingCount();
        queue.settle(promoted::add);
        pendingCount += queue.view().pendingCount();
        projections.watch(queue);
        index.settled(queue);
        if (queue.isEmpty()) {
            senders.remove(queue.sender());
        }
    }

    private void finishStep() {
        for (var last = index.queuedBeyond(limits); last != null; last = index.queuedBeyond(limits)) {
            evict(last, departures.beyondQueuedShare());
        }
        promoted.forEach(entry -> listener.promoted(entry.transaction()));
        promoted.clear();
        view = makeView();
    }

    private MempoolView makeView() {
        int queued = index.size() - pendingCount;
        return new MempoolView(pendingCount, queued, index.bytes(), limits.maxBytes(), planner.entryFee());
    }
}
