package dev.rensa.service.http.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The events that fast, slow, stuck and reconnecting clients receive. The clock stands still unless a test moves it.
 */
class ReplayStreamTest {

    private static final Set<String> PEERS = Set.of("peer");
    private static final EventLimits LIMITS = new EventLimits(3, 10, 100_000, 60_000, 15_000);

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    private final ReplayStream<String> stream = new ReplayStream<>(LIMITS, clock, reason -> reason);
    private final AtomicInteger disconnected = new AtomicInteger();

    @Test
    void shouldSendEachEventOnceInOrder() {
        Client client = connect(PEERS, null, Long.MAX_VALUE);

        tell(1, 20);

        assertThat(client.events()).hasSize(20);
        assertThat(client.events()).extracting(SseMessage::id).first().isEqualTo("1000000-1");
        assertThat(client.events()).extracting(SseMessage::id).last().isEqualTo("1000000-20");
    }

    @Test
    void shouldResumeAfterTheLastEventSeen() {
        Client first = connect(PEERS, null, Long.MAX_VALUE);
        tell(1, 3);
        assertThat(first.events()).hasSize(3);
        first.subscription.cancel();
        tell(4, 8);

        Client again = connect(PEERS, first.sent.getLast().id(), Long.MAX_VALUE);
        tell(9, 10);

        assertThat(again.events()).hasSize(7);
        assertThat(again.events()).extracting(SseMessage::id).first().isEqualTo("1000000-4");
        assertThat(again.events()).extracting(SseMessage::name).containsOnly("peer");
    }

    @Test
    void shouldReportAGapForEventsThatLeftTheBuffer() {
        Client first = connect(PEERS, null, Long.MAX_VALUE);
        tell(1, 30);
        assertThat(first.events()).hasSize(30);

        Client late = connect(PEERS, "1000000-10", Long.MAX_VALUE);
        Client inTime = connect(PEERS, "1000000-20", Long.MAX_VALUE);

        assertThat(late.events()).hasSize(1);
        assertThat(inTime.events()).hasSize(10);
        assertThat(late.events().getFirst().text()).isEqualTo("too-old");
        assertThat(late.events().getFirst().id()).isEqualTo("1000000-30");
    }

    @Test
    void shouldReportAGapWhereATypeWasNotKept() {
        Client peers = connect(PEERS, null, Long.MAX_VALUE);
        tell(1, 2);
        assertThat(peers.events()).hasSize(2);

        Client both = connect(Set.of("peer", "block"), "1000000-1", Long.MAX_VALUE);

        assertThat(both.events()).hasSize(1);
        assertThat(both.events().getFirst().name()).isEqualTo("gap");
    }

    @Test
    void shouldKeepNoEventsWithoutSubscribers() {
        tell(1, 3);
        Client client = connect(PEERS, null, Long.MAX_VALUE);
        assertThat(stream.wants("peer")).isTrue();
        assertThat(stream.wants("block")).isFalse();
        client.subscription.cancel();
        now.addAndGet(LIMITS.resumeMillis() - 1);
        stream.tick();
        assertThat(stream.wants("peer")).isTrue();

        now.addAndGet(1_000);

        stream.tick();
        assertThat(stream.wants("peer")).isFalse();
        assertThat(stream.clientCount()).isZero();
    }

    @Test
    void shouldEndTheStreamOfAClientThatLagsTooFarBehind() {
        Client slow = connect(PEERS, null, 2);
        Client quick = connect(PEERS, null, Long.MAX_VALUE);
        tell(1, 40);
        assertThat(quick.events()).hasSize(40);

        slow.subscription.request(5);

        assertThat(slow.completed).isTrue();
        assertThat(slow.events().getLast().text()).isEqualTo("too-slow");
        assertThat(stream.clientsDropped()).isEqualTo(1);
        assertThat(stream.clientCount()).isEqualTo(1);
    }

    @Test
    void shouldKeepASilentClientAliveAndCutAStuckOne() {
        Client idle = connect(PEERS, null, Long.MAX_VALUE);
        connect(PEERS, null, 1);
        assertThat(idle.sent).hasSize(1);

        now.addAndGet(LIMITS.keepAliveMillis());
        stream.tick();

        assertThat(idle.sent).hasSize(2);
        assertThat(disconnected.get()).isEqualTo(1);
        assertThat(idle.sent.getLast().name()).isNull();
        assertThat(stream.clientCount()).isEqualTo(1);
    }

    @Test
    void shouldRefuseMoreClientsThanTheLimit() {
        for (int i = 0; i < LIMITS.maxClients(); i++) {
            connect(PEERS, null, 1);
        }

        assertThat(stream.open(PEERS, null, () -> {})).isEmpty();
    }

    @Test
    void shouldSayWhyAnIdIsNotOfThisStart() {
        assertThat(connect(PEERS, "999-1", 1).events())
                .extracting(SseMessage::text)
                .containsExactly("restarted");
        assertThat(connect(PEERS, "x", 1).events()).extracting(SseMessage::text).containsExactly("unknown-id");
    }

    @Test
    void shouldKeepFewUnbufferedEventsForASlowClientAndNeverMoveItsIdBack() {
        Client slow = connect(PEERS, null, 1);
        for (int i = 0; i < 2 * ReplayStream.MAX_UNBUFFERED; i++) {
            stream.addUnbuffered("peer", "passing", "{}");
        }
        tell(1, 1);

        slow.subscription.request(Long.MAX_VALUE);

        assertThat(slow.events()).hasSize(1 + ReplayStream.MAX_UNBUFFERED);
        assertThat(slow.events()).extracting(SseMessage::id).containsOnly("1000000-1");
    }

    @Test
    void shouldEndPresentAndFutureStreamsWhenItCloses() {
        Client present = connect(PEERS, null, 1);

        stream.close();

        assertThat(List.of(present, connect(PEERS, null, 1))).allMatch(client -> client.completed);
    }

    private void tell(int from, int to) {
        for (int i = from; i <= to; i++) {
            stream.add("peer", "peer", "{}");
        }
        stream.deliver();
    }

    private Client connect(Set<String> types, @Nullable String lastId, long demand) {
        Client client = new Client(demand);
        stream.open(types, lastId, disconnected::incrementAndGet)
                .orElseThrow()
                .subscribe()
                .withSubscriber(client);
        return client;
    }

    private static final class Client implements Flow.Subscriber<SseMessage> {
        final List<SseMessage> sent = new CopyOnWriteArrayList<>();
        final long demand;
        Flow.Subscription subscription;
        volatile boolean completed;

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
        public void onComplete() {
            completed = true;
        }
    }
}
