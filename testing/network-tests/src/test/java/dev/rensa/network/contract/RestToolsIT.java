package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.network.contract.DescribedService.Operation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The three APIs as browsers, generated clients and other stock tools use them. The tests share one validator. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class RestToolsIT {
    private static final int OFFSET = LocalPorts.freeOffset();
    private static final DescribedService NODE = DescribedService.published("node", url(8081));
    private static final DescribedService WALLET = DescribedService.published("wallet", url(8090));
    private static final DescribedService EXPLORER = DescribedService.published("explorer", url(8070));
    private static final List<DescribedService> SERVICES = List.of(NODE, WALLET, EXPLORER);
    private static final String NAMED_PAGE = "http://localhost:5173";
    private static final String MATCHED_PAGE = "https://any.example";
    private static final String SHOP_OUTPUT = """
            transfer final
            payout 7 POINT
            sale final
            listed 2
            refused insufficient-funds
            block 1
            """;

    private RensaScript rensa;
    private List<Integer> statusesWithoutKeys;
    private String key;
    private String shop;
    private String customer;
    private String card;

    @BeforeAll
    void openAShop(@TempDir Path home) {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
        var up = rensa.with("QUARKUS_HTTP_CORS_ENABLED", true)
                .with("QUARKUS_HTTP_CORS_ORIGINS", NAMED_PAGE + ",/https://.*/")
                .with("RENSA_WALLET_ACCESS_REQUESTS_PER_SECOND", 100_000)
                .run("up", "--quorum", "1", "--nodes", "1", "--no-build", "--port-offset", "" + OFFSET);
        assertThat(up.succeeded()).as(up.output()).isTrue();
        PlainHttp open = new PlainHttp(WALLET.url());
        statusesWithoutKeys = Stream.of(NAMED_PAGE, MATCHED_PAGE)
                .map(page -> open.with("Origin", page))
                .flatMap(page -> Stream.of(page.get("/wallets"), page.post("/wallets", "{'label':'page'}")))
                .map(PlainHttp.Answer::status)
                .toList();
        key = open.post("/keys", "{'name':'owner','role':'admin'}")
                .success()
                .path("secret")
                .asText();

        JsonNode hanako = http(WALLET).post("/wallets", "{'label':'hanako'}").success();
        customer = hanako.path("address").asText();
        card = http(WALLET)
                .post("/wallets/" + hanako.path("id").asText() + "/cards", "")
                .success()
                .path("code")
                .asText();
        JsonNode created = playExample("createWallet", customer);
        shop = created.path("id").asText();
        playExample("requestCoins", created.path("address").asText());
        playExample("createOperations", customer);
        Await.until(
                "the explorer has a block",
                Patience.BOUND,
                () -> http(EXPLORER).get("/api/status").text(),
                () -> http(EXPLORER).get("/api/block-height/1").status() == 200);
    }

    @AfterAll
    void stop() {
        rensa.run("reset", "--yes");
    }

    static List<DescribedService> services() {
        return SERVICES;
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldReadOrRefuseEachParameter(DescribedService service) {
        assertThat(service.operations())
                .flatMap(operation -> StrayParameters.passedOver(operation, http(service)))
                .isEmpty();
    }

    @Test
    void shouldRefuseAnIdempotencyKeyUnderAnotherName() {
        assertThat(http(WALLET)
                        .with("X-Idempotency-Key", "1")
                        .send("POST", "/faucet", "{}")
                        .text())
                .contains("write `Idempotency-Key`");
    }

    @ParameterizedTest
    @CsvSource({
        "account=1, unknown-account",
        "asset=OTHER, differ in `asset`",
        "kind=issue&lastDay=2020-01-01, 2020-01-01"
    })
    void shouldApplyTheQueryToAPayoutInJson(String query, String refusal) {
        String body = "{'asset':'POINT','lines':[{'recipient':'" + customer + "','amount':1}]}";

        assertThat(http(WALLET)
                        .post("/wallets/" + shop + "/payouts?" + query, body)
                        .text())
                .contains("problem", refusal);
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldRefuseACursorThatNoPageHasGiven(DescribedService service) {
        for (Operation list : service.operations()) {
            for (String cursor : list.parameters("query")) {
                if (cursor.matches("after|before") && !list.path().endsWith("/events")) {
                    String path = pathOf(list) + "?" + cursor + "=undefined";
                    assertThat(http(service).get(path).status()).as(path).isIn(400, 404);
                }
            }
        }
    }

    @Test
    void shouldRefuseAStreamThatNoEventCanMatch() {
        String transfer = "transfer=" + pay(customer, 1).path("id").asText();
        Stream<String> queries = Stream.of(
                "wallet=shop", "transfer=1", transfer + "&wallet=faucet", transfer + "&types=received", transfer);

        assertThat(queries.map(query -> http(WALLET).get("/events?" + query).status()))
                .containsExactly(404, 404, 404, 400, 200);
        assertThat(http(WALLET).get("/transfers?memo=none").success().path("transfers"))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldOpenAStreamWithItsPosition(DescribedService service) {
        PlainHttp generated = http(service).with("Accept", "application/problem+json");

        assertThat(generated.get(prefix(service) + "/events").text()).contains("id:", "event:position", "data:{}");
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldServeOnlyPermittedOrigins(DescribedService service) {
        String path = prefix(service) + "/status";
        PlainHttp page = http(service).with("Origin", MATCHED_PAGE);
        PlainHttp asking = new PlainHttp(service.url()).with("Access-Control-Request-Method", "POST");
        var preflight = asking.with("Origin", MATCHED_PAGE).send("OPTIONS", path, "");

        assertThat(preflight.headers().allValues("Access-Control-Allow-Methods"))
                .containsExactly("POST");
        assertThat(List.of(preflight, page.get(path), page.post(path, "")))
                .allSatisfy(answer -> assertThat(answer.headers().allValues("Access-Control-Allow-Origin"))
                        .containsExactly(MATCHED_PAGE))
                .extracting(PlainHttp.Answer::status)
                .containsExactly(200, 200, 405);
        assertThat(asking.with("Origin", "http://localhost:5174")
                        .send("OPTIONS", path, "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void shouldOpenNothingWithoutAKeyToAWildcard() {
        assertThat(statusesWithoutKeys).containsExactly(200, 201, 403, 403);
        assertThat(http(NODE)
                        .with("Origin", MATCHED_PAGE)
                        .post("/mining/stop", "")
                        .status())
                .isEqualTo(403);
        assertThat(http(EXPLORER)
                        .with("Origin", MATCHED_PAGE)
                        .post("/api/lab/heal", "")
                        .status())
                .isEqualTo(403);
        assertThat(http(WALLET)
                        .with("Origin", MATCHED_PAGE)
                        .post("/wallets", "{'label':'page'}")
                        .status())
                .isEqualTo(201);
    }

    @ParameterizedTest
    @CsvSource({"8081, 9001, /blocks/{block}", "8090, 9010, /wallets/{id}", "8070, 9011, /api/block/{hash}"})
    void shouldLabelMetricsWithRoutes(int port, int managementPort, String route) {
        PlainHttp http = new PlainHttp(url(port)).with("Accept", "text/csv");
        for (String method : List.of("GET", "PUT", "OPTIONS")) {
            http.send(method, route.replaceAll("[{].*", "stray"), "");
            http.send(method, "/stray/path", "");
        }

        assertThat(new PlainHttp(url(managementPort))
                        .get("/q/metrics")
                        .text()
                        .lines()
                        .filter(line -> line.contains("uri=")))
                .anyMatch(line -> line.contains("PUT") && line.contains(route))
                .noneMatch(line -> line.contains("stray") || line.contains("rns1"));
    }

    @Test
    void shouldCarryOutTheExamples() {
        assertThat(playExample("createTransfer", customer).path("state").asText())
                .isEqualTo("final");
        assertThat(playExample("createPayout", customer).at("/states/final").asInt())
                .isOne();
        assertThat(playExample("createSale", customer).path("state").asText()).isEqualTo("final");
        assertThat(playExample("refundSale", customer).at("/refund/state").asText())
                .isEqualTo("final");
        assertThat(playExample("createKey", customer).has("secret")).isTrue();
    }

    @Test
    void shouldServeTheJavaClientsOfOpenApiGenerator(@TempDir Path work) throws IOException {
        OpenApiGenerator generator = new OpenApiGenerator(work);
        for (DescribedService service : SERVICES) {
            String packages = "invokerPackage=%1$s,apiPackage=%1$s.api,modelPackage=%1$s.model".formatted(service);
            generator.generate("java", service, service.name(), "library=native,useJakartaEe=true," + packages);
        }

        assertThat(generator.runJava(environment())).endsWith(SHOP_OUTPUT);
    }

    @Test
    void shouldServeBothKindsOfPythonClients(@TempDir Path work) throws IOException {
        ClientTools tools = ClientTools.in(work, environment());
        OpenApiGenerator generator = new OpenApiGenerator(work);
        for (DescribedService service : SERVICES) {
            generator.generate("python", service, ".", "packageName=" + service);
            tools.python(
                            "openapi-python-client",
                            "generate",
                            "--path=" + service.document(),
                            "--output-path=" + service + "_client",
                            "--meta=none",
                            "--config=python-client.yaml")
                    .orFail();
        }

        assertThat(tools.pythonProgram("shop_generator.py").orFail()).endsWith(SHOP_OUTPUT);
        assertThat(tools.pythonProgram("shop_client.py").orFail()).endsWith(SHOP_OUTPUT);
    }

    @Test
    void shouldServeBothKindsOfTypeScriptClients(@TempDir Path work) throws IOException {
        ClientTools tools = ClientTools.in(work, environment());
        OpenApiGenerator generator = new OpenApiGenerator(work);
        for (DescribedService service : SERVICES) {
            generator.generate("typescript-fetch", service, "typescript-fetch/" + service, "importFileExtension=.js");
            tools.npm("openapi-typescript", service.document().toString(), "--output", service + ".d.ts")
                    .orFail();
        }
        tools.npm("tsc", "--strict", "--module", "nodenext", "--outDir", "out", "shop-generator.ts", "shop-fetch.ts")
                .orFail();

        assertThat(tools.nodeProgram("out/shop-generator.js").orFail()).endsWith(SHOP_OUTPUT);
        assertThat(tools.nodeProgram("out/shop-fetch.js").orFail()).endsWith(SHOP_OUTPUT);
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldSatisfyRedocly(DescribedService service, @TempDir Path work) {
        ClientTools.in(work, Map.of())
                .nodeProgram(
                        "npm/node_modules/.bin/redocly",
                        "lint",
                        service.document().toString())
                .orFail();
    }

    @ParameterizedTest
    @ValueSource(strings = {"eventsource3", "eventsource4", "eventsource5", "httpx-sse"})
    void shouldTellEachPaymentOnceOverALinkThatBreaks(String client, @TempDir Path work) throws IOException {
        ClientTools tools = ClientTools.in(work, environment());
        JsonNode payee = http(WALLET).post("/wallets", "{'label':'payee'}").success();
        try (var relay = new BreakingRelay(
                WALLET.url(), amount -> pay(payee.path("address").asText(), amount))) {
            String url = relay.url() + "/events?types=received.final&wallet="
                    + payee.path("id").asText();

            var heard = client.equals("httpx-sse")
                    ? tools.pythonProgram("listen.py", url)
                    : tools.nodeProgram("listen.js", client, url);

            assertThat(heard.orFail().lines()).containsExactly("1", "2", "3");
        }
    }

    /** Sends the example of an operation, with an address and a card that exist. */
    private JsonNode playExample(String id, String address) {
        Operation operation = WALLET.operations().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
        String body = operation
                .description()
                .at("/requestBody/content/application~1json/example")
                .toString()
                .replaceAll("rns1\\w+", address)
                .replace("CODE-OF-THE-CARD", card);
        String query = operation.parameters("query").contains("shop") ? "?shop=" + shop : "";
        return http(WALLET).post(pathOf(operation) + query, body).success();
    }

    private String pathOf(Operation operation) {
        return operation
                .path()
                .replace("{id}", String.valueOf(shop))
                .replace("{address}", customer)
                .replace("{asset}", "POINT")
                .replace("{order}", "20270331-till1-4712")
                .replaceAll("[{]\\w+}", "1");
    }

    private JsonNode pay(String recipient, int amount) {
        return http(WALLET)
                .post("/wallets/" + shop + "/transfers", "{'recipient':'" + recipient + "','amount':" + amount + "}")
                .success();
    }

    private Map<String, String> environment() {
        Map<String, String> variables =
                new HashMap<>(Map.of("KEY", key, "SHOP", shop, "CUSTOMER", customer, "CARD", card));
        SERVICES.forEach(service -> variables.put(
                service.name().toUpperCase(Locale.ROOT), service.url().toString()));
        return variables;
    }

    private PlainHttp http(DescribedService service) {
        return new PlainHttp(service.url()).with("X-Rensa-Api-Key", key);
    }

    private static String prefix(DescribedService service) {
        return service.equals(EXPLORER) ? "/api" : "";
    }

    private static URI url(int port) {
        return URI.create("http://127.0.0.1:" + (port + OFFSET));
    }
}
