package dev.rensa.cli;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.cli.local.HealthProbe;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Loads the classes that a usual command needs, so that the launcher can record them for class data sharing. It asks a
 * stand-in on loopback, and never a real wallet.
 */
public final class StartTraining {

    /** Has the fields of each answer that the commands below read. */
    private static final byte[] ANSWER = """
        {"network":{"coinSymbol":"RNS"},"rules":2,"balance":1,"contacts":[],"transfers":[],"received":[],
         "id":"1","state":"final","fee":1,"height":1,"wallets":[{"id":"1","label":"a","address":"a","accounts":[]}],
         "assets":[{"account":0,"symbol":"A","decimals":0,"available":1,"quantity":"1",
                    "lots":[{"quantity":"1","lastDay":"2027-03-31"}]}]}
        """.getBytes(StandardCharsets.UTF_8);

    private StartTraining() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(train() ? 0 : 1);
    }

    /** Whether all commands ran to their end. */
    static boolean train() throws IOException {
        HttpServer wallet =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        wallet.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Preference-Applied", "handling=strict");
                exchange.sendResponseHeaders(200, ANSWER.length);
                exchange.getResponseBody().write(ANSWER);
            }
        });
        wallet.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + wallet.getAddress().getPort());
            Map<String, String> environment = Map.of("RENSA_WALLET_URL", url.toString());
            return Stream.of("balance a", "pay 1 --from a --to a", "history a --json", "--help")
                            .allMatch(line -> run(line, environment) == 0)
                    && trainLauncher(url);
        } finally {
            wallet.stop(0);
        }
    }

    /** Uses a folder of its own. {@code up} refuses the ports before it looks at any. */
    private static boolean trainLauncher(URI standIn) throws IOException {
        Path home = Files.createTempDirectory("rensa-training").toAbsolutePath();
        Map<String, String> environment = Map.of("RENSA_SCRIPT", "rensa", "RENSA_HOME", home.toString());
        // This process is no node, so it is only inspected.
        Files.writeString(
                Files.createDirectory(home.resolve("run")).resolve("node-1.pid"),
                Long.toString(ProcessHandle.current().pid()));
        boolean isTrained = run("up --check --wallet-port 0", environment) == 1
                && run("status", environment) == 1
                && run("reset --yes", environment) == 0;
        Files.delete(home);
        return isTrained && HealthProbe.passes(standIn.resolve("/"));
    }

    private static int run(String line, Map<String, String> environment) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new RensaCli(new Terminal(InputStream.nullInputStream(), nowhere, nowhere, environment, false))
                .run(List.of(line.split(" ")));
    }
}
