package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.RejectedRowException;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Handicap;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of transfers. Its thread takes up to {@link #MAX_BATCH} queued requests, assigns nonces, signs, and
 * commits them together. Responses and transactions leave after the commit. Concurrent requests thus share one fsync,
 * and nonces need no lock.
 */
public final class TransferWriter implements AutoCloseable {

    /** Requests that share a commit at most. */
    private static final int MAX_BATCH = 512;

    /** Requests that may wait; more are refused at once. */
    private static final int MAX_QUEUE = 20_000;

    private static final long IDLE_POLL_MILLIS = 1000;
    private static final Duration STOP = Duration.ofSeconds(10);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);
    private static final Logger LOG = Logger.getLogger(TransferWriter.class);

    /** Polling interval for requests that other replicas accepted for accounts held here, if no signal comes. */
    private static final long FOREIGN_POLL_MILLIS = 200;

    /** Renewals per lease period, so that one or two can be missed. */
    private static final int RENEWALS_PER_LEASE = 5;

    private final TransferStore store;
    private final ChainStore chainStore;
    private final LeaseStore leaseStore;
    private final Duration lease;
    private final Signer signer;
    private final TransferId.Source ids;
    private final Clock clock;
    private final Outbox outbox;
    private final RequestMatcher matcher;
    private final ForgottenPayments.Factory forgottenPayments;
    private final SaleRenewal saleRenewal;
    private final RecoveryPhase phase;
    private final Handover handover;
    private final BlockingQueue<WriterCommand> queue = new LinkedBlockingQueue<>(MAX_QUEUE);

    /** Whether another replica has stored requests since the last look. */
    private final AtomicBoolean isSignalled = new AtomicBoolean();

    private final Runnable stopListening;
    private final WorkLoop loop;
    private final WriterProgress progress;

    /** Set before the queue is drained for the last time. Later callers fail their own commands. */
    private volatile boolean ended;

    private volatile int openCount;
    private volatile int openLines;
    private final LongAdder acceptedCount = new LongAdder();
    private final CommitListeners listeners = new CommitListeners();

    /** Owned by the writer thread; absent before the first command and after a failure of the storage. */
    private @Nullable WriterState state;

    /** The replica id of the last loaded state. Each load gets a new id. */
    private @Nullable ReplicaId replica;

    private long renewedMillis;
    private long polledMillis;

    /**
     * Starts the writer thread.
     *
     * @param lease how long this process may be silent before others take its accounts
     */
    public TransferWriter(
            TransferStore store,
            ChainStore chainStore,
            LeaseStore leaseStore,
            Duration lease,
            Signer signer,
            ForgottenPayments.Factory forgottenPayments,
            SaleRenewal saleRenewal,
            SecureRandom random,
            Clock clock,
            Outbox outbox,
            RequestMatcher matcher,
            RecoveryPhase phase,
            Supplier<Handicap> handicap,
            Progress tasks) {
        this.handover = new Handover(leaseStore, handicap, lease);
        this.store = store;
        this.chainStore = chainStore;
        this.leaseStore = leaseStore;
        this.lease = lease;
        this.signer = signer;
        this.forgottenPayments = forgottenPayments;
        this.saleRenewal = saleRenewal;
        this.ids = new TransferId.Source(random);
        this.clock = clock;
        this.outbox = outbox;
        this.matcher = matcher;
        this.phase = phase;
        this.progress = new WriterProgress(tasks, leaseStore.isShared(), lease.dividedBy(RENEWALS_PER_LEASE));
        listeners.add(progress::committed);
        this.loop = new WorkLoop("transfer-writer", AFTER_FAILURE, STOP, this::runOnce, this::end);
        this.stopListening = leaseStore.listen(this::signalled);
        loop.start();
    }

    /**
     * Accepts a transfer: when the answer comes it is durable. It fails with {@link TransferRefusedException}, or with
     * {@link DatabaseException} when it is not known whether it was accepted: then ask again with the same idempotency
     * key.
     *
     * @param view the sender's account as a node sees it
     */
    public CompletionStage<Acceptance> accept(TransferRequest request, AccountView view) {
        CompletableFuture<Acceptance> answer = new CompletableFuture<>();
        put(new WriterCommand.Accept(request, view, Attempt.current(), answer));
        return answer;
    }

    /** Open transfers of the current network. */
    public int openCount() {
        return openCount;
    }

    /** Whether so many transfers are open that each new one is refused. Each operation on assets counts. */
    public boolean isFull() {
        return openLines >= Funds.MAX_OPEN;
    }

    /** Transfers accepted since the start. */
    public long acceptedCount() {
        return acceptedCount.sum();
    }

    public CommitListeners listeners() {
        return listeners;
    }

    /** Whether other processes may serve the same transfers. */
    public boolean isShared() {
        return leaseStore.isShared();
    }

    public WriterProgress progress() {
        return progress;
    }

    /** Runs work on the writer thread, and waits for its result. */
    public <T> T call(BlockHash network, Function<WriterState, T> work) {
        return WriterReplies.await(submit(network, work));
    }

    /** The same without a result. */
    public void run(BlockHash network, Consumer<WriterState> work) {
        call(network, current -> {
            work.accept(current);
            return true;
        });
    }

    /** Queues work for the writer thread, which passes it the state of that network. */
    public <T> CompletableFuture<T> submit(BlockHash network, Function<WriterState, T> work) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        put(new WriterCommand.Task<>(network, work, answer));
        return answer;
    }

    /**
     * Replaces the stored data on the writer thread and discards the state in memory. Waits without a timeout, so that
     * the outcome is always known.
     *
     * @throws IOException as the work does
     */
    public <T> T exclusively(ExclusiveWork<T> work) throws IOException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        put(new WriterCommand.Exclusive<>(work, answer));
        return WriterReplies.awaitWithoutTimeout(answer);
    }

    /** The name under which this process holds its accounts; null while it holds none. For the writer thread. */
    public @Nullable ReplicaId replica() {
        return replica;
    }

    /** Finishes the current commit and stops. Open transfers resume at the next start. */
    @Override
    public void close() {
        stopListening.run();
        loop.close();
    }

    private void resume(BlockHash network, PublicKey sender) {
        put(new WriterCommand.Resume(network, sender, new CompletableFuture<>()));
    }

    private void advanceWaiting(WriterCommand.Resume resume) {
        WriterState current = state;
        if (current != null
                && current.journal().network().equals(resume.network())
                && current.leases().holds(resume.sender())) {
            outbox.add(current.sequencer()
                    .advance(current.open().queue(resume.sender()).waiting()));
        }
    }

    private void signalled() {
        if (!isSignalled.getAndSet(true)) {
            put(new WriterCommand.Wake(new CompletableFuture<>()));
        }
    }

    private void put(WriterCommand command) {
        if (loop.isClosed() || !queue.offer(command)) {
            command.fail(new RejectedExecutionException("the wallet is stopping, or has too many requests waiting"));
        } else if (ended && queue.remove(command)) {
            command.fail(new RejectedExecutionException("the wallet is stopping"));
        }
    }

    private void runOnce() throws InterruptedException {
        progress.turned();
        WriterCommand first =
                queue.poll(leaseStore.isShared() ? FOREIGN_POLL_MILLIS : IDLE_POLL_MILLIS, TimeUnit.MILLISECONDS);
        synchroniseReplicas();
        if (first != null) {
            List<WriterCommand> commands = new ArrayList<>(MAX_BATCH);
            commands.add(first);
            queue.drainTo(commands, MAX_BATCH - 1);
            serve(commands);
        }
    }

    private void end() {
        leave();
        ended = true;
        for (WriterCommand left = queue.poll(); left != null; left = queue.poll()) {
            left.fail(new RejectedExecutionException("the wallet is stopping"));
        }
    }

    /** Renews the lease and loads the requests that other replicas accepted for accounts held here. */
    private void synchroniseReplicas() {
        boolean hasSignal = isSignalled.getAndSet(false);
        WriterState current = state;
        if (current == null || !leaseStore.isShared()) {
            return;
        }
        long now = progress.nowMillis();
        if (now - renewedMillis >= lease.toMillis() / RENEWALS_PER_LEASE) {
            renewedMillis = now;
            polledMillis = now;
            guarded(List.of(), () -> {
                current.loader().renewLease();
                progress.renewed();
                progress.setExpiredHolders(leaseStore.expiredHolders());
                handover.review(current.leases().replica(), now);
                if (handover.isYielding() && current.leases().holdsAny()) {
                    handOver(current);
                } else {
                    advanceForeignRequests(current);
                }
            });
        } else if (hasSignal || now - polledMillis >= FOREIGN_POLL_MILLIS) {
            polledMillis = now;
            guarded(List.of(), () -> advanceForeignRequests(current));
        }
    }

    /** Joins again under a new id, which frees the accounts of the former one. */
    private void handOver(WriterState current) {
        LOG.warn("this replica has no usable node or a locked vault, and leaves its accounts to another replica");
        state = null;
        stateOf(current.journal().network());
        openCount = 0;
        openLines = 0;
    }

    private void advanceForeignRequests(WriterState current) {
        outbox.add(current.sequencer().advance(current.loader().loadForeignRequests()));
    }

    /** Releases the accounts immediately. If the database is unavailable, the lease expires instead. */
    private void leave() {
        ReplicaId left = replica;
        replica = null;
        if (left != null) {
            try {
                leaseStore.leave(left);
            } catch (DatabaseException e) {
                LOG.info("could not release this replica's accounts; they become free when its lease expires", e);
            }
        }
    }

    /** Consecutive requests for the same network share a commit. Tasks keep their order between them. */
    private void serve(List<WriterCommand> commands) {
        List<WriterCommand.Accept> run = new ArrayList<>();
        for (WriterCommand command : commands) {
            switch (command) {
                case WriterCommand.Accept accept -> {
                    if (!run.isEmpty()
                            && !run.getFirst()
                                    .request()
                                    .network()
                                    .equals(accept.request().network())) {
                        flush(run);
                    }
                    run.add(accept);
                }
                case WriterCommand.Wake _ -> synchroniseReplicas();
                case WriterCommand.Resume resume -> guarded(List.of(), () -> advanceWaiting(resume));
                case WriterCommand.Task<?> task -> {
                    flush(run);
                    guarded(List.of(task), () -> task.run(stateOf(task.network())));
                }
                case WriterCommand.Exclusive<?> exclusive -> {
                    flush(run);
                    state = null;
                    phase.begin();
                    progress.whileRestoring(exclusive::run);
                }
            }
        }
        flush(run);
        WriterState current = state;
        openCount = current == null ? 0 : current.open().count();
        openLines = current == null ? 0 : current.open().lines();
    }

    /** Accepts the collected requests in one commit. */
    private void flush(List<WriterCommand.Accept> run) {
        guarded(run, () -> acceptAll(run));
        run.clear();
    }

    private void guarded(List<? extends WriterCommand> commands, Runnable work) {
        try {
            work.run();
        } catch (RequestTakenException | TransferRefusedException e) {
            // Nothing was written, but the state in memory has changed.
            state = null;
            commands.forEach(command -> command.fail(e));
        } catch (RuntimeException | Error e) {
            // Memory may be ahead of the store now: read it again before the next command. An Error too must not end
            // this thread, on which every request waits.
            state = null;
            phase.begin();
            progress.failed(e);
            LOG.error("could not write transfers; reloading them from the database", e);
            RuntimeException failure = e instanceof RuntimeException already
                    ? already
                    : new IllegalStateException("the wallet could not process this request", e);
            commands.forEach(command -> command.fail(failure));
        }
    }

    private WriterState stateOf(BlockHash network) {
        WriterState current = state;
        if (current == null || !current.journal().network().equals(network)) {
            if (current != null) {
                phase.begin();
            }
            ReplicaId fresh = ReplicaId.fresh();
            // The former id is kept while the database is down. Otherwise its accounts would wait for its lease.
            leaseStore.join(fresh, lease);
            leave();
            replica = fresh;
            AccountLeases leases = AccountLeases.take(network, leaseStore, fresh, handover);
            TransferJournal journal = new TransferJournal(network, store, fresh, ids, clock, listeners);
            NonceSync nonceSync = new NonceSync(journal, chainStore, forgottenPayments::newMismatch, phase);
            current = WriterState.load(
                    journal,
                    leases,
                    nonceSync,
                    store,
                    chainStore,
                    signer,
                    matcher,
                    forgottenPayments.create(journal, leases, nonceSync, sender -> resume(network, sender)),
                    saleRenewal,
                    phase);
            state = current;
            progress.renewed();
        }
        return current;
    }

    private void acceptAll(List<WriterCommand.Accept> accepts) {
        if (accepts.isEmpty()) {
            return;
        }
        try {
            acceptTogether(accepts);
        } catch (RequestTakenException | RejectedRowException | TransferRefusedException e) {
            // The cause is a conflict with another replica, a decided approval, a rejected row or the refusal of a
            // companion. Nothing was written or answered yet.
            state = null;
            if (accepts.size() == 1) {
                guarded(accepts, () -> acceptTogether(accepts));
            } else {
                retry(accepts, sender -> !(e instanceof TransferRefusedException it) || it.mayConcern(sender));
            }
        }
    }

    /** The requests that may have failed a commit are tried alone, after the others have shared one again. */
    private void retry(List<WriterCommand.Accept> accepts, Predicate<PublicKey> isSuspect) {
        List<WriterCommand.Accept> others = new ArrayList<>();
        List<WriterCommand.Accept> suspects = new ArrayList<>();
        accepts.forEach(each -> (isSuspect.test(each.request().from().key()) ? suspects : others).add(each));
        flush(others);
        suspects.forEach(accept -> guarded(List.of(accept), () -> acceptAll(List.of(accept))));
    }

    private void acceptTogether(List<WriterCommand.Accept> accepts) {
        BlockHash network = accepts.getFirst().request().network();
        WriterState current = stateOf(network);
        List<TransferRequest> requests =
                accepts.stream().map(WriterCommand.Accept::request).toList();
        current.loader()
                .claim(requests.stream().map(request -> request.from().key()).toList());
        IdempotencyKeys keys = new IdempotencyKeys(store, network, accepts);
        ForeignSpending.Stored foreign = current.admission().readForeign(requests);
        List<Transition> requested = new ArrayList<>();
        IdentityHashMap<CompletableFuture<Acceptance>, Acceptance> answers = new IdentityHashMap<>();
        IdentityHashMap<CompletableFuture<Acceptance>, TransferRefusedException> refusals = new IdentityHashMap<>();
        for (WriterCommand.Accept accept : accepts) {
            try {
                answers.put(accept.answer(), acceptOne(current, accept, requested, keys, foreign));
            } catch (TransferRefusedException e) {
                // Wait for the commit. If it fails, this request is checked again alone and may be accepted.
                refusals.put(accept.answer(), e);
            }
        }
        List<Transfer> signed = current.sequencer().acceptAndSign(requested);
        acceptedCount.add(requested.size());
        answers.forEach(CompletableFuture::complete);
        refusals.forEach(CompletableFuture::completeExceptionally);
        outbox.add(signed);
        if (!requested.stream().allMatch(it -> current.leases().holds(it.after().sender()))) {
            leaseStore.signal();
        }
    }

    private Acceptance acceptOne(
            WriterState current,
            WriterCommand.Accept accept,
            List<Transition> requested,
            IdempotencyKeys keys,
            ForeignSpending.Stored foreign) {
        TransferRequest request = accept.request();
        Optional<Transfer> earlier = keys.earlier(request);
        if (earlier.isPresent()) {
            return new Acceptance(earlier.get(), true);
        }
        keys.requireOpen(accept.attempt());
        String approval = request.approval();
        if (approval != null && !store.isApproved(approval)) {
            throw new TransferRefusedException(WalletProblem.DECIDED, "this transfer was refused meanwhile");
        }
        List<Transition> steps = current.admission().request(request, accept.view(), foreign);
        steps.forEach(step -> requested.add(step.accepting(accept.attempt())));
        Transfer transfer = steps.getFirst().after();
        keys.add(transfer);
        return new Acceptance(transfer, false);
    }
}
