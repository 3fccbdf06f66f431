package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.contract.DescribedService.Operation;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The OpenAPI documents of the three services. A validator reads them, generated clients make payments by them, and a contract
 * test compares them with what the services answer; {@code -Dseed=N} repeats one of its runs, {@code
 * -Dcontract.examples=N} sends more random requests to each operation.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class OpenApiIT {

    private static final long EXPECTED_HASHES = 2;
    private static final long PAID = 150_000_000;
    private static final long SEED = Long.getLong("seed", new Random().nextInt(Integer.MAX_VALUE));
    private static final int EXAMPLES = Integer.getInteger("contract.examples", 5);
    private static final long BLOCK_MILLIS = 250;

    private static final Map<String, String> NODE =
            Map.of("rensa.mining.mode", "manual", "rensa.discovery.interval", "1s", "rensa.lab.enabled", "true");

    private static final String KEY = "the-administrators-key-of-the-contract-test";
    private static final String PASSPHRASE = "contract-test";
    private static final Map<String, String> WALLET =
            Map.of(LocalWallet.ADMIN_KEY_SETTING, KEY, "rensa.wallet.passphrase", PASSPHRASE);

    private static final ObjectMapper JSON = new ObjectMapper();

    private ClientTools tools;
    private LocalNetwork network;
    private LocalWallet wallet;
    private LocalExplorer explorer;
    private RensaWallet payer;
    private List<DescribedService> services;

    @BeforeAll
    void startServices(@TempDir Path work, @TempDir Path data) throws IOException {
        tools = ClientTools.in(work, Map.of("WALLET_KEY", KEY, "RENSA_ADMIN_KEY", LocalService.ADMIN_KEY));
        Genesis genesis = TestGenesis.of("contract", EXPECTED_HASHES, Block.MAX_TRANSACTION_BYTES / 8, List.of());
        network = new LocalNetwork(data, 2, genesis, NODE);
        wallet = new LocalWallet(network, "wallet", WALLET);
        explorer = new LocalExplorer(network, "explorer", Map.of());
        wallet.start();
        explorer.start();
        network.start(2);
        wallet.awaitReady();
        explorer.awaitReady();
        services = List.of(
                DescribedService.read("node", network.nodes().getFirst().url(), work),
                DescribedService.read("wallet", wallet.url(), work),
                DescribedService.read("explorer", explorer.url(), work));
        payer = wallet.client().wallets().create(NewWallet.labelled("Payer"));
        JSON.writeValue(
                work.resolve("known.json").toFile(), KnownThings.make(network, wallet.client(), payer, PASSPHRASE));
    }

    @AfterAll
    void stopServices() {
        Stream.of(explorer, wallet, network).filter(Objects::nonNull).forEach(OpenApiIT::close);
    }

    List<DescribedService> services() {
        return services;
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldPublishAValidDocument(DescribedService service) {
        tools.python("openapi-spec-validator", service.document().toString()).orFail();
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldNameEachOperationOnce(DescribedService service) {
        List<String> names = service.operations().stream()
                .map(operation -> operation.description().path("operationId").asText())
                .toList();

        assertThat(names).isNotEmpty().doesNotHaveDuplicates().allMatch(name -> name.matches("[a-z][A-Za-z0-9]+"));
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldDescribeErrorsAsProblemDocuments(DescribedService service) {
        assertThat(service.operations()).allSatisfy(OpenApiIT::assertProblems);
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldDescribeNoTypeOfALibrary(DescribedService service) {
        Set<String> names = new TreeSet<>();
        service.schemas().fieldNames().forEachRemaining(names::add);

        assertThat(names).isNotEmpty().doesNotContain("JsonNode", "JsonNodeType", "MediaType", "OutboundSseEvent");
    }

    @Test
    void shouldPayByAGeneratedTypeScriptClient() throws IOException {
        for (DescribedService service : services) {
            tools.npm("openapi-typescript", service.name() + ".json", "--output", service.name() + ".d.ts")
                    .orFail();
        }
        tools.npm("tsc", "--project", "tsconfig.json").orFail();

        assertPaid(tools.nodeProgram("pay.ts", arguments()).orFail());
    }

    @Test
    void shouldPayByAGeneratedPythonClient() throws IOException {
        for (DescribedService service : services) {
            tools.python(
                            "openapi-python-client",
                            "generate",
                            "--path=" + service.name() + ".json",
                            "--output-path=" + service.name() + "_client",
                            "--meta=none",
                            "--config=python-client.yaml")
                    .orFail();
        }

        assertPaid(tools.pythonProgram("pay.py", arguments()).orFail());
    }

    /** Last, because it leaves faults on the links between the nodes, and wallets without coins. */
    @ParameterizedTest
    @MethodSource("services")
    @Order(Integer.MAX_VALUE)
    void shouldAnswerAsDescribed(DescribedService service) {
        System.out.println("requests to the " + service + " are made with -Dseed=" + SEED);
        NodeClient node = network.nodes().getFirst().client();
        try (ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor()) {
            // Streams of events tell something, and the services have something to follow.
            Future<?> mining = miner.scheduleWithFixedDelay(
                    () -> node.mine(1, payer.address()), 0, BLOCK_MILLIS, TimeUnit.MILLISECONDS);
            tools.python(
                            "schemathesis",
                            "run",
                            service.name() + ".json",
                            "--url=" + service.url(),
                            "--seed=" + SEED,
                            "--max-examples=" + EXAMPLES,
                            "--suppress-health-check=too_slow",
                            "--no-color")
                    .orFail();
            mining.cancel(false);
        }
    }

    private static void assertProblems(Operation operation) {
        JsonNode responses = operation.description().path("responses");
        assertThat(responses.has("default")).isTrue();
        assertThat(responses.properties())
                .filteredOn(response -> !response.getKey().matches("[123].."))
                .allSatisfy(response -> assertThat(response.getValue()
                                .at("/content/application~1problem+json/schema/$ref")
                                .asText())
                        .isEqualTo("#/components/schemas/Problem"));
    }

    private String[] arguments() {
        return new String[] {
            wallet.url().toString(), network.nodes().getFirst().url().toString(), KEY
        };
    }

    /** What a program reports of its payment, and what the node says of the recipient. */
    private void assertPaid(String output) throws IOException {
        JsonNode report = JSON.readTree(output);
        NodeClient node = network.nodes().getFirst().client();

        assertThat(report.path("state").asText()).isIn("mined", "final");
        assertThat(node.account(report.path("recipient").asText()).balance()).isEqualTo(PAID);
        assertThat(report.at("/refusal/status").asInt()).isEqualTo(422);
        assertThat(report.at("/refusal/code").asText()).isEqualTo("insufficient-funds");
    }

    private static void close(AutoCloseable started) {
        try {
            started.close();
        } catch (Exception e) {
            throw new IllegalStateException(started + " could not be stopped", e);
        }
    }
}
