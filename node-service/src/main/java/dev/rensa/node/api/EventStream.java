package dev.rensa.node.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.event.EventLimits;
import dev.rensa.service.http.event.ReplayStream;
import dev.rensa.service.http.event.SseMessage;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events to subscribers. Publishing costs the writer one queue insertion, and only while the event type has a
 * subscriber. A separate thread writes each event once to a {@link ReplayStream}, which serves the clients.
 */
@ApplicationScoped
public class EventStream {

    /** Publications that may wait for the thread that writes them. */
    private static final int MAX_WAITING = 65_536;

    /** Publications that are written before clients are checked again. */
    private static final int MAX_TOGETHER = 1_000;

    /** How often idle clients and unsubscribed types are checked. */
    private static final long TICK_MILLIS = 500;

    private static final Logger LOG = Logger.getLogger(EventStream.class);

    /** Events of one type, created lazily by the thread that writes them. */
    private record Publication(EventType type, Supplier<? extends List<? extends NodeEvent>> events) {}

    private final ObjectMapper json;
    private final EventLimits limits;
    private final InstantSource clock;
    private final ReplayStream<EventType> clients;
    private final BlockingQueue<Publication> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final AtomicBoolean overloaded = new AtomicBoolean();
    private final Thread writer;

    /** Accessed only by {@link #writer}. */
    private long tickedMillis;

    private volatile @Nullable Supplier<ChainHead> head;

    public EventStream(ObjectMapper json, EventLimits limits, InstantSource clock) {
        this.json = json;
        this.limits = limits;
        this.clock = clock;
        this.tickedMillis = clock.millis();
        this.clients = new ReplayStream<>(limits, clock, this::gap);
        this.writer = Thread.ofPlatform().name("rensa-events").daemon().unstarted(this::write);
        writer.start();
    }

    /** Sets the source of the chain head for {@code gap} events. */
    public void watch(Supplier<ChainHead> newHead) {
        head = newHead;
    }

    /** Whether an event type has a subscriber, or a recent one that may reconnect. From any thread. */
    public boolean wants(EventType type) {
        return clients.wants(type);
    }

    /**
     * Publishes an event. From any thread; never waits.
     *
     * @param event called later on another thread, and not at all if it has no subscriber
     */
    public void publish(EventType type, Supplier<NodeEvent> event) {
        publishAll(type, () -> List.of(event.get()));
    }

    /** Publishes events that belong together, such as those of one block. */
    public void publishAll(EventType type, Supplier<? extends List<? extends NodeEvent>> events) {
        if (wants(type) && !waiting.offer(new Publication(type, events))) {
            overloaded.set(true);
        }
    }

    /** The number of connected clients. */
    public int clientCount() {
        return clients.clientCount();
    }

    /** How many clients were cut off since the start, because they read nothing or lagged too far behind. */
    public long clientsDropped() {
        return clients.clientsDropped();
    }

    /** Opens a stream, see {@link ReplayStream#open}. */
    Multi<SseMessage> listen(Set<EventType> types, @Nullable String lastId, Runnable disconnect) {
        return clients.open(types, lastId, disconnect)
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.NOT_READY,
                        "too many event clients: rensa.api.max-event-clients is " + limits.maxClients()));
    }

    void stop(@Observes ShutdownEvent event) {
        clients.close();
        writer.interrupt();
    }

    private String gap(String reason) {
        Supplier<ChainHead> source = head;
        ChainHead now = source == null ? null : source.get();
        return text(new NodeEvent.Gap(
                clock.millis(),
                reason,
                now == null ? null : now.height(),
                now == null ? null : now.hash().toHex()));
    }

    private void write() {
        try {
            List<Publication> batch = new ArrayList<>();
            while (!Thread.currentThread().isInterrupted()) {
                Publication first = waiting.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    waiting.drainTo(batch, MAX_TOGETHER);
                    batch.forEach(this::write);
                    batch.clear();
                }
                if (overloaded.getAndSet(false)) {
                    clients.add(null, "gap", gap("overload"));
                }
                clients.deliver();
                if (Math.abs(clock.millis() - tickedMillis) >= TICK_MILLIS) {
                    tickedMillis = clock.millis();
                    clients.tick();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Publication publication) {
        try {
            publication.events().get().forEach(event -> clients.add(publication.type(), event.name(), text(event)));
        } catch (RuntimeException e) {
            LOG.error("Could not publish an event; clients receive a gap event", e);
            overloaded.set(true);
        }
    }

    private String text(NodeEvent event) {
        try {
            return json.writeValueAsString(event);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not write an event as JSON", e);
        }
    }
}
