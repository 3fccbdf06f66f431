package dev.rensa.network.deploy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A claim, a Secret or a ConfigMap that the chart finds in a stand-in for an API server.
 *
 * @param name such as {@code secrets/keys}
 */
record ExistingObject(String name, String json) {

    private static final String RESOURCES = """
            {"kind": "APIResourceList", "groupVersion": "v1",
             "resources": [{"name": "persistentvolumeclaims", "kind": "PersistentVolumeClaim", "namespaced": true},
                           {"name": "configmaps", "kind": "ConfigMap", "namespaced": true},
                           {"name": "secrets", "kind": "Secret", "namespaced": true}]}""";

    private static final String APPS = """
            {"kind": "APIResourceList", "groupVersion": "apps/v1",
             "resources": [{"name": "statefulsets", "kind": "StatefulSet", "namespaced": true}]}""";

    /** Every cluster has this list. The chart only asks whether it gets one. */
    static final ExistingObject CLAIM_LIST = new ExistingObject("persistentvolumeclaims", """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaimList", "items": []}""");

    /** Renders an upgrade of only one template, because the stand-in knows no other kinds of objects. */
    List<Manifest> render(Path directory, Scenario scenario, String template, String values, ExistingObject... others)
            throws IOException {
        return render(true, directory, scenario, template, values, others);
    }

    /** The same for an upgrade or an installation. */
    List<Manifest> render(
            boolean isUpgrade,
            Path directory,
            Scenario scenario,
            String template,
            String values,
            ExistingObject... others)
            throws IOException {
        Map<String, String> answers = new HashMap<>(Map.of(
                "/version",
                "{\"major\": \"1\", \"minor\": \"35\", \"gitVersion\": \"v1.35.0\"}",
                "/api",
                "{\"versions\": [\"v1\"]}",
                "/api/v1",
                RESOURCES,
                "/apis/apps/v1",
                APPS,
                "/api/v1/namespaces/chain/" + name,
                json));
        answers.put("/api/v1/namespaces/chain/" + CLAIM_LIST.name, CLAIM_LIST.json);
        for (ExistingObject other : others) {
            String group = other.name.startsWith("statefulsets/") ? "/apis/apps/v1" : "/api/v1";
            answers.put(group + "/namespaces/chain/" + other.name, other.json);
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            try (call) {
                call.getResponseHeaders().set("Content-Type", "application/json");
                String path = call.getRequestURI().getPath();
                call.sendResponseHeaders(path.contains("/namespaces/") && !answers.containsKey(path) ? 404 : 200, 0);
                call.getResponseBody().write(answers.getOrDefault(path, "{}").getBytes(StandardCharsets.UTF_8));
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
            return scenario.renderFrom(
                    chartOf(template, directory),
                    "--is-upgrade=" + isUpgrade,
                    "--dry-run=server",
                    "--disable-openapi-validation",
                    "--kubeconfig=" + config,
                    "--set=" + values);
        } finally {
            server.stop(0);
        }
    }

    private static Path chartOf(String template, Path directory) throws IOException {
        Path chart = Files.createTempDirectory(directory, "chart");
        Path templates = Files.createDirectory(chart.resolve("templates"));
        for (String file : List.of("Chart.yaml", "values.yaml")) {
            Files.copy(KubeTools.CHART.resolve(file), chart.resolve(file));
        }
        for (String file : List.of(
                "_helpers.tpl",
                "_claims.tpl",
                "_facts.tpl",
                "_history.tpl",
                "_members.tpl",
                "_overrides.tpl",
                "_tls.tpl",
                "node/_installation.tpl",
                "sign-in/_sign-in.tpl",
                template)) {
            Files.copy(KubeTools.CHART.resolve("templates/" + file), templates.resolve(file.replace('/', '-')));
        }
        return chart;
    }
}
