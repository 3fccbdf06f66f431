package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release on PostgreSQL has all that Helm needs to roll it back to SQLite. */
@Tag("system")
class BackToSqliteTest {

    private static final String RESOURCES = """
            {"kind": "APIResourceList", "groupVersion": "v1",
             "resources": [{"name": "persistentvolumeclaims", "kind": "PersistentVolumeClaim", "namespaced": true}]}""";

    private static final String CLAIM = """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "%s"},
             "metadata": {"name": "rensa-wallet", "annotations": {"meta.helm.sh/release-name": "%s"},
                          "managedFields": [{"manager": "helm", "fieldsV1": {"f:spec": {"f:%s": {}}}}]},
             "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "7Gi"}}}}""";

    @TempDir
    Path directory;

    /** The API server would fill them in, Helm would leave them, and Recreate forbids them. */
    @ParameterizedTest
    @ValueSource(strings = {"rensa-wallet", "rensa-explorer"})
    void shouldOwnTheFieldsOfARollingUpdate(String name) {
        assertThat(Manifest.texts(Scenario.PRODUCTION.object("Deployment", name).at("/spec/strategy/rollingUpdate")))
                .containsOnlyKeys("maxSurge", "maxUnavailable");
    }

    /** A rollback would try to remove a class that the cluster has chosen, if the manifest named it. */
    @ParameterizedTest
    @CsvSource({"storageClassName, fast", "resources, ''"})
    void shouldKeepTheWalletsFormerClaimInTheReleaseAsItIs(String setByHelm, String storageClass) throws IOException {
        Manifest claim = Scenario.find(
                renderBeside(CLAIM.formatted("Bound", "rensa", setByHelm)), "PersistentVolumeClaim", "rensa-wallet");

        assertThat(claim.at("/spec/resources/requests/storage").asText()).isEqualTo("7Gi");
        assertThat(claim.at("/spec/storageClassName").asText()).isEqualTo(storageClass);
    }

    @ParameterizedTest
    @CsvSource({"Bound, another-release", "Pending, rensa"})
    void shouldLeaveOutAClaimThatHoldsNoDataOfTheRelease(String phase, String release) throws IOException {
        assertThat(renderBeside(CLAIM.formatted(phase, release, "resources")))
                .map(Manifest::kind)
                .doesNotContain("PersistentVolumeClaim");
    }

    /** Renders the chart against a stand-in for an API server that has this claim. */
    private List<Manifest> renderBeside(String claim) throws IOException {
        Map<String, String> answers = Map.of(
                "/version",
                "{\"major\": \"1\", \"minor\": \"35\", \"gitVersion\": \"v1.35.0\"}",
                "/api",
                "{\"versions\": [\"v1\"]}",
                "/api/v1",
                RESOURCES,
                "/api/v1/namespaces/chain/persistentvolumeclaims/rensa-wallet",
                claim);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            try (call) {
                call.getResponseHeaders().set("Content-Type", "application/json");
                call.sendResponseHeaders(200, 0);
                call.getResponseBody()
                        .write(answers.getOrDefault(call.getRequestURI().getPath(), "{}")
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            Path config = Files.writeString(directory.resolve("config"), """
            current-context: test
            contexts: [{name: test, context: {cluster: test}}]
            clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
            """.formatted(
                            server.getAddress().getPort()));
            return Scenario.PRODUCTION.renderFrom(
                    chartOfTheClaim(),
                    "--is-upgrade",
                    "--dry-run=server",
                    "--disable-openapi-validation",
                    "--kubeconfig",
                    config.toString());
        } finally {
            server.stop(0);
        }
    }

    /** The stand-in knows no other kinds of objects. */
    private Path chartOfTheClaim() throws IOException {
        Path chart = directory.resolve("chart");
        Files.createDirectories(chart.resolve("templates/wallet"));
        for (String file : List.of(
                "Chart.yaml",
                "values.yaml",
                "templates/_helpers.tpl",
                "templates/_claims.tpl",
                "templates/wallet/claim.yaml")) {
            Files.copy(KubeTools.CHART.resolve(file), chart.resolve(file));
        }
        return chart;
    }
}
