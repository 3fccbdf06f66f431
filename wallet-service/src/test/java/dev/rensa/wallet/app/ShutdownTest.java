package dev.rensa.wallet.app;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.transfer.engine.TransferEngine;
import io.agroal.api.AgroalDataSource;
import io.quarkus.runtime.shutdown.ShutdownRecorder;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpMethod;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What becomes of clients when the process is told to end. It is the last test of its application. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Order(Integer.MAX_VALUE)
class ShutdownTest {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();

    /** Counts payments that the server has begun to serve. */
    @Singleton
    static class Arrivals {
        private final AtomicInteger payments = new AtomicInteger();

        void install(@Observes Filters filters) {
            filters.register(
                    request -> {
                        if (request.request().method().equals(HttpMethod.POST)) {
                            payments.incrementAndGet();
                        }
                        request.next();
                    },
                    1);
        }
    }

    @Inject
    AgroalDataSource database;

    @Inject
    Arrivals arrivals;

    @Inject
    TransferEngine engine;

    @Inject
    BeanManager beans;

    @TestHTTPResource("/")
    URI base;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void shouldEndEventStreamsAndAnswerAPaymentThatWasUnderWay() throws Exception {
        until(() -> when().get("/status").path("ready"));
        HttpResponse<InputStream> events = client.send(get("/events"), HttpResponse.BodyHandlers.ofInputStream());
        // The headers leave before the greeting, and a shutdown between them would end an empty stream.
        assertThat(events.body().read()).isNotNegative();
        CompletableFuture<HttpResponse<String>> payment;
        Future<?> shutdown;

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.executeUpdate("UPDATE event_counter SET last = last");
            int before = arrivals.payments.get();
            payment = client.sendAsync(pay(), HttpResponse.BodyHandlers.ofString());
            until(() -> arrivals.payments.get() > before);
            // As SIGTERM does.
            shutdown = threads.submit(ShutdownRecorder::runShutdown);
            Future<byte[]> stream = threads.submit(() -> read(events));
            assertThat(stream.get(Patience.SECONDS, TimeUnit.SECONDS)).isNotEmpty();
            assertThat(payment).isNotDone();
            assertThat(shutdown.isDone()).isFalse();
            connection.rollback();
        }

        assertThat(payment.get(Patience.SECONDS, TimeUnit.SECONDS).statusCode()).isEqualTo(202);
        shutdown.get(Patience.SECONDS, TimeUnit.SECONDS);
        releasesItsAccountsBeforeThePoolCloses();
    }

    private void releasesItsAccountsBeforeThePoolCloses() {
        assertThat(engine.writer().replica()).isNotNull();
        Object event = new Object();

        beans.resolveObserverMethods(event, BeforeDestroyed.Literal.APPLICATION).stream()
                .filter(observer -> observer.getBeanClass().equals(TransferEngine.class))
                .forEach(observer -> observer.notify(event));

        assertThat(engine.writer().replica()).isNull();
    }

    private HttpRequest get(String path) {
        return HttpRequest.newBuilder(base.resolve(path)).build();
    }

    private HttpRequest pay() {
        return HttpRequest.newBuilder(base.resolve("/wallets/faucet/transfers"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}"))
                .build();
    }

    private static byte[] read(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            return body.readAllBytes();
        }
    }

    private static void until(Callable<Boolean> condition) {
        Patience.await().until(condition);
    }
}
