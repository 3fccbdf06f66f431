package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The defaults of ingress controllers, gateways and service meshes do not cut what the services need. */
@Tag("system")
class ProxiesTest {

    private static final String BODY_SIZE = "/metadata/annotations/nginx.ingress.kubernetes.io~1proxy-body-size";

    private static final String EXPOSED =
            "networkPolicy.enabled=false,ingress.enabled=true,ingress.hosts.wallet=w.example,"
                    + "httpRoute.enabled=true,httpRoute.hosts.wallet=w.example,httpRoute.parentRefs[0].name=gateway";

    /** One body with all that the script of {@code helm test} asks for. */
    private static final String ANSWER = """
            {"label":"喫茶店","id":"1","address":"a","height":1,"balance":2,"state":"mined","transactionId":"t","block":"b"}""";

    private static final int CHUNK_BYTES = 11;

    @Test
    void shouldPassLargeBodiesAndLongResponses() {
        List<Manifest> objects = Scenario.DEFAULT.render("--set", EXPOSED);

        assertThat(Scenario.find(objects, "Ingress", "rensa").at(BODY_SIZE).asText())
                .isEqualTo("4g");
        assertThat(Manifest.texts(Scenario.find(objects, "Ingress", "rensa").at("/metadata/annotations")))
                .containsEntry("nginx.ingress.kubernetes.io/proxy-read-timeout", "600");
        assertThat(Scenario.find(objects, "HTTPRoute", "rensa-wallet")
                        .at("/spec/rules/0/timeouts/request")
                        .asText())
                .isEqualTo("0s");
        assertThat(KubeTools.ROOT.resolve("docs/operate/wallet.md")).content().contains("client_max_body_size 4g;");
    }

    @Test
    void shouldTellTheExplorerAllItsHostNames() {
        List<Manifest> objects = Scenario.DEFAULT.render(
                "--set",
                EXPOSED + ",ingress.hosts.explorer=e.example,httpRoute.hosts.explorer=g.example",
                "--set",
                "explorer.config.rensa\\.explorer\\.allowed-hosts=own.example");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-explorer").settings())
                .containsEntry(
                        "rensa.explorer.allowed-hosts",
                        "rensa-explorer,rensa-explorer.chain,rensa-explorer.chain.svc,"
                                + "rensa-explorer.chain.svc.cluster.local,e.example,g.example,own.example");
    }

    @Test
    void shouldLeaveBothLimitsToTheUser() {
        List<Manifest> objects = Scenario.DEFAULT.render(
                "--set",
                EXPOSED
                        + ",httpRoute.requestTimeout=,ingress.annotations.nginx\\.ingress\\.kubernetes\\.io/proxy-body-size=8m");

        assertThat(Scenario.find(objects, "Ingress", "rensa").at(BODY_SIZE).asText())
                .isEqualTo("8m");
        assertThat(Scenario.find(objects, "HTTPRoute", "rensa-wallet")
                        .at("/spec/rules/0")
                        .has("timeouts"))
                .isFalse();
    }

    @Test
    void shouldSpeakTlsOnlyToTheServicesThatHaveIt() {
        String protocol = "/metadata/annotations/nginx.ingress.kubernetes.io~1backend-protocol";
        List<Manifest> objects = Scenario.DEFAULT.render(
                "--set",
                EXPOSED + ",ingress.hosts.node=n.example,node.tls.existingSecret=peers",
                "--set",
                "wallet.tls.existingSecret=certificate,wallet.admin.existingSecret=admin");
        Manifest encrypted = Scenario.find(objects, "Ingress", "rensa-tls");
        Manifest plain = Scenario.find(objects, "Ingress", "rensa");

        assertThat(encrypted.tree().findValuesAsText("host")).containsExactly("w.example");
        assertThat(encrypted.at(protocol).asText()).isEqualTo("HTTPS");
        assertThat(plain.tree().findValuesAsText("host")).containsExactly("n.example");
        assertThat(plain.at(protocol).isMissingNode()).isTrue();
        assertThat(Scenario.find(objects, "Pod", "rensa-test").tree().toString())
                .as("helm test has no TLS")
                .doesNotContain("rensa-wallet:8090");
    }

    @Test
    void shouldRunHelmTestThroughASidecar() throws IOException {
        HttpServer sidecar = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sidecar.createContext("/", ProxiesTest::answerLikeEnvoy);
        sidecar.start();
        try {
            String address = "127.0.0.1:" + sidecar.getAddress().getPort();

            RensaScript.Outcome test = RensaScript.at(KubeTools.CHART.resolve("files/transfer-test.sh"))
                    .with("WALLET", address)
                    .with("NODES", address)
                    .with("LIMIT_SECONDS", "0")
                    .run();

            assertThat(test.output()).contains("Every node agrees that B was paid");
        } finally {
            sidecar.stop(0);
        }
    }

    /** Refuses HTTP/1.0, and sends bodies in chunks. */
    private static void answerLikeEnvoy(HttpExchange call) throws IOException {
        call.getRequestBody().readAllBytes();
        int created = call.getRequestURI().getPath().equals("/wallets") ? 201 : 202;
        int status = call.getRequestMethod().equals("GET") ? 200 : created;
        call.sendResponseHeaders(call.getProtocol().equals("HTTP/1.1") ? status : 426, 0);
        byte[] answer = ANSWER.getBytes(StandardCharsets.UTF_8);
        try (OutputStream body = call.getResponseBody()) {
            for (int at = 0; at < answer.length; at += CHUNK_BYTES) {
                body.write(answer, at, Math.min(CHUNK_BYTES, answer.length - at));
                body.flush();
            }
        }
    }
}
