package dev.rensa.explorer.app;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.SplitNetwork;
import dev.rensa.fixture.Patience;
import io.quarkus.runtime.shutdown.ShutdownRecorder;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What becomes of clients when the process is told to end. It is the last test of its application. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
@Order(Integer.MAX_VALUE)
class ShutdownTest {

    private static final String HOLD = "X-Test-Hold";

    /** Keeps requests with a header of this test from being answered. */
    @Singleton
    static class Gate {
        private final Queue<RoutingContext> held = new ConcurrentLinkedQueue<>();

        void install(@Observes Filters filters) {
            filters.register(
                    request -> {
                        if (request.request().getHeader(HOLD) == null) {
                            request.next();
                        } else {
                            held.add(request);
                        }
                    },
                    1);
        }

        void open() {
            held.forEach(request -> request.vertx().runOnContext(_ -> request.next()));
        }
    }

    @Inject
    Gate gate;

    @TestHTTPResource("/")
    URI base;

    @Test
    void shouldEndEventStreamsAndAnswerWhatWasUnderWay() throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            get("/api/status").then().statusCode(200);
            HttpResponse<InputStream> events =
                    client.send(request("/api/events").build(), HttpResponse.BodyHandlers.ofInputStream());
            // The headers leave before the greeting, and a shutdown between them would end an empty stream.
            assertThat(events.body().read()).isNotNegative();
            CompletableFuture<HttpResponse<String>> slow = client.sendAsync(
                    request("/api/status").header(HOLD, "yes").build(), HttpResponse.BodyHandlers.ofString());
            Patience.until("the request is under way", () -> !gate.held.isEmpty());

            // As SIGTERM does.
            Future<?> shutdown = threads.submit(ShutdownRecorder::runShutdown);

            Future<byte[]> stream = threads.submit(() -> read(events));
            assertThat(stream.get(Patience.SECONDS, TimeUnit.SECONDS)).isNotEmpty();
            assertThat(slow).isNotDone();
            assertThat(shutdown.isDone()).isFalse();
            gate.open();
            assertThat(slow.get(Patience.SECONDS, TimeUnit.SECONDS).statusCode())
                    .isEqualTo(200);
            shutdown.get(Patience.SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The client cannot close while a request is held, so a failed test would never end without the timeout. */
    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(base.resolve(path)).timeout(Patience.BOUND);
    }

    private static byte[] read(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            return body.readAllBytes();
        }
    }
}
