package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rensa.transport.NoAnswerException;
import dev.rensa.transport.NodeConnection;
import dev.rensa.transport.RouteVariables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line reaches what curl reaches. All names lead to loopback, by the file {@code hosts} of these tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReachingTest {

    private static final CliRun DONE = new CliRun(0, "");
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private HttpServer plain;
    private HttpsServer tls;
    private Path authority;
    private volatile HttpExchange last;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        // Java's own syntax for names has no underscore. This is rensa_wallet_1, wallet.test and *.shop.test in DER.
        String names = "302a820e72656e73615f77616c6c65745f31820b77616c6c65742e74657374820b2a2e73686f702e74657374";
        String options =
                "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -alias a -dname CN=a -storepass secret -ext 2.5.29.17="
                        + names;
        ProcessBuilder keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/keytool").toString(), "-keystore", file.toString());
        keytool.command().addAll(List.of(options.split(" ")));
        assertThat(keytool.start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        authority = Files.writeString(
                folder.resolve("0123abcd.0"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("a").getEncoded())));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, "secret".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        tls = HttpsServer.create(ANY_PORT, 0, "/", this::serve);
        tls.setHttpsConfigurator(new HttpsConfigurator(context));
        tls.start();
        plain = HttpServer.create(ANY_PORT, 0, "/", this::serve);
        plain.start();
    }

    @AfterAll
    void stop() {
        plain.stop(0);
        tls.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "rensa_wallet_1, rensa_wallet_1",
        "shop.localhost, shop.localhost",
        "two.test, two.test",
        "例え.test, xn--r8jz45g.test",
        "[::ffff:127.0.0.1], [::ffff:127.0.0.1]"
    })
    void shouldReachAHostUnderItsOwnName(String typed, String sent) {
        int port = plain.getAddress().getPort();

        assertThat(list("HTTP://" + typed + ":" + port + "/", Map.of())).isEqualTo(DONE);

        assertThat(last.getRequestHeaders().get("Host")).containsExactly(sent + ":" + port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wallet.test", "wallet.test.", "rensa_wallet_1", "a_b.shop.test"})
    void shouldTrustAPrivateAuthorityOnlyWhenItIsNamed(String host) {
        assertThat(list(secure(host), Map.of("SSL_CERT_FILE", authority.toString())))
                .isEqualTo(DONE);
        assertThat(list(secure(host), Map.of()).err()).contains("unknown authority", "SSL_CERT_FILE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "other_wallet", "two.test"})
    void shouldRefuseACertificateForAnotherName(String host) {
        CliRun run = list(secure(host), Map.of("CURL_CA_BUNDLE", authority.toString()));

        assertThat(run.err()).contains("The certificate of " + host + " is refused");
        assertThat(run.status()).isEqualTo(3);
    }

    @Test
    void shouldReadAFolderOfAuthoritiesAndNameAFileThatIsNone() {
        assertThat(list(
                        secure("wallet.test"),
                        Map.of("SSL_CERT_DIR", authority.getParent().toString())))
                .isEqualTo(DONE);
        assertThat(list(secure("wallet.test"), Map.of("SSL_CERT_FILE", "pom.xml"))
                        .err())
                .contains("SSL_CERT_FILE names pom.xml");
    }

    @Test
    void shouldUseATunnelAndKeepItsPasswordFromTheWallet() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(tls.getAddress().getPort())) {
            Map<String, String> environment =
                    Map.of("https_proxy", proxy.url("user:secret@"), "SSL_CERT_FILE", authority.toString());

            assertThat(list("https://far.shop.test", environment)).isEqualTo(DONE);

            assertThat(proxy.requests).containsOnly("CONNECT far.shop.test:443 HTTP/1.1");
            assertThat(last.getRequestHeaders().containsKey("Proxy-Authorization"))
                    .isFalse();
            assertThat(list("https://far.shop.test", Map.of("https_proxy", proxy.url("")))
                            .err())
                    .contains("user and password");
            assertThat(CliRun.of("validators --node-url https://far.shop.test", Map.of("https_proxy", proxy.url("")))
                            .err())
                    .contains("user and password");
        }
    }

    @Test
    void shouldKnowThatARefusedTunnelChangedNothing() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(0)) {
            CliRun run = CliRun.of(
                    "key create till --wallet-url https://forbidden.test",
                    Map.of("https_proxy", proxy.url("user:secret@")));

            assertThat(run.err()).contains("through the proxy of https_proxy");
            assertThat(run.status()).isEqualTo(3);
        }
    }

    @Test
    void shouldSendPlainHttpToItsProxy() {
        String proxy = "user:secret@127.0.0.1:" + plain.getAddress().getPort();

        assertThat(list("http://far.test", Map.of("http_proxy", proxy))).isEqualTo(DONE);

        assertThat(last.getRequestURI()).hasHost("far.test");
        assertThat(last.getRequestHeaders().getFirst("Proxy-Authorization")).isEqualTo("Basic dXNlcjpzZWNyZXQ=");
    }

    @Test
    void shouldReachANodeInThePrivateNetworkDespiteInheritedVariables() throws IOException {
        Map<String, String> inherited = Map.of(
                "all_proxy", "socks5://127.0.0.1", "CURL_CA_BUNDLE", "pom.xml", "SSL_CERT_FILE", authority.toString());

        assertThat(askNode(secure("wallet.test"), inherited)).isEqualTo(200);
    }

    @Test
    void shouldUseTheProxyForANodeOfAClusterOnlyFromOutside() throws IOException {
        String proxy = "127.0.0.1:" + plain.getAddress().getPort();
        String pod = "http://rensa-node-0.rensa-peers.shop.svc:8080";

        assertThat(askNode(pod, Map.of("http_proxy", proxy))).isEqualTo(200);
        assertThatThrownBy(() -> askNode(pod, Map.of("http_proxy", proxy, "KUBERNETES_SERVICE_HOST", "set")))
                .isInstanceOf(NoAnswerException.class);
    }

    private static int askNode(String url, Map<String, String> environment) throws IOException {
        return new NodeConnection(url, RouteVariables.of(environment), Duration.ofMinutes(1), Map.of())
                .get("/status")
                .status();
    }

    private String secure(String host) {
        return "https://" + host + ":" + tls.getAddress().getPort();
    }

    private static CliRun list(String url, Map<String, String> environment) {
        return CliRun.of("contact list --json --wallet-url " + url, environment);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            last = exchange;
            byte[] body = "{\"contacts\":[]}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
