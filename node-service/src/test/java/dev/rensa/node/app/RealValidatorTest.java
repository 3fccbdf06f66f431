package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.node.api.EventStream;
import dev.rensa.node.app.report.NodeCounters;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The genesis alone makes a validator careful. No test here sets {@code rensa.production}. */
@Tag("slow")
class RealValidatorTest {

    private static final byte[] SECRET = Sha256.hash("a real validator".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void closeVertx() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldAskBeforeItMovesLedgerTimeByAYear() throws IOException {
        found();
        run(Duration.ZERO, node -> node.store.chain.head().height() > 0);

        long blockMillis = run(Duration.ofDays(365), standsStill(StandstillCode.DATE_UNCONFIRMED));

        assertThat(blockMillis).isLessThanOrEqualTo(System.currentTimeMillis());
    }

    @Test
    void shouldNotBeginAnOldGenesisByItself() throws IOException {
        long foundedMillis = found();

        long blockMillis = run(Duration.ofDays(15), standsStill(StandstillCode.LEDGER_EXPECTED));

        assertThat(blockMillis).isEqualTo(foundedMillis);
    }

    private static Predicate<RunningNode> standsStill(StandstillCode code) {
        return node -> node.standstill().filter(found -> found.hasCode(code)).isPresent();
    }

    private long found() throws IOException {
        Validators validators = new Validators(List.of(PrivateKey.of(SECRET).publicKey()));
        Genesis genesis = new Genesis(
                "Town points",
                "rns",
                "RNS",
                System.currentTimeMillis(),
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                100,
                600_000,
                Amount.ZERO,
                1,
                100,
                1_048_576,
                Amount.ZERO,
                List.of(),
                Optional.of(new QuorumRules(validators, 200, RulesVersion.NEWEST)));
        Files.writeString(
                directory.resolve("genesis.json"), GenesisDocument.of(genesis).toJson());
        Files.writeString(directory.resolve("node.key"), HexFormat.of().formatHex(SECRET));
        return genesis.timestampMillis();
    }

    /** Runs the node with a clock that is so far ahead, and returns the time of its newest block. */
    private long run(Duration ahead, Predicate<RunningNode> until) {
        Map<String, String> settings = Map.of(
                "rensa.data-dir", directory.resolve("data").toString(),
                "rensa.genesis-file", directory.resolve("genesis.json").toString(),
                "rensa.key-file", directory.resolve("node.key").toString(),
                "rensa.peer.port", "0");
        NodeConfig config = new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class);
        InstantSource clock = InstantSource.offset(InstantSource.system(), ahead);
        EventStream events = new EventStream(new ObjectMapper(), NodeSettings.events(config), clock);
        RunningNode node =
                new RunningNode(config, "test", vertx, clock, events, new NodeCounters(new SimpleMeterRegistry()));
        try {
            node.start();
            Patience.until("the node has reached its state", () -> until.test(node));
            return node.store.chain.head().header().timestampMillis();
        } finally {
            node.stop();
        }
    }
}
