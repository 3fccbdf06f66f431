package dev.rensa.wallet.api.event;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.ProposalNotice;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferNotice;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.BackPressureStrategy;
import io.smallrye.mutiny.subscription.MultiEmitter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Streams events to listeners from their last position. Each listener reads the log one page at a time, so a slow
 * listener costs one page of memory and misses nothing. One thread watches the log for new entries.
 */
public final class TransferStreams implements AutoCloseable {

    /** Maximum number of concurrent listeners. */
    static final int MAX_LISTENERS = 256;

    /** Maximum number of listeners per caller, so that one caller cannot take all slots. */
    static final int MAX_LISTENERS_PER_CALLER = 64;

    /** Number of events per read. */
    private static final int PAGE = 200;

    /** Maximum number of concurrent reads, which leaves database connections for payments. */
    private static final int MAX_READS = 2;

    /** Lines that a listener may request in advance. A connection requests them one at a time. */
    private static final int MAX_DEMAND = 1_000_000;

    /** A listener that reads nothing for this long is disconnected. It can resume from its position. */
    private static final long STALL_SECONDS = 60;

    /** Polling finds the events that other replicas write. */
    private static final long POLL_MILLIS = 200;

    /** The shortest time between two looks. Each look makes all listeners read. */
    private static final long PAUSE_MILLIS = 25;

    private static final Logger LOG = Logger.getLogger(TransferStreams.class);

    private final TransferFeed feed;
    private final long heartbeatMillis;

    /** Number of listeners by caller. Guarded by itself. */
    private final Map<String, Integer> listeners = new HashMap<>();

    private final Semaphore reads = new Semaphore(MAX_READS);
    private final Semaphore written = new Semaphore(0);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition news = lock.newCondition();

    /** The end of the log at the last poll. Guarded by {@link #lock}. */
    private @Nullable End latest;

    private volatile boolean stopping;
    private final WorkLoop watcher;

    /**
     * Opens it.
     *
     * @param heartbeatMillis longest silence towards a listener
     */
    public TransferStreams(TransferFeed feed, long heartbeatMillis) {
        this.feed = feed;
        this.heartbeatMillis = heartbeatMillis;
        this.watcher = new WorkLoop("transfer-events", Duration.ofSeconds(1), Duration.ofSeconds(1), this::watch);
        watcher.start();
    }

    /**
     * A line to send.
     *
     * @param place the position from which the listener can resume after this line
     * @param notice null for a heartbeat
     * @param gap whether the listener's position was not in this log
     */
    record Line(EventPosition place, @Nullable Notice notice, boolean gap) {}

    /** Says that this process may have written events, so that listeners need not wait for the next poll. */
    public void wake() {
        if (listenerCount() > 0) {
            written.release();
        }
    }

    /** Returns the number of listeners. */
    public int listenerCount() {
        synchronized (listeners) {
            return listeners.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /** The position of a listener that wants all events from now on. */
    EventPosition now(TransferFeed.Filter filter) {
        return resumable(EventPosition.in(feed, feed.last()), filter);
    }

    /**
     * A listener that wants no entries or proposals gets no position on their events. A replica of the former release does not
     * know that event, and would answer with a gap.
     */
    private EventPosition resumable(EventPosition place, TransferFeed.Filter filter) {
        long number = filter.wantsEntries() || filter.wantsProposals()
                ? place.sequence()
                : feed.lastBesideEntries(place.sequence());
        if (number == place.sequence()) {
            return place;
        }
        EventPosition earlier = EventPosition.in(feed, number);
        // If the database has gone back meanwhile, only the listener's own position shows that.
        return place.within(feed).isPresent() ? earlier : place;
    }

    /**
     * Opens a stream, which ends when its listener is no longer authorised.
     *
     * @param after the place that the listener saw last
     */
    Multi<Line> open(TransferFeed.Filter filter, EventPosition after, Caller.Session who) {
        if (!hasRoom(who.name())) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_LISTENERS,
                    "too many event streams (the limit is " + MAX_LISTENERS + ", and " + MAX_LISTENERS_PER_CALLER
                            + " per caller): try again later");
        }
        Semaphore demand = new Semaphore(0);
        return Multi.createFrom()
                .<Line>emitter(
                        emitter -> {
                            if (!acquireSlot(who.name())) {
                                // Another listener took the last slot after the check.
                                emitter.complete();
                                return;
                            }
                            Thread thread = Thread.ofVirtual()
                                    .name("transfer-listener")
                                    .unstarted(() -> serve(new Listener(emitter, demand, filter, who), after));
                            emitter.onTermination(thread::interrupt);
                            thread.start();
                        },
                        BackPressureStrategy.IGNORE)
                .onRequest()
                .invoke(count -> demand.release((int) Math.min(count, MAX_DEMAND - demand.availablePermits())));
    }

    private boolean hasRoom(String name) {
        synchronized (listeners) {
            return listeners.getOrDefault(name, 0) < MAX_LISTENERS_PER_CALLER && listenerCount() < MAX_LISTENERS;
        }
    }

    /** Acquires a slot, which is released when the stream ends. */
    private boolean acquireSlot(String name) {
        synchronized (listeners) {
            boolean room = hasRoom(name);
            if (room) {
                listeners.merge(name, 1, Integer::sum);
            }
            return room;
        }
    }

    private void releaseSlot(String name) {
        synchronized (listeners) {
            listeners.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    private record Listener(
            MultiEmitter<? super Line> emitter, Semaphore demand, TransferFeed.Filter filter, Caller.Session who) {
        boolean sees(Notice notice) {
            return switch (notice) {
                case TransferNotice it -> who.scope().permits(it.wallet().value());
                case ReceivedNotice it ->
                    who.scope().permits(it.payment().wallet().value());
                case EntryNotice it -> who.scope().permits(it.entry().wallet().value());
                case ProposalNotice it -> who.scope().permits(it.step().wallet().value());
                case DivergenceNotice _ -> !who.scope().isLimited();
            };
        }

        /** The payee's listener sees nothing of a request whose wallet it may not read. */
        Notice shown(Notice notice) {
            return notice instanceof EntryNotice it
                            && it.request() != null
                            && !who.scope().permits(it.request().wallet().value())
                    ? new EntryNotice(it.sequence(), it.network(), it.entry(), null, it.isReversal())
                    : notice;
        }

        /** False if the listener does not read, or has lost its access while it was waiting. */
        boolean send(Line line) throws InterruptedException {
            if (!demand.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS) || !who.isValid()) {
                return false;
            }
            emitter.emit(line);
            return true;
        }
    }

    private void serve(Listener listener, EventPosition after) {
        try {
            End end = end();
            announce(end);
            Optional<EventPosition> resumed = after.within(feed);
            EventPosition from =
                    resumed.orElseGet(() -> resumable(EventPosition.in(feed, end.sequence()), listener.filter()));
            if (listener.send(new Line(from, null, resumed.isEmpty()))) {
                follow(listener, from);
            }
        } catch (InterruptedException e) {
            LOG.debug("an event stream was closed by its client");
        } catch (DatabaseException e) {
            LOG.debug("closing an event stream because the database is unavailable", e);
        } finally {
            releaseSlot(listener.who().name());
            listener.emitter().complete();
        }
    }

    private record End(long epoch, long sequence) {}

    private End end() {
        return new End(feed.epoch(), feed.last());
    }

    private void follow(Listener listener, EventPosition from) throws InterruptedException {
        EventPosition place = from;
        long sentNanos = System.nanoTime();
        while (!stopping && !listener.emitter().isCancelled() && listener.who().isValid()) {
            Reading reading = read(place, listener.filter());
            TransferFeed.Page page = reading.page();
            if (!reading.continues()) {
                // The database went back. The page may come from either log, and the number belongs to the old one.
                place = now(listener.filter());
                if (!listener.send(new Line(place, null, true))) {
                    return;
                }
                sentNanos = System.nanoTime();
                continue;
            }
            for (Notice notice : page.notices().stream().filter(listener::sees).toList()) {
                EventPosition at = new EventPosition(reading.epoch() + notice.stamp(), notice.sequence());
                if (!listener.send(new Line(at, listener.shown(notice), false))) {
                    return;
                }
                sentNanos = System.nanoTime();
            }
            boolean isCaughtUp = page.upTo() == place.sequence();
            place = reading.end();
            if (isCaughtUp) {
                awaitBeyond(new End(reading.epoch(), place.sequence()));
            }
            if (System.nanoTime() - sentNanos >= TimeUnit.MILLISECONDS.toNanos(heartbeatMillis)) {
                if (!listener.send(new Line(resumable(place, listener.filter()), null, false))) {
                    return;
                }
                sentNanos = System.nanoTime();
            }
        }
    }

    /**
     * A page of the log.
     *
     * @param continues whether the log still had the listener's position after the page was read
     */
    private record Reading(TransferFeed.Page page, long epoch, EventPosition end, boolean continues) {}

    private Reading read(EventPosition place, TransferFeed.Filter filter) throws InterruptedException {
        reads.acquire();
        try {
            TransferFeed.Page page = feed.after(place.sequence(), filter, PAGE);
            long endMillis = feed.timeOf(page.upTo());
            long startMillis = page.upTo() == place.sequence() ? endMillis : feed.timeOf(place.sequence());
            long epoch = feed.epoch();
            return new Reading(
                    page,
                    epoch,
                    new EventPosition(epoch + endMillis, page.upTo()),
                    place.equals(new EventPosition(epoch + startMillis, place.sequence())));
        } finally {
            reads.release();
        }
    }

    /** Waits for a new event, for at most one heartbeat interval. */
    private void awaitBeyond(End place) throws InterruptedException {
        long left = TimeUnit.MILLISECONDS.toNanos(heartbeatMillis);
        lock.lockInterruptibly();
        try {
            while (!isBeyond(latest, place) && left > 0 && !stopping) {
                left = news.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    private static boolean isBeyond(@Nullable End latest, End place) {
        return latest != null && (latest.sequence() > place.sequence() || latest.epoch() != place.epoch());
    }

    private void watch() throws InterruptedException {
        if (written.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            written.drainPermits();
        }
        try {
            if (listenerCount() > 0) {
                announce(end());
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (DatabaseException e) {
            LOG.debug("the log of transfers could not be read", e);
        }
    }

    private void announce(End now) {
        lock.lock();
        try {
            if (!now.equals(latest)) {
                latest = now;
                news.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends every stream. */
    @Override
    public void close() {
        stopping = true;
        watcher.close();
        lock.lock();
        try {
            news.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
