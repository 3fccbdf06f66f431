package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.event.EventLimits;
import dev.rensa.service.http.event.SseMessage;
import io.quarkus.runtime.ShutdownEvent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The thread that writes events for the clients. The clock stands still unless a test moves it. */
class EventStreamTest {

    private static final Set<EventType> PEERS = EnumSet.of(EventType.PEER);
    private static final EventLimits LIMITS = new EventLimits(3, 10, 100_000, 60_000, 15_000);

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    private final EventStream stream = new EventStream(new ObjectMapper(), LIMITS, clock);

    @AfterEach
    void stopStream() {
        stream.stop(new ShutdownEvent());
    }

    @Test
    void shouldSendEachEventOnceInOrder() {
        Client client = connect(PEERS, null, Long.MAX_VALUE);

        tell(1, 20);

        await(() -> client.events().size() == 20);
        assertThat(client.events()).extracting(SseMessage::id).first().isEqualTo("1000000-1");
        assertThat(client.events()).extracting(SseMessage::id).last().isEqualTo("1000000-20");
    }

    @Test
    void shouldKeepNoEventsWithoutSubscribers() {
        tell(1, 3);
        Client client = connect(PEERS, null, Long.MAX_VALUE);
        assertThat(stream.wants(EventType.PEER)).isTrue();
        assertThat(stream.wants(EventType.BLOCK)).isFalse();
        client.subscription.cancel();
        now.addAndGet(LIMITS.resumeMillis() - 1);
        assertThat(stream.wants(EventType.PEER)).isTrue();

        now.addAndGet(1_000);

        await(() -> !stream.wants(EventType.PEER));
        assertThat(stream.clientCount()).isZero();
    }

    @Test
    void shouldRefuseMoreClientsThanTheLimit() {
        for (int i = 0; i < LIMITS.maxClients(); i++) {
            connect(PEERS, null, 1);
        }

        assertThatThrownBy(() -> stream.listen(PEERS, null, () -> {}))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("rensa.api.max-event-clients is 3");
    }

    @Test
    void shouldReportAnEventThatCannotBeMade() {
        Client client = connect(PEERS, null, Long.MAX_VALUE);

        stream.publish(EventType.PEER, () -> {
            throw new IllegalStateException("a mistake");
        });
        tell(1, 1);

        await(() -> client.events().size() == 2);
        assertThat(client.events()).extracting(SseMessage::name).containsExactlyInAnyOrder("gap", "peer");
    }

    private void tell(int from, int to) {
        for (int i = from; i <= to; i++) {
            String key = "peer " + i;
            stream.publish(EventType.PEER, () -> new NodeEvent.PeerChanged(1, key, "address", "connected", null));
        }
    }

    private Client connect(Set<EventType> types, @Nullable String lastId, long demand) {
        Client client = new Client(demand);
        stream.listen(types, lastId, () -> {}).subscribe().withSubscriber(client);
        return client;
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Patience.SECONDS);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited too long").isLessThan(deadline);
            Thread.onSpinWait();
        }
    }

    private static final class Client implements Flow.Subscriber<SseMessage> {
        final List<SseMessage> sent = new CopyOnWriteArrayList<>();
        final long demand;
        Flow.Subscription subscription;

        Client(long demand) {
            this.demand = demand;
        }

        /** Without comments. */
        List<SseMessage> events() {
            return sent.stream().filter(one -> one.name() != null).toList();
        }

        @Override
        public void onSubscribe(Flow.Subscription newSubscription) {
            subscription = newSubscription;
            subscription.request(demand);
        }

        @Override
        public void onNext(SseMessage item) {
            sent.add(item);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onComplete() {}
    }
}
