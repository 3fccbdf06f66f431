package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.maintenance.BackupSource;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options, the exit status and the result of backup and restore. The node "old" has twelve blocks. */
class BackupCommandsTest {
    @TempDir
    private Path directory;

    private final Map<String, String> settings = new HashMap<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void backUp() throws IOException {
        Path genesis = directory.resolve("genesis.json");
        Files.writeString(genesis, GenesisDocument.of(live("old", 12)).toJson());
        settings.put("rensa.genesis-file", genesis.toString());

        assertThat(run("old", "backup")).isZero();
        assertThat(result()).hasToString("{\"code\":\"done\",\"addedBlocks\":12}");
    }

    @ParameterizedTest
    @CsvSource({"'', '', 0", "'', --newest-state, 5", "P30D, '', 5", "P30D, --all, 0"})
    void shouldRestoreAllBlocksUnlessTheNodePrunes(String window, String option, long base) throws IOException {
        settings.put("rensa.history.window", window);

        assertThat(run("new", "restore " + option)).isZero();

        assertThat(result().get("baseHeight").asLong()).isEqualTo(base);
        assertThat(result().get("height").asLong()).isEqualTo(12);
        assertThat(said.toString(StandardCharsets.UTF_8))
                .doesNotContain("Start all nodes")
                .endsWith(
                        "\nrensa.trusted-block=" + result().get("trustedBlock").asText() + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "backup, 1, node-behind",
        "restore, 1, failed",
        "backup --hold, 2, usage",
        "restore --fast, 2, usage",
        "restore --all --newest-state, 2, usage"
    })
    void shouldWriteTheResultOfAFailure(String command, int status, String code) throws IOException {
        live("late", 3);

        assertThat(run("late", command)).isEqualTo(status);
        assertThat(result().get("code").asText()).isEqualTo(code);
    }

    @Test
    void shouldRestoreNothingIfTheResultCannotBeWritten() throws IOException {
        Files.delete(directory.resolve("result"));
        Files.createDirectory(directory.resolve("result"));

        assertThat(run("new", "restore")).isEqualTo(1);
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"right, 0, done", "wrong, 1, not-held"})
    void shouldFailIfANodeRefusesTheHoldButNotIfOneIsDown(String key, int status, String code) throws IOException {
        settings.put("rensa.admin-key", key.repeat(8));
        BackupSource.Position position =
                new FinalChain("old", RulesVersion.REFUNDS).grow(12).source().position();
        byte[] answer = "{\"networkHash\":\"%s\",\"height\":12,\"tip\":\"%s\"}"
                .formatted(position.network().toHex(), position.tip().toHex())
                .getBytes(StandardCharsets.UTF_8);
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        node.createContext("/", call -> {
            boolean isAllowed = call.getRequestMethod().equals("GET")
                    || "right".repeat(8).equals(call.getRequestHeaders().getFirst(NodeApi.ADMIN_KEY_HEADER));
            call.sendResponseHeaders(isAllowed ? 200 : 403, answer.length);
            call.getResponseBody().write(answer);
            call.close();
        });
        List<String> sentToProxy = new CopyOnWriteArrayList<>();
        node.createContext("/down", call -> {
            sentToProxy.add(call.getRequestMethod());
            call.sendResponseHeaders(502, -1);
            call.close();
        });
        node.start();
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort();

            assertThat(run("none", "backup --hold --from " + url + "/down," + url))
                    .isEqualTo(status);
            assertThat(result().get("code").asText()).isEqualTo(code);
            assertThat(said.toString(StandardCharsets.UTF_8)).contains("where the backup ends. " + url + "/down");
            assertThat(sentToProxy).containsOnly("GET");
        } finally {
            node.stop(0);
        }
    }

    private Genesis live(String node, int blocks) {
        try (RocksStorage storage = RocksStorage.open(directory.resolve(node).resolve("chain"))) {
            return new FinalChain("old", RulesVersion.REFUNDS, storage)
                    .grow(blocks)
                    .chain()
                    .genesis();
        }
    }

    /** Appends --result and the backup's folder to the command. */
    private int run(String node, String command) {
        settings.put("rensa.data-dir", directory.resolve(node).toString());
        NodeConfig config = new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class);
        List<String> words = new ArrayList<>(List.of(command.strip().split(" ", -1)));
        words.add("--result=" + directory.resolve("result"));
        words.add(directory.resolve("backup").toString());
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new MaintenanceCommands(() -> config, out, out, false).run(words);
    }

    private JsonNode result() throws IOException {
        return new ObjectMapper().readTree(directory.resolve("result").toFile());
    }
}
