package dev.rensa.wallet.transfer.tracking;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.IncomeReader;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.Reconciliation;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.writer.ExclusiveWork;
import dev.rensa.wallet.transfer.writer.Outbox;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Keeps open transfers in step with the chain, round by round. Thread-safe. */
public final class Tracker {

    private static final Logger LOG = Logger.getLogger(Tracker.class);

    private final TrackerRecovery recovery;
    private final RecoveryPhase phase;
    private final Nodes nodes;
    private final TransferStore store;
    private final ChainStore chainStore;
    private final ReceivedStore received;
    private final TransferWriter writer;
    private final Settings settings;
    private final Outbox outbox;
    private final Task monitor;
    private final Progress progress;
    private final TrackingProgress ages;
    private final AtomicReference<Optional<TrackingProblem>> logged = new AtomicReference<>(Optional.empty());

    /** Held while a round is under way. It is fair, so that neither rounds nor new blocks keep the other waiting. */
    private final ReentrantLock rounds = new ReentrantLock(true);

    /** Absent before the first round and after a failure. Guarded by {@link #rounds}. */
    private @Nullable Session session;

    private long checkedAtMillis;

    private volatile long height = -1;
    private volatile @Nullable TrackingProblem found;
    private volatile Reconciliation reconciliation = Reconciliation.NONE;

    /** Creates a tracker; {@link #round()} drives it. */
    public Tracker(
            Nodes nodes,
            TransferStore store,
            ChainStore chainStore,
            ReceivedStore received,
            TransferWriter writer,
            Settings settings,
            Outbox outbox,
            RecoveryPhase phase,
            TrackerRecovery recovery,
            Progress progress) {
        this.recovery = recovery;
        this.phase = phase;
        this.nodes = nodes;
        this.store = store;
        this.chainStore = chainStore;
        this.received = received;
        this.writer = writer;
        this.settings = settings;
        this.outbox = outbox;
        this.progress = progress;
        this.monitor = progress.task("chain");
        this.ages = new TrackingProgress(progress, phase);
        this.checkedAtMillis =
                progress.nowMillis() - settings.resubmitInterval().toMillis();
    }

    /**
     * How transfers are tracked.
     *
     * @param confirmations blocks from the one that holds a transfer to the tip, both included, that make it final
     * @param resubmitInterval time between checks of stalled transfers
     * @param lease how long a process may be silent before another one that shares its database takes its accounts
     * @param maxWait how long a request waits for the recovery phase
     * @param background runs long searches in the past, for which neither the writer nor a round may wait
     */
    public record Settings(
            int confirmations, Duration resubmitInterval, Duration lease, Duration maxWait, Executor background) {}

    /** Follows the chain and periodically checks stalled transfers. Does nothing without a usable node. */
    public void round() {
        monitor.alive();
        try {
            ages.noteNodes(nodes);
            guarded(this::track);
            ages.noteRecovery();
            rounds.lock();
            try {
                recovery.roundEnded();
            } finally {
                rounds.unlock();
            }
            Optional<TrackingProblem> problem = problem();
            if (!logged.getAndSet(problem).equals(problem)) {
                problem.ifPresentOrElse(
                        it -> LOG.warnf("%s: %s %s", it.code(), it.detail(), it.step()),
                        () -> LOG.info("the last reported problem has ended"));
            }
        } finally {
            monitor.alive();
        }
    }

    /** Why the wallet waits for its operator, if it does. */
    public Optional<TrackingProblem> problem() {
        if (nodes.otherLedger().isPresent()) {
            return Optional.of(TrackingProblem.OTHER_LEDGER);
        }
        if (nodes.refusesGenesis()) {
            return Optional.of(TrackingProblem.OTHER_NETWORK);
        }
        if (!nodes.usable().isEmpty() && writer.progress().cannotWrite()) {
            return Optional.of(TrackingProblem.CANNOT_WRITE);
        }
        Optional<TrackingProblem> known = Optional.ofNullable(found);
        boolean hasCause =
                known.filter(it -> it != TrackingProblem.TRANSFER_STUCK).isPresent();
        return !hasCause && ages.isRecoveringTooLong() ? Optional.of(TrackingProblem.RECOVERY_STUCK) : known;
    }

    /**
     * Connects the blocks up to a height that the best node has announced, without the rest of a round. Some checks
     * count rounds as seconds, so rounds must not become more frequent. Only the block that ends a recovery gets a
     * whole round.
     */
    public void advance(long announced) {
        guarded((network, chain) -> {
            if (phase.state().waitsOnlyForNewBlock()) {
                track(network, chain);
            } else if (session != null && session.follower().network().equals(network.hash())) {
                session.follower().extend(chain, announced);
                height = session.follower().height();
            }
        });
    }

    /** The parts that keep state about one network. They are discarded together. */
    private record Session(
            ChainFollower follower, StalledTransferCheck stalled, LostPayments lostPayments, HistorySearch history) {}

    /** Runs work while no round runs. */
    public <T> T whilePaused(Supplier<T> work) {
        rounds.lock();
        try {
            return work.get();
        } finally {
            rounds.unlock();
        }
    }

    /** Lets the work change the followed blocks. The next round starts again from the store. */
    public <T> T changeFollowedChain(Network network, Function<ChainFollower, T> work) {
        return whilePaused(() -> {
            ChainFollower follower = sessionOf(network).follower();
            session = null;
            T result = work.apply(follower);
            height = follower.height();
            return result;
        });
    }

    /** Lets the work replace the stored data. The next round starts again from the store. */
    public <T> T between(ExclusiveWork<T> work) throws IOException {
        rounds.lock();
        try {
            return work.run();
        } finally {
            session = null;
            height = -1;
            rounds.unlock();
        }
    }

    /** Following the chain. A round succeeds if it reaches the best node's tip, or gets closer. */
    public Task progress() {
        return monitor;
    }

    private void guarded(BiConsumer<Network, CanonicalChain> work) {
        rounds.lock();
        try {
            Optional<Network> network = nodes.network();
            Optional<CanonicalChain> chain = nodes.chain();
            if (network.isPresent() && chain.isPresent()) {
                work.accept(network.get(), chain.get());
            } else {
                network.ifPresent(_ -> recovery.withoutNode());
                monitor.waitsFor(Dependency.NODES, "no node is usable: " + nodes.reasons());
            }
        } catch (NodeUnavailableException e) {
            monitor.failed(e);
        } catch (DatabaseException
                | LostLeaseException
                | WriterTimeoutException
                | RejectedExecutionException
                | IllegalStateException e) {
            monitor.failed(e);
            session = null;
        } finally {
            rounds.unlock();
        }
    }

    private void track(Network network, CanonicalChain chain) {
        // A backup of another network may have been restored since the last health check.
        if (!nodes.admits(network.hash())) {
            return;
        }
        Session parts = sessionOf(network);
        long heightBefore = parts.follower().height();
        boolean onChain;
        try {
            onChain = follow(network, chain, parts);
        } finally {
            // Rounds that keep failing must not hide a stuck transfer.
            writer.run(network.hash(), state -> report(state, network, parts));
        }
        if (parts.follower().height() > heightBefore
                || (onChain && parts.follower().reachedTip().isPresent())) {
            monitor.succeeded();
        } else {
            monitor.waitsFor(Dependency.NODES, "no ready node continues the chain after block " + height);
        }
        if (onChain) {
            searchHistory(parts, chain);
        }
    }

    /** Returns whether the node is on the followed chain. */
    private boolean follow(Network network, CanonicalChain chain, Session parts) {
        ChainFollower current = parts.follower();
        RecoveryPhase.State before = phase.state();
        boolean onChain = current.follow(chain, nodes.allAnswer());
        recovery.followed(network);
        height = current.height();
        boolean areAllReopened = parts.lostPayments().reopen(chain, current, onChain);
        if (onChain) {
            new TakeoverCheck(writer, monitor).compare(network, chain, current);
        }
        recovery.update(
                before,
                new TrackerRecovery.Round(
                        network, chain, current, onChain && current.missingBlocks() == 0, areAllReopened));
        if (onChain) {
            checkTransfers(
                    network, chain, parts, !before.waits().equals(phase.state().waits()));
            height = current.height();
        }
        return onChain;
    }

    /** Runs on the writer thread while the tracker waits. */
    private void report(WriterState state, Network network, Session parts) {
        ChainFollower follower = parts.follower();
        state.open().setLedgerTime(follower.ledgerMillis());
        List<TransferId> stuckIds = ages.noteHeads(state.open(), network);
        reconciliation = new Reconciliation(
                state.open().heldCount(),
                follower.missingBlocks(),
                recovery.lastDivergence().orElse(null),
                stuckIds);

        if (follower.stopsAtGap() || parts.stalled().lacksHistory()) {
            found = TrackingProblem.HISTORY_MISSING;
        } else if (state.open().hasUnexplainedNonces()) {
            found = TrackingProblem.UNEXPLAINED_NONCES;
        } else if (recovery.hasStuckSales()) {
            found = TrackingProblem.RECOVERY_STUCK;
        } else {
            found = stuckIds.isEmpty() ? null : TrackingProblem.TRANSFER_STUCK;
        }
    }

    private void checkTransfers(Network network, CanonicalChain chain, Session parts, boolean hasPhaseChanged) {
        ChainFollower current = parts.follower();
        StalledTransferCheck stalled = parts.stalled();
        stalled.repeatLate(network);

        long now = progress.nowMillis();
        boolean isUrgent = hasPhaseChanged || phase.state().waits().contains(RecoveryWait.REPAYMENTS);
        if (isUrgent || now - checkedAtMillis >= settings.resubmitInterval().toMillis()) {
            checkedAtMillis = now;
            stalled.checkAll(network, chain, current);
        } else {
            stalled.checkTroubled(network, chain, current);
        }
    }

    /** How far this process and the chain agree. Thread-safe. */
    public Reconciliation reconciliation() {
        return reconciliation;
    }

    /** Height up to which transfer states reflect the chain; -1 before the first round. Thread-safe. */
    public long height() {
        return height;
    }

    private Session sessionOf(Network network) {
        if (session == null || !session.follower().network().equals(network.hash())) {
            int confirmations = network.confirmations(settings.confirmations());
            Assets assets = new Assets(nodes);
            IncomeReader incomes =
                    new IncomeReader(network.hash(), network::subsidyAt, assets::definition, received, monitor::alive);
            FollowedChain recorded =
                    new FollowedChain(network.hash(), store, chainStore, writer, incomes, phase, confirmations);
            ForkFinder forks = new ForkFinder(network.hash(), chainStore);
            TrackerRecovery.Parts parts = recovery.partsFor(network, recorded, forks, assets, monitor);
            NonceHistory history = parts.nonceHistory();
            ChainFollower follower = new ChainFollower(
                    network,
                    recorded,
                    forks,
                    received,
                    nodes,
                    parts.rollback(),
                    history,
                    writer,
                    confirmations,
                    monitor);
            // Following resumes from the stored blocks, which may differ from those that the transfers in memory were
            // tracked on.
            writer.run(network.hash(), state -> state.loader().markAllUnchecked());
            OverdueTransfers overdue = new OverdueTransfers(store, network.minimumFee());
            ChainEvidence evidence = new ChainEvidence(network, nodes, history, chainStore, follower);
            session = new Session(
                    follower,
                    new StalledTransferCheck(
                            writer, assets, overdue, parts.lostPayments(), evidence, outbox, monitor, history, phase),
                    parts.lostPayments(),
                    new HistorySearch(
                            network, store, received, assets, writer, settings.background(), confirmations, monitor));
        }
        return session;
    }

    /** Runs last and handles its own failures, so that an unreadable old block stops no payment. */
    private void searchHistory(Session parts, CanonicalChain chain) {
        Task search = progress.task("history-search");
        search.run(() -> parts.history().resume(chain, parts.follower(), search));
        if (search.failure().isEmpty()) {
            // The search runs only after a good round, and the task of the chain reports the other rounds.
            search.rest();
        }
    }
}
