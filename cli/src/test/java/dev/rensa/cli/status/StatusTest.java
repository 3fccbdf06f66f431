package dev.rensa.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusTest {
    @Test
    void shouldNameValidatorsAndSayWhyNoBlockBecomesFinal() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answer(node, "/status", "{\"tip\":\"0123456789abcdef\",\"role\":\"validator\",\"mining\":{\"running\":false}}");
        answer(node, "/validators", "{\"problem\":\"It reaches 2 of 4 validators.\"}");
        node.start();
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        try {
            Status.print(
                    List.of(URI.create("http://127.0.0.1:" + node.getAddress().getPort())),
                    new PrintStream(output, true, StandardCharsets.UTF_8));
        } finally {
            node.stop(0);
        }

        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("mempool  validator", "No block becomes final on node-1: It reaches 2 of 4 validators.")
                .doesNotContain("mine");
    }

    private static void answer(HttpServer node, String path, String json) {
        node.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
