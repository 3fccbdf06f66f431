package dev.rensa.service.http.event;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One client of the event stream. It reads the shared buffer at its own speed, so a slow client needs no extra memory.
 * Any thread that finds both an event and demand delivers it, but only one thread at a time.
 */
final class EventFeed<T> implements Flow.Subscription {

    /** Only touched under the stream's lock: the number of the event that comes next. */
    long next;

    /** Only touched under the stream's lock: the gap to report first. */
    @Nullable
    String gap;

    /** Only touched under the stream's lock: whether to send the current id next. */
    boolean greet = true;

    /** Only touched under the stream's lock: names and data of events that are not in the buffer. */
    final Deque<Map.Entry<String, String>> unbuffered = new ArrayDeque<>();

    /** Whether the stream ends after the message that was last taken from the source. */
    volatile boolean isLast;

    final Set<T> types;
    final long openedMillis;

    private final Flow.Subscriber<? super SseMessage> subscriber;
    private final Function<EventFeed<T>, @Nullable SseMessage> source;
    private final Runnable disconnect;
    private final Runnable onEnd;
    private final AtomicLong demand = new AtomicLong();
    private final AtomicInteger pumping = new AtomicInteger();
    private volatile boolean ended;
    private volatile long servedMillis;

    EventFeed(
            Set<T> types,
            Flow.Subscriber<? super SseMessage> subscriber,
            Function<EventFeed<T>, @Nullable SseMessage> source,
            Runnable disconnect,
            Runnable onEnd,
            long nowMillis) {
        this.types = types;
        this.subscriber = subscriber;
        this.source = source;
        this.disconnect = disconnect;
        this.onEnd = onEnd;
        this.openedMillis = nowMillis;
        this.servedMillis = nowMillis;
    }

    @Override
    public void request(long count) {
        demand.accumulateAndGet(count, (present, more) -> present + more < 0 ? Long.MAX_VALUE : present + more);
        pump();
    }

    @Override
    public void cancel() {
        if (!ended) {
            ended = true;
            onEnd.run();
        }
    }

    /** Delivers available events, up to the client's demand. */
    void pump() {
        if (pumping.getAndIncrement() != 0) {
            return;
        }
        int rounds = 1;
        do {
            while (!ended && demand.get() > 0) {
                SseMessage sent = source.apply(this);
                if (sent == null) {
                    break;
                }
                demand.decrementAndGet();
                subscriber.onNext(sent);
                if (isLast) {
                    end();
                }
            }
            rounds = pumping.addAndGet(-rounds);
        } while (rounds != 0);
    }

    boolean hasEnded() {
        return ended;
    }

    /** Whether the client has read everything and wants more. */
    boolean wantsMore() {
        return demand.get() > 0;
    }

    /** When the client was last sent a message, in milliseconds. */
    long servedMillis() {
        return servedMillis;
    }

    void served(long nowMillis) {
        servedMillis = nowMillis;
    }

    /** Ends the stream and drops unread events. */
    void end() {
        if (!ended) {
            cancel();
            subscriber.onComplete();
        }
    }

    /** Cuts the connection to a client that reads nothing. */
    void cut() {
        cancel();
        disconnect.run();
    }
}
