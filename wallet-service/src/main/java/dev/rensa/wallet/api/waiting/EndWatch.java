package dev.rensa.wallet.api.waiting;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEnds;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Completes futures when their transfers or payouts have ended, or when their time is over. Thread-safe. */
@Singleton
class EndWatch implements AutoCloseable {

    /** Each waiting request keeps a connection. */
    static final int MAX_WAITING = 4_096;

    /** Between two looks at the database. Only there does a replica see what the others have ended. */
    private static final Duration POLL = Duration.ofMillis(10);

    /** The pause is at least this multiple of the last look, so that waiting leaves the database to the payments. */
    private static final int PAUSE_FACTOR = 4;

    /** How long a transfer that this process has signed needs no look. Another replica may have taken it over since. */
    private static final Duration TRUST = Duration.ofSeconds(1);

    private static final Logger LOG = Logger.getLogger(EndWatch.class);

    private record Wait(TransferId id, boolean isPayout, CompletableFuture<Optional<Transfer>> over) {}

    private final TransferEnds ends;
    private final boolean isShared;
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
    private final Semaphore room = new Semaphore(MAX_WAITING);

    /** Gets a permit for each new wait that needs a look, and for each commit that may have ended a payout. */
    private final Semaphore arrivals = new Semaphore(0);

    /** When this process signed the open transfers whose ends it will announce, oldest first. Guarded by itself. */
    private final SequencedMap<TransferId, Long> signedNanos = new LinkedHashMap<>();

    private final RecentSteps recent = new RecentSteps();
    private final WorkLoop loop;

    /** The version at the last look. The loop's thread only. */
    private long seen = -1;

    /** The waits of the last look. The loop's thread only. */
    private Set<Wait> looked = Set.of();

    EndWatch(TransferEnds ends, TransferWriter writer) {
        this.ends = ends;
        this.isShared = writer.isShared();
        this.loop = new WorkLoop("transfer-ends", Duration.ofSeconds(1), Duration.ofSeconds(1), this::step);
        loop.start();
        writer.listeners().add(this::committed);
    }

    private void committed(List<Transition> steps) {
        // This comes first. A new wait then either gets a look, or is among those that are completed below.
        noteSigned(steps);
        recent.committed(steps);
        if (waits.isEmpty()) {
            return;
        }
        Map<TransferId, Transfer> ended = steps.stream()
                .map(Transition::after)
                .collect(Collectors.toMap(Transfer::id, transfer -> transfer, (_, later) -> later, HashMap::new));
        ended.values().removeIf(transfer -> transfer.state().isOpen());
        if (ended.isEmpty()) {
            return;
        }
        for (Wait wait : waits) {
            if (wait.isPayout()) {
                arrivals.release();
            } else if (ended.containsKey(wait.id())) {
                wait.over().complete(Optional.of(ended.get(wait.id())));
            }
        }
    }

    private void noteSigned(List<Transition> steps) {
        long now = System.nanoTime();
        synchronized (signedNanos) {
            for (Transition step : steps) {
                Transfer transfer = step.after();
                if (transfer.state() == TransferState.SIGNED) {
                    signedNanos.putLast(transfer.id(), now);
                } else if (!transfer.state().isOpen()) {
                    signedNanos.remove(transfer.id());
                }
            }
            while (!signedNanos.isEmpty() && now - signedNanos.firstEntry().getValue() > TRUST.toNanos()) {
                signedNanos.pollFirstEntry();
            }
        }
    }

    private boolean needsLook(Wait wait) {
        synchronized (signedNanos) {
            Long since = signedNanos.get(wait.id());
            return wait.isPayout() || since == null || System.nanoTime() - since > TRUST.toNanos();
        }
    }

    /**
     * Empty if too many wait already, or the wallet is stopping. The future has the transfer if this process has just
     * ended it, which saves reading it again.
     */
    Optional<CompletableFuture<Optional<Transfer>>> watch(TransferId id, boolean isPayout, Duration limit) {
        if (loop.isClosed() || !room.tryAcquire()) {
            return Optional.empty();
        }
        Wait wait = new Wait(id, isPayout, new CompletableFuture<>());
        waits.add(wait);
        if (needsLook(wait)) {
            arrivals.release();
        }
        if (loop.isClosed()) {
            wait.over().complete(Optional.empty());
        }
        return Optional.of(wait.over()
                .completeOnTimeout(Optional.empty(), limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(ended -> {
                    waits.remove(wait);
                    room.release();
                    return ended;
                }));
    }

    /** The history of a transfer that a future of {@link #watch} has, if it is known without a query. */
    Optional<List<TransferEvent>> historyOf(Transfer ended) {
        return recent.take(ended);
    }

    private void step() throws InterruptedException {
        boolean hasArrivals = arrivals.drainPermits() > 0;
        // Without replicas, every end is announced. Only a failed look must be repeated.
        List<Wait> due = isShared || hasArrivals || seen < 0
                ? waits.stream()
                        .filter(wait -> !wait.over().isDone() && needsLook(wait))
                        .toList()
                : List.of();
        if (due.isEmpty()) {
            if (arrivals.tryAcquire(TRUST.toMillis(), TimeUnit.MILLISECONDS)) {
                arrivals.release();
            }
            return;
        }
        long start = System.nanoTime();
        try {
            long version = isShared ? ends.version() : 0;
            if (hasArrivals || version != seen || !looked.containsAll(due)) {
                look(due);
                looked = Set.copyOf(due);
                seen = version;
            }
        } catch (DatabaseException e) {
            seen = -1;
            LOG.debug("the states of awaited transfers could not be read", e);
        }
        long pauseNanos = Math.min(PAUSE_FACTOR * (System.nanoTime() - start), TimeUnit.SECONDS.toNanos(1));
        TimeUnit.NANOSECONDS.sleep(Math.max(POLL.toNanos(), pauseNanos));
    }

    private void look(List<Wait> all) {
        Set<TransferId> ended = ends.endedAmong(all.stream()
                .filter(wait -> !wait.isPayout())
                .map(Wait::id)
                .distinct()
                .toList());
        Map<TransferId, Boolean> payouts = new HashMap<>();
        for (Wait wait : all) {
            if (wait.isPayout() ? payouts.computeIfAbsent(wait.id(), ends::hasEnded) : ended.contains(wait.id())) {
                wait.over().complete(Optional.empty());
            }
        }
    }

    /** Shutdown next waits for running requests. They answer now, with the state that they have reached. */
    void stop(@Observes ShutdownDelayInitiatedEvent event) {
        close();
    }

    @Override
    @PreDestroy
    public void close() {
        loop.close();
        waits.forEach(wait -> wait.over().complete(Optional.empty()));
    }
}
