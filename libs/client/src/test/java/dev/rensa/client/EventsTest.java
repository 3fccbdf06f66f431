package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.answer;
import static dev.rensa.client.ScriptedWallet.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.event.RensaEvent;
import dev.rensa.client.event.WebhookVerifier;
import dev.rensa.fixture.Patience;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventsTest {

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final Rensa rensa = wallet.client().build();

    @AfterEach
    void stop() {
        rensa.close();
        wallet.close();
    }

    @Test
    void shouldResumeAfterTheLastCompleteEventAndReportAGap() {
        wallet.answers(
                stream(": a proxy\n\n:heartbeat\nid: 7-1\n\n"),
                stream(
                        "id:7-2\r\ndata:{'type':'received.final',\r\ndata:'memo':'連鎖'}\r\n\r\nid: 7-3\ndata: {'type':'cut\n"),
                problem(503, "too-many-listeners"),
                stream("id: 7-3\ndata: {'type':'transfer.final'}\n\nevent: gap\nid: 8-1\ndata: {}\n\n"),
                problem(401, "credentials-refused"));

        try (EventSubscription events = rensa.events(EventSelection.all())) {
            assertThat(events.next(Patience.BOUND).orElseThrow().memo()).isEqualTo("連鎖");
            assertThat(events.next(Patience.BOUND).orElseThrow().type()).isEqualTo("transfer.final");
            assertThat(events.next(Patience.BOUND).orElseThrow().isGap()).isTrue();
            assertThatThrownBy(() -> events.next(Patience.BOUND)).isInstanceOf(RefusalException.class);
        }

        assertThat(wallet.header("Last-Event-ID")).containsExactly(null, "7-1", "7-2", "7-2", "8-1");
    }

    @Test
    void shouldReportAGapAtTheStartAndEndWhenItIsClosed() {
        wallet.answers(endless("event: gap\nid: 8-1\ndata: {}\n\n"));
        EventSubscription events = rensa.events(EventSelection.receivedFinal(), "7-9");
        Iterator<RensaEvent> all = events.iterator();

        assertThat(events.position()).isNotEqualTo("8-1");
        assertThat(all.next().isGap()).isTrue();
        assertThat(events.next(Duration.ofMillis(10))).isEmpty();
        assertThat(events.position()).isEqualTo("8-1");

        CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(all::hasNext);
        events.close();
        assertThat(waiting).succeedsWithin(Patience.BOUND).isEqualTo(false);
        assertThat(wallet.header("Last-Event-ID")).containsExactly("7-9");
    }

    @Test
    void shouldEndAReaderWhenItsClientIsClosed() {
        wallet.answers(endless("id: 8-1\n\n"));
        Iterator<RensaEvent> all = rensa.events(EventSelection.all()).iterator();
        CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(all::hasNext);

        rensa.close();

        assertThat(waiting).succeedsWithin(Patience.BOUND).isEqualTo(false);
    }

    @Test
    void shouldNotTakeTheLoginPageOfAProxyForAStream() {
        HttpHandler page = answer(200, "<!doctype html>\n\n<h1>Sign in</h1>\n", "Content-Type", "text/html");
        wallet.answers(page);
        assertThatThrownBy(() -> rensa.events(EventSelection.all()))
                .isInstanceOf(RefusalException.class)
                .hasMessageContaining("no event stream");

        wallet.answers(stream("id: 7-1\n\n"), page);
        try (EventSubscription events = rensa.events(EventSelection.all())) {
            assertThatThrownBy(() -> events.next(Patience.BOUND)).isInstanceOf(RefusalException.class);
            assertThat(events.position()).isEqualTo("7-1");
        }
    }

    @Test
    void shouldNotOpenAStreamWithoutAPosition() {
        wallet.answers(stream(": no id\n\n"), endless("id: 7-1\n\n"));

        try (EventSubscription events = rensa.events(EventSelection.all())) {
            assertThat(events.position()).isEqualTo("7-1");
        }
    }

    @Test
    void shouldNotAskAgainBeforeThePauseThatTheWalletNames() {
        HttpHandler busy = problem(429, "too-many-requests", "Retry-After", "3600");
        wallet.answers(busy, endless("id: 7-1\n\n"));
        assertThatThrownBy(() -> rensa.events(EventSelection.all())).isInstanceOf(WalletUnavailableException.class);
        assertThat(wallet.requests).hasSize(1);

        wallet.answers(stream("id: 7-1\n\n"), busy);
        try (EventSubscription events = rensa.events(EventSelection.all())) {
            while (wallet.requests.size() < 2) {
                assertThat(events.next(Duration.ofMillis(10))).isEmpty();
            }
            assertThat(events.next(Duration.ofMillis(200))).isEmpty();
        }
        assertThat(wallet.requests).hasSize(2);
    }

    /** The example of Standard Webhooks. Its body is no event, which is noticed after signature and time. */
    @Test
    void shouldAcceptOnlyARecentWebhookWithItsSignature() {
        Map<String, String> headers = Map.of(
                "webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek",
                "webhook-timestamp", "1614265330",
                "webhook-signature", "v1,b2xk v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
        byte[] body = "{\"test\": 2432232314}".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> verifierAfter(300).verify(headers::get, body)).hasMessageContaining("no event");
        assertThatThrownBy(() -> verifierAfter(301).verify(headers::get, body)).hasMessageContaining("five minutes");
        assertThatThrownBy(() -> verifierAfter(-301).verify(headers::get, body)).hasMessageContaining("five minutes");
        assertThatThrownBy(() -> verifierAfter(0).verify(name -> null, body)).hasMessageContaining("is missing");
        assertThatThrownBy(() -> verifierAfter(0).verify(headers::get, new byte[] {'{', '}'}))
                .hasMessageContaining("signature");
    }

    private static WebhookVerifier verifierAfter(long seconds) {
        return WebhookVerifier.of("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")
                .withClock(Clock.fixed(Instant.ofEpochSecond(1_614_265_330 + seconds), ZoneOffset.UTC));
    }

    private static HttpHandler stream(String blocks) {
        return answer(200, blocks, "Content-Type", "text/event-stream;charset=UTF-8");
    }

    private static HttpHandler endless(String blocks) {
        return exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(blocks.getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
        };
    }
}
