package dev.rensa.cli;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HealthProbe;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.status.Status;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Loads the classes that a usual command needs, so that the launcher can record them for class data sharing. It asks a
 * stand-in on loopback, and never a real wallet.
 */
public final class StartTraining {

    /** Has the fields of each answer that the commands below read. */
    private static final String ANSWER = """
        {"network":{"coinSymbol":"RNS"},"rules":2,"balance":1,"contacts":[],"transfers":[],"received":[],
         "id":"1","state":"final","fee":1,"height":1,"wallets":[{"id":"1","label":"a","address":"a","accounts":[]}],
         "assets":[{"account":0,"symbol":"A","decimals":0,"available":1,"quantity":"1",
                    "lots":[{"quantity":"1","lastDay":"2027-03-31"}]}]}
        """;

    private static final Map<String, String> NODE_ANSWERS = Map.of(
            "/node/status", """
                {"tip":"0123456789abcdef","nodeKey":"0123456789abcdef","role":"validator","mining":{}}""",
            "/node/peers", """
                {"peers":[{"name":"a","nodeKey":"0123456789abcdef","foundBy":["probe"]}]}""",
            "/node/validators", "{}");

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
                byte[] answer = NODE_ANSWERS
                        .getOrDefault(exchange.getRequestURI().getPath(), ANSWER)
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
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

    /** Uses a folder of its own. One shell stands for all services, so {@code up} looks at no port. */
    private static boolean trainLauncher(URI standIn) throws IOException {
        Path folder = Files.createTempDirectory("rensa-training").toAbsolutePath();
        Map<String, String> environment = Map.of("RENSA_SCRIPT", "rensa", "RENSA_HOME", folder.toString());
        NetworkHome home = NetworkHome.of(terminal(environment));
        List<ProcessName> names = home.settings().names();
        List<String> shell = new ArrayList<>(List.of("sh", "-c", "read -r line", "sh"));
        names.forEach(name -> shell.add("-D" + name.kind().dataSetting() + "=" + home.data(name)));
        Process services = new ProcessBuilder(shell).start();
        try {
            boolean isTrained = run("status", environment) == 1;
            Status.print(List.of(standIn.resolve("/node")), terminal(environment));
            home.remember(home.settings());
            for (ProcessName name : names) {
                DurableFiles.write(home.pidFile(name), Long.toString(services.pid()));
            }
            return isTrained && run("up --check", environment) == 0 && HealthProbe.passes(standIn.resolve("/"));
        } finally {
            services.destroy();
            DurableFiles.deleteTree(folder);
        }
    }

    private static int run(String line, Map<String, String> environment) {
        return new RensaCli(terminal(environment)).run(List.of(line.split(" ")));
    }

    private static Terminal terminal(Map<String, String> environment) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Terminal(InputStream.nullInputStream(), nowhere, nowhere, environment, false);
    }
}
