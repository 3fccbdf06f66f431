package dev.rensa.service.http.event;

import io.smallrye.mutiny.Multi;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves events from one buffer that all clients read at their own speed. A client that reconnects with its last event
 * id resumes after that event. If that is not possible, it gets a {@code gap} event. Thread-safe; never waits for a
 * client.
 *
 * <p>An id has the form {@code epoch-number}. The number increases by one per event. The epoch changes at each start.
 *
 * @param <T> the types of events that clients choose from
 */
public final class ReplayStream<T> {

    /** Unbuffered events that wait for one client. Older ones are dropped. */
    static final int MAX_UNBUFFERED = 500;

    private static final Pattern ID = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");

    private final EventLimits limits;
    private final InstantSource clock;
    private final long epoch;
    private final UnaryOperator<String> gapJson;
    private final AtomicLong dropped = new AtomicLong();
    private final List<EventFeed<T>> feeds = new CopyOnWriteArrayList<>();

    /** Guards the following fields. */
    private final Object lock = new Object();

    private final EventBuffer<T> buffer;
    private final Map<T, Long> leftMillis = new HashMap<>();

    private volatile Set<T> wanted = Set.of();
    private volatile boolean closed;

    /**
     * A stream without events. The present time becomes its epoch.
     *
     * @param gapJson gives the data of a {@code gap} event for its reason, such as {@code too-old}
     */
    public ReplayStream(EventLimits limits, InstantSource clock, UnaryOperator<String> gapJson) {
        this.limits = limits;
        this.clock = clock;
        this.epoch = clock.millis();
        this.gapJson = gapJson;
        this.buffer = new EventBuffer<>(limits.bufferEvents(), limits.bufferBytes());
    }

    /** Declares that all events of these types are added from now on. A new client does that for its types. */
    public void keep(Set<T> types) {
        synchronized (lock) {
            buffer.keep(types);
            wanted = buffer.kept();
        }
    }

    /** Whether events of a type must be added, because it has a client, or a recent one that may reconnect. */
    public boolean wants(T type) {
        return wanted.contains(type);
    }

    /**
     * Adds an event to the buffer. Clients get it by the next call of {@link #deliver} at the latest.
     *
     * @param type null for an event that every client gets
     */
    public void add(@Nullable T type, String name, String json) {
        boolean muchWaits;
        synchronized (lock) {
            muchWaits = buffer.add(type, name, json);
        }
        if (muchWaits) {
            // A burst must not displace events before a fast client can read them.
            deliver();
        }
    }

    /** Adds an event only for the present clients of its type. It has no number, and displaces no other event. */
    public void addUnbuffered(T type, String name, String json) {
        synchronized (lock) {
            for (EventFeed<T> feed : feeds) {
                if (feed.types.contains(type)) {
                    feed.unbuffered.add(Map.entry(name, json));
                }
                if (feed.unbuffered.size() > MAX_UNBUFFERED) {
                    feed.unbuffered.remove();
                }
            }
        }
    }

    /** Sends waiting events to all clients that can take them. */
    public void deliver() {
        feeds.forEach(EventFeed::pump);
    }

    public boolean hasClient(T type) {
        return feeds.stream().anyMatch(feed -> feed.types.contains(type));
    }

    public int clientCount() {
        return feeds.size();
    }

    /** How many clients were cut off since the start, because they read nothing or lagged too far behind. */
    public long clientsDropped() {
        return dropped.get();
    }

    /**
     * Opens a stream that starts after a given event, or now.
     *
     * @param lastId the id of the last event that the client saw
     * @param disconnect cuts the connection to a client that reads nothing
     * @return empty if there are too many clients
     */
    public Optional<Multi<SseMessage>> open(Set<T> types, @Nullable String lastId, Runnable disconnect) {
        if (feeds.size() >= limits.maxClients()) {
            return Optional.empty();
        }
        return Optional.of(Multi.createFrom().publisher(subscriber -> {
            EventFeed<T> feed = new EventFeed<>(types, subscriber, this::next, disconnect, this::left, clock.millis());
            synchronized (lock) {
                feed.next = buffer.next();
                feed.gap = lastId == null ? null : resume(feed, lastId);
                keep(types);
                feeds.add(feed);
            }
            subscriber.onSubscribe(feed);
            if (closed) {
                feed.end();
            }
        }));
    }

    /** Keeps idle connections open, cuts stuck ones, and stops keeping types without clients. Call it periodically. */
    public void tick() {
        long nowMillis = clock.millis();
        for (EventFeed<T> feed : feeds) {
            boolean silent = nowMillis - feed.servedMillis() >= limits.keepAliveMillis();
            if (silent && feed.wantsMore()) {
                synchronized (lock) {
                    feed.greet = true;
                }
                feed.pump();
            } else if (silent) {
                dropped.incrementAndGet();
                feed.cut();
            }
        }
        synchronized (lock) {
            for (T type : buffer.kept()) {
                if (!hasClient(type) && nowMillis - leftMillis.getOrDefault(type, 0L) >= limits.resumeMillis()) {
                    buffer.keepNoMore(type);
                }
            }
            wanted = buffer.kept();
        }
    }

    /** Ends each stream of this age after its next message, from whose id the client resumes. */
    public void endOlderThan(long ageMillis) {
        long nowMillis = clock.millis();
        for (EventFeed<T> feed : feeds) {
            if (nowMillis - feed.openedMillis >= ageMillis) {
                synchronized (lock) {
                    feed.greet = true;
                    feed.isLast = true;
                }
                feed.pump();
            }
        }
    }

    /** Ends all current and future streams, because an open stream would delay shutdown. */
    public void close() {
        closed = true;
        feeds.forEach(EventFeed::end);
    }

    /** Places a client after an event. Returns the reason if that is not possible. */
    private @Nullable String resume(EventFeed<T> feed, String lastId) {
        Matcher id = ID.matcher(lastId);
        if (!id.matches()) {
            return "unknown-id";
        }
        if (Long.parseLong(id.group(1)) != epoch) {
            return "restarted";
        }
        long next = Long.parseLong(id.group(2)) + 1;
        if (!buffer.reachesBackTo(next, feed.types)) {
            return "too-old";
        }
        feed.next = next;
        return null;
    }

    /** The next message for a client; none if it is up to date. */
    private @Nullable SseMessage next(EventFeed<T> feed) {
        synchronized (lock) {
            SseMessage message = nextEvent(feed);
            if (message == null && feed.greet) {
                message = SseMessage.heartbeat(id(feed.next - 1));
            }
            if (message != null) {
                feed.greet = false;
                feed.served(clock.millis());
            }
            return message;
        }
    }

    private @Nullable SseMessage nextEvent(EventFeed<T> feed) {
        if (feed.gap != null) {
            String reason = feed.gap;
            feed.gap = null;
            return SseMessage.gap(id(feed.next - 1), gapJson.apply(reason));
        }
        if (feed.next < buffer.first()) {
            dropped.incrementAndGet();
            feed.isLast = true;
            return SseMessage.gap(id(buffer.next() - 1), gapJson.apply("too-slow"));
        }
        while (feed.next < buffer.next()) {
            EventBuffer.Entry entry = buffer.get(feed.next++);
            if (entry.type() == null || feed.types.contains(entry.type())) {
                return new SseMessage(id(entry.number()), entry.name(), entry.json());
            }
        }
        Map.Entry<String, String> late = feed.unbuffered.poll();
        return late == null ? null : new SseMessage(id(feed.next - 1), late.getKey(), late.getValue());
    }

    /** Called when a client disconnects. Its event types may now have no client. */
    private void left() {
        synchronized (lock) {
            List<EventFeed<T>> gone = feeds.stream().filter(EventFeed::hasEnded).toList();
            feeds.removeAll(gone);
            gone.forEach(feed -> feed.types.forEach(type -> leftMillis.put(type, clock.millis())));
        }
    }

    private String id(long number) {
        return epoch + "-" + number;
    }
}
