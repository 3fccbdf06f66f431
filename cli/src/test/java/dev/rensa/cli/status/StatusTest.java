package dev.rensa.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTest {
    @Test
    void shouldNameValidatorsAndSayWhyNoBlockBecomesFinal() throws IOException {
        assertThat(statusWithPeers(""))
                .contains("mempool  validator", "No block becomes final on node-1: It reaches 2 of 4 validators.")
                .doesNotContain("mine");
    }

    @Test
    void shouldSayHowEachPeerWasFound() throws IOException {
        String output = statusWithPeers("""
            {"name": "other", "member": "node-3", "foundBy": ["dns", "probe"]},
            {"name": "node-2", "nodeKey": "fedcba9876543210", "foundBy": ["dns", "probe"]},
            {"name": "caller", "foundBy": []}
            """);

        assertThat(output)
                .contains("node-1 found node-2, node-3 by DNS and by TCP probing.")
                .contains("node-1 was found by a node that calls itself \"caller\".");
    }

    @ParameterizedTest
    @CsvSource({
        "votes-lost, validators resume, 'explains its risk and asks first):\n    rensa validators resume'",
        "ledger-lost, restore FOLDER, rensa restore FOLDER",
        "certificate-expired, reset --yes, node-1 is fedcba98."
    })
    void shouldEndWithAKnownCommandThatEndsTheStandstill(String code, String command, String last) throws IOException {
        String validators = """
            {"standstill": {"code": "%s", "message": "It waits.", "command": "%s"}}
            """.formatted(code, command);

        assertThat(status("", validators).strip())
                .contains("It waits. [" + code + "]")
                .endsWith(last);
    }

    @Test
    void shouldNameTheKeysAndRestartOnlyANodeWhoseClockDiffers() throws IOException {
        String validators = "{\"standstill\": {\"code\": \"clocks-disagree\", \"message\": \"They differ.\"}}";

        assertThat(status("", validators, 600_000)).contains("node-1 is fedcba98", "rensa kill node-1");
        assertThat(status("", validators, 0)).doesNotContain("rensa kill");
    }

    @Test
    void shouldSayWhyTheWalletWaits() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        JsonObject status = JsonObject.parse("""
            {"reconciliation": {"problem": {"code": "other-ledger", "detail": "It waits.", "step": "Restore."}}}
            """);

        WalletStatusReport.printNotices(
                status, new Terminal(System.in, new PrintStream(output), System.err, Map.of(), false));

        assertThat(output.toString(StandardCharsets.UTF_8).lines()).endsWith("It waits. [other-ledger]", "Restore.");
    }

    @ParameterizedTest
    @CsvSource({
        "98, 0, aa, on the same chain",
        "50, 9500, aa, on the same chain",
        "98, 9500, bb, 2 different tips",
        "50, 9499, aa, 2 different tips"
    })
    void shouldTellANodeThatIsAFewBlocksBehindFromASplit(int height, long millis, String tip, String verdict)
            throws IOException {
        HttpServer nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String status =
                "{\"height\":%d,\"tipTimestampMillis\":%d,\"tip\":\"%s\",\"nodeKey\":\"fedcba98\",\"mining\":{}}";
        answer(nodes, "/", "{\"peers\":[]}");
        answer(nodes, "/behind/status", status.formatted(height, millis, tip.repeat(32)));
        answer(nodes, "/ahead/status", status.formatted(100, 10_000, "cc".repeat(32)));
        answer(nodes, "/ahead/blocks/100", "{\"hash\":\"" + "cc".repeat(32) + "\",\"transactions\":[]}");
        answer(nodes, "/ahead/blocks/" + height, "{\"hash\":\"" + "aa".repeat(32) + "\",\"transactions\":[]}");

        assertThat(print(nodes, "/behind", "/ahead")).contains(verdict);
    }

    private static String statusWithPeers(String peers) throws IOException {
        return status(
                peers,
                "{\"standstill\":{\"code\":\"validators-missing\",\"message\":\"It reaches 2 of 4 validators.\"}}");
    }

    private static String status(String peers, String validators) throws IOException {
        return status(peers, validators, 0);
    }

    private static String status(String peers, String validators, long clockAheadMillis) throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/status", exchange -> {
            try (exchange) {
                String json = """
                    {"tip":"0123456789abcdef","nodeKey":"fedcba9876543210","role":"validator","timeMillis":%d,
                     "mining":{"running":false}}
                    """.formatted(System.currentTimeMillis() + clockAheadMillis);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
        answer(node, "/validators", validators);
        answer(node, "/peers", "{\"peers\":[" + peers + "]}");
        return print(node, "");
    }

    private static String print(HttpServer node, String... paths) {
        node.start();
        String base = "http://127.0.0.1:" + node.getAddress().getPort();
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        try {
            Status.print(
                    Stream.of(paths).map(path -> URI.create(base + path)).toList(),
                    new Terminal(System.in, new PrintStream(output), System.err, Map.of(), false));
        } finally {
            node.stop(0);
        }

        return output.toString(StandardCharsets.UTF_8);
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
