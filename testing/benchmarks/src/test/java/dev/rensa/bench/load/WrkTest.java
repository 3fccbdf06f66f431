package dev.rensa.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class WrkTest {

    private final List<String> received = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void needWrk() {
        assumeTrue(Wrk.isInstalled(), Wrk.MISSING);
    }

    @Test
    void shouldSendEachRequestOnce() throws IOException {
        List<String> bodies =
                IntStream.range(0, 300).mapToObj(number -> "good " + number).toList();

        replay(bodies);

        assertThat(received).containsExactlyInAnyOrderElementsOf(bodies);
    }

    @Test
    void shouldCountResponsesWithAnotherStatusOrText() {
        assertThatThrownBy(() -> replay(List.of("good", "good but refused", "bad")))
                .hasMessageContaining("2 of 3 responses were unexpected");
    }

    @Test
    void shouldEndWhenAConnectionBreaks() {
        assertThatThrownBy(() -> replay(List.of("good", "hang up"))).hasMessageContaining("a connection broke");
    }

    private void replay(List<String> bodies) throws IOException {
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Wrk.CONNECTIONS, "/", this::echo);
        server.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
            Wrk.prepare(directory, new PostRequests(url, bodies, 200, "good")).replay();
        } finally {
            server.stop(0);
        }
    }

    private void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            received.add(body);
            if (!body.equals("hang up")) {
                exchange.sendResponseHeaders(body.endsWith("refused") ? 503 : 200, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }
}
