package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.node.api.EventStream;
import dev.rensa.node.api.TestNetwork;
import dev.rensa.node.api.ValidatorControl;
import dev.rensa.node.app.report.NodeCounters;
import dev.rensa.node.app.report.ValidatorGauges;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes on loopback, each with its own list of members. */
@Tag("slow")
class MemberNetworkTest {

    private static final List<String> FOUNDERS = List.of("bank", "cafe", "shop");

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final Map<String, RunningNode> nodes = new HashMap<>();

    @AfterEach
    void stop() throws Exception {
        nodes.values().forEach(RunningNode::stop);
        vertx.close().toCompletionStage().toCompletableFuture().get(Patience.BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void shouldAdmitExpelAndElectWithoutARestart() throws IOException {
        writeGenesis();
        RunningNode bank = start("bank");
        RunningNode cafe = start("cafe");
        RunningNode shop = start("shop");
        RunningNode auditor = start("auditor");
        await("the newcomer is refused", () -> auditor.exclusion().isPresent());
        assertThat(auditor.progress().ready()).isFalse();
        assertThat(height(auditor)).isZero();

        String newcomer = auditor.membership().orElseThrow().line();
        Files.writeString(list("bank"), founders() + newcomer);
        await(
                "it sees all validators through one",
                () -> presences(auditor).equals(Map.of("bank", "connected", "cafe", "active", "shop", "active")));
        await("it is ready", () -> auditor.progress().ready());

        vote(shop, false, bank, cafe);
        await(
                "the shop learns why",
                () -> shop.membership().orElseThrow().state().equals(MembershipView.VOTED_OUT));
        long last = height(shop);
        await("blocks go on", () -> height(bank) > last + 8);
        assertThat(height(shop)).isLessThan(last + 3);

        long removal =
                bank.store.consensus.orElseThrow().epochs().ends().getFirst().height();
        Files.writeString(list("cafe"), founders().strip() + " reader-after=" + removal);
        await("the shop reads again", () -> height(shop) > last + 8);

        vote(auditor, true, bank, cafe);
        await(
                "a member that never listed it has a link",
                () -> control(cafe).view().validators().stream()
                        .anyMatch(it -> it.connected() && "auditor".equals(it.claimedName())));

        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        ValidatorGauges gauges = new ValidatorGauges(registry);
        gauges.update(control(bank).view());
        nodes.remove("cafe");
        cafe.stop();
        await("the meter names the absent member", () -> {
            gauges.update(control(bank).view());
            return registry.get("rensa.validator.absent")
                            .tag("member", "cafe")
                            .gauge()
                            .value()
                    == 1;
        });
    }

    private void writeGenesis() throws IOException {
        List<PublicKey> keys = new ArrayList<>();
        for (String name : FOUNDERS) {
            keys.add(key(name));
        }
        Genesis genesis = new Genesis(
                "Members",
                "rns",
                "RNS",
                System.currentTimeMillis(),
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                100,
                600_000,
                Amount.ofCoins(1),
                1_000_000,
                100,
                1_048_576,
                Amount.ofMon(1),
                TestNetwork.GENESIS.allocations(),
                Optional.of(new QuorumRules(new Validators(keys), 200)),
                List.of());
        Files.writeString(
                folder.resolve("genesis.json"), GenesisDocument.of(genesis).toJson());
    }

    private PublicKey key(String name) throws IOException {
        return NodeIdentity.loadOrCreate(Files.createDirectories(folder.resolve(name)))
                .nodeKey()
                .key();
    }

    /** With the addresses of those that run. */
    private String founders() throws IOException {
        List<MemberLine> lines = new ArrayList<>();
        for (String name : FOUNDERS) {
            lines.add(new MemberLine(
                    name,
                    key(name),
                    Optional.ofNullable(nodes.get(name))
                            .map(node -> new Endpoint("127.0.0.1", node.peers.transport.listenPort()))));
        }
        return new MemberList(lines).toText();
    }

    private Path list(String name) {
        return folder.resolve(name + ".txt");
    }

    private RunningNode start(String name) throws IOException {
        Map<String, String> settings = Map.of(
                "rensa.name",
                name,
                "rensa.data-dir",
                folder.resolve(name).toString(),
                "rensa.genesis-file",
                folder.resolve("genesis.json").toString(),
                "rensa.members-file",
                Files.writeString(list(name), founders()).toString(),
                "rensa.peer.port",
                "0");
        NodeConfig config = new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class);
        InstantSource clock = InstantSource.system();
        EventStream events = new EventStream(new ObjectMapper(), NodeSettings.events(config), clock);
        RunningNode node =
                new RunningNode(config, "test", vertx, clock, events, new NodeCounters(new SimpleMeterRegistry()));
        nodes.put(name, node);
        node.start();
        return node;
    }

    private static void vote(RunningNode subject, boolean add, RunningNode... voters) {
        for (RunningNode voter : voters) {
            control(voter)
                    .vote(subject.facts.nodeKey(), add, true)
                    .toCompletableFuture()
                    .join();
        }
    }

    private static Map<String, String> presences(RunningNode node) {
        return control(node).view().validators().stream()
                .collect(Collectors.toMap(it -> String.valueOf(it.name()), it -> String.valueOf(it.presence())));
    }

    private static ValidatorControl control(RunningNode node) {
        return new RunningValidatorControl(
                node.facts.nodeKey(),
                node.logic.quorum.orElseThrow(),
                node.store.consensus.orElseThrow(),
                node.store.chain,
                node.peers.transport,
                node.writer,
                node.names,
                node::standstill);
    }

    private static long height(RunningNode node) {
        return node.store.chain.head().height();
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Patience.BOUND.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline).as(what).isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
