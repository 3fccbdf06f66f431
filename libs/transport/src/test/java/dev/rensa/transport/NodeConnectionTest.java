package dev.rensa.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConnectionTest {
    private HttpServer node;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"GET, 503, 200", "PUT, 429, 200", "POST, 503, 503", "GET, 500, 500"})
    void shouldRepeatOnlyWhatIsSafeWhileANodeIsBusy(String method, int first, int last) throws IOException {
        AtomicInteger status = new AtomicInteger(first);
        node.createContext("/prefix/status", call -> {
            call.sendResponseHeaders(status.getAndSet(200), -1);
            call.close();
        });

        NodeAnswer answer = connect(Duration.ofMinutes(1), Map.of()).send(method, "/status", Map.of(), new byte[0]);

        assertThat(answer.status()).isEqualTo(last);
    }

    @Test
    void shouldGiveUpOnABodyThatNeverEnds() {
        node.createContext("/", call -> {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().flush();
        });

        assertThatThrownBy(() -> connect(Duration.ofMillis(200), Map.of()).get("/status"))
                .hasCauseInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void shouldNotQuoteAKeyThatCannotBeSent() {
        NodeConnection connection = connect(Duration.ofMinutes(1), Map.of("Key", "hidden\nkey"));

        assertThatThrownBy(() -> connection.get("/status"))
                .isInstanceOf(RouteException.class)
                .hasMessageNotContaining("hidden");
    }

    private NodeConnection connect(Duration answerTime, Map<String, String> headers) {
        String url = "http://127.0.0.1:" + node.getAddress().getPort() + "/prefix/";
        return new NodeConnection(url, RouteVariables.of(Map.of()), answerTime, headers);
    }
}
