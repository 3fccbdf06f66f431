package dev.rensa.wallet.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bodies that arrive late or never. */
class SmallBodiesTest {

    private static final Duration TIMEOUT = Duration.ofMillis(20);

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldAnswerARequestThatTakesLongerThanTheTimeout() throws IOException {
        assertThat(answerTo("{}")).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldCloseTheConnectionIfTheBodyDoesNotArrive() throws IOException {
        assertThat(answerTo("{")).isEmpty();
    }

    @Test
    void shouldNotPassOnTheFailureOfAClientThatHangsUp() throws IOException {
        CompletableFuture<Boolean> isPassedOn = new CompletableFuture<>();
        SmallBodies bodies = new SmallBodies(Duration.ofMillis(Patience.MILLIS));
        Router router = Router.router(vertx);
        router.route().handler(bodies::read).failureHandler(request -> {
            request.next();
            isPassedOn.complete(false);
        });
        bodies.ignoreClientsThatHangUp(router);
        router.route().failureHandler(_ -> isPassedOn.complete(true));

        send(router, "{").close();

        assertThat(isPassedOn)
                .succeedsWithin(Duration.ofMillis(Patience.MILLIS))
                .isEqualTo(false);
    }

    /** One thread reads the request and runs both timers, so their order is fixed. */
    private String answerTo(String body) throws IOException {
        Router router = Router.router(vertx);
        router.route().handler(new SmallBodies(TIMEOUT)::read).handler(request -> {
            // Quarkus REST does the same while a resource works.
            request.request().pause();
            vertx.setTimer(2 * TIMEOUT.toMillis(), _ -> request.end());
        });
        try (Socket socket = send(router, body)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private Socket send(Router router, String body) throws IOException {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.actualPort());
        socket.setSoTimeout(Patience.MILLIS);
        String head = """
                POST / HTTP/1.1\r
                Host: localhost\r
                Connection: close\r
                Content-Type: application/json\r
                Content-Length: 2\r
                \r
                """;
        socket.getOutputStream().write((head + body).getBytes(UTF_8));
        return socket;
    }
}
