package dev.rensa.network.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.fixture.Patience;
import dev.rensa.fixture.TestCertificate;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * A validator, a wallet, an explorer, Keycloak and two oauth2-proxies, set up with the files of examples/sign-in and
 * the chart's oauth2-proxy.cfg. Chromium resolves every name below localhost to this machine.
 */
final class Company implements AutoCloseable {

    static final String ADMIN_KEY = "the-key-of-the-administrator-of-a-test";
    static final String PASSWORD = "only-for-tests";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> PROXIES = List.of("wallet", "explorer");

    /** Roles of other applications. They make the spender's ID token 6 KB long, which needs several cookies. */
    private static final int OTHER_ROLES = 110;

    private final List<Integer> ports = LocalPorts.free(4);
    final String walletUrl = "https://wallet.localhost:" + ports.get(0);
    final String explorerUrl = "https://explorer.localhost:" + ports.get(1);
    final String issuer = "https://localhost:" + ports.get(2) + "/realms/rensa";

    private final Path directory;
    private final TestCertificate tls;
    private final HttpClient http;
    private final SignInSample sample;
    private final FundedAccount owner = new FundedAccount(0);
    private final Genesis genesis =
            TestGenesis.ofValidators("company", 1, 100, Block.MAX_TRANSACTION_BYTES / 8, List.of(owner));
    private final LocalNetwork nodes;
    private final List<Process> programs = new ArrayList<>();
    final LocalWallet wallet;
    private final LocalExplorer explorer;

    Company(Path directory) throws IOException, GeneralSecurityException, InterruptedException {
        this.directory = directory;
        tls = TestCertificate.make(Files.createDirectory(directory.resolve("secrets")), "tls");
        http = HttpClient.newBuilder().sslContext(tls.trusted()).build();
        sample = new SignInSample(List.of(
                Map.entry("https://login.example.com/realms/company", issuer),
                Map.entry("login.example.com", "localhost:" + ports.get(2)),
                Map.entry(".example.com", ".localhost"),
                Map.entry("':844", "'127.0.0.1:844"),
                Map.entry(":8443", ":" + ports.get(0)),
                Map.entry(":8444", ":" + ports.get(1)),
                Map.entry("/etc/rensa/sign-in", directory.resolve("secrets").toString())));
        nodes = LocalNetwork.ofValidators(directory, 1, 1, genesis, Map.of());
        explorer = new LocalExplorer(nodes, "explorer", sample.settings("explorer.properties"));

        Map<String, String> ofWallet = sample.settings("wallet.properties");
        ofWallet.put(LocalWallet.ADMIN_KEY_SETTING, ADMIN_KEY);
        ofWallet.putAll(tls.serving(ports.get(3)));
        ofWallet.put("quarkus.oidc.tls.tls-configuration-name", "provider");
        ofWallet.put(
                "quarkus.tls.provider.trust-store.pem.certs", tls.certificate().toString());
        wallet = new LocalWallet(nodes, "wallet", ofWallet);
    }

    void start() throws IOException {
        Process keycloak = startKeycloak();
        nodes.start(1);
        explorer.start();
        await("keycloak", keycloak, issuer);
        wallet.start();
        Files.writeString(directory.resolve("secrets/client-secret"), PASSWORD);
        Files.writeString(
                directory.resolve("secrets/cookie-secret"),
                UUID.randomUUID().toString().replace("-", ""));
        // As in the chart, a proxy reaches a service with or without TLS.
        List<String> upstreams =
                List.of("https://localhost:" + ports.get(3), explorer.url().toString());
        for (int i = 0; i < PROXIES.size(); i++) {
            String name = PROXIES.get(i);
            await(name + "-proxy", startProxy(name, upstreams.get(i)), "https://localhost:" + ports.get(i) + "/ready");
        }
        wallet.awaitReady();
        explorer.awaitReady();
    }

    void fund(RensaWallet recipient) {
        var key = Address.parse(recipient.address(), genesis.addressPrefix()).key();
        nodes.nodes()
                .getFirst()
                .client()
                .submit(List.of(owner.transfer(genesis.networkHash(), key, Amount.ofCoins(100), Amount.ZERO)));
        Patience.until("the coins arrive", () -> recipient.coins().equals(Coins.of(100)));
    }

    /** Calls the wallet's own address with a key, as a program does, and returns the answer's body. */
    String asProgram(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(wallet.url().resolve(path))
                .header("X-Rensa-Api-Key", ADMIN_KEY)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private Process startKeycloak() throws IOException {
        Path home = Path.of(System.getProperty("sign-in.keycloak"));
        Path realm = Files.createDirectories(home.resolve("data/import")).resolve("rensa-realm.json");
        JSON.writeValue(realm.toFile(), realm());
        return run(
                "keycloak",
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_OPTS",
                        "-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"),
                home.resolve("bin/kc.sh").toString(),
                "start",
                "--optimized",
                "--import-realm",
                "--cache=local",
                "--http-host=127.0.0.1",
                "--https-port=" + ports.get(2),
                "--hostname=https://localhost:" + ports.get(2),
                "--https-certificate-file=" + tls.certificate(),
                "--https-certificate-key-file=" + tls.key());
    }

    /** The rehearsal's realm, with the sample's client and four people. Each has another application's role admin. */
    private ObjectNode realm() throws IOException {
        ObjectNode realm;
        try (InputStream file = Objects.requireNonNull(Company.class.getResourceAsStream("/rehearsal/realm.json"))) {
            realm = (ObjectNode) JSON.readTree(file);
        }
        realm.withArray("clients")
                .add(((ObjectNode) JSON.readTree(sample.text("keycloak-client.json"))).put("secret", PASSWORD));
        List<String> ofSpender = new ArrayList<>(List.of("spender"));
        while (ofSpender.size() < OTHER_ROLES) {
            ofSpender.add(UUID.randomUUID().toString());
        }
        Map<String, List<String>> people = Map.of(
                "spender",
                ofSpender,
                "colleague",
                List.of("spender"),
                "承認者",
                List.of("approver"),
                "outsider",
                List.of());
        realm.withArray("/roles/realm").addObject().put("name", "admin");
        people.values().stream()
                .flatMap(List::stream)
                .distinct()
                .forEach(role ->
                        realm.withArray("/roles/client/rensa").addObject().put("name", role));
        people.forEach((name, roles) -> {
            realm.withArray("users")
                    .addPOJO(Map.of(
                            "username",
                            name,
                            "enabled",
                            true,
                            "firstName",
                            "Test",
                            "lastName",
                            "Test",
                            "email",
                            UUID.randomUUID() + "@example.com",
                            "credentials",
                            List.of(Map.of("type", "password", "value", PASSWORD)),
                            "realmRoles",
                            List.of("admin"),
                            "clientRoles",
                            Map.of("rensa", roles)));
        });
        return realm;
    }

    private Process startProxy(String service, String upstream) throws IOException {
        Map<String, String> variables = new HashMap<>(sample.settings(service + ".env"));
        variables.put("OAUTH2_PROXY_UPSTREAMS", upstream);
        variables.put("SSL_CERT_DIR", directory.resolve("secrets").toString());
        // The test would otherwise wait a minute whenever a session ends.
        variables.put("OAUTH2_PROXY_COOKIE_REFRESH", "3s");
        return run(
                service + "-proxy",
                variables,
                System.getProperty("sign-in.proxy"),
                "--config=" + SignInSample.ROOT.resolve("helm/rensa/files/oauth2-proxy.cfg"));
    }

    private Process run(String name, Map<String, String> variables, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(name).toFile());
        builder.environment().putAll(variables);
        Process program = builder.start();
        programs.add(program);
        return program;
    }

    private void await(String name, Process program, String url) {
        Await.until(name + " answers", Patience.BOUND, () -> readLog(name), () -> !program.isAlive() || answers(url));
        if (!program.isAlive()) {
            throw new AssertionError(name + " has ended: " + readLog(name));
        }
    }

    private boolean answers(String url) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .handle((answer, failure) -> failure == null && answer.statusCode() == 200)
                .join();
    }

    private Path log(String name) {
        return directory.resolve(name + ".log");
    }

    private String readLog(String name) {
        try {
            return Files.readString(log(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        for (Process program : programs) {
            program.descendants().forEach(ProcessHandle::destroyForcibly);
            program.destroyForcibly().onExit().join();
        }
        http.shutdownNow();
        explorer.close();
        wallet.close();
        nodes.close();
    }
}
