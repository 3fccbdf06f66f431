package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the chart sets are settings that the services have, and what they say fits the pods around them. */
@Tag("system")
class ChartSettingsTest {

    private static final List<String> SERVICES = List.of("node", "wallet", "explorer");

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldSetWhatTheServicesKnow(Scenario scenario) {
        for (String service : SERVICES) {
            ServiceSettings known = ServiceSettings.of(service);
            scenario.objects().stream()
                    .filter(object ->
                            object.kind().equals("ConfigMap") && object.name().equals("rensa-" + service))
                    .flatMap(object -> object.settings().keySet().stream())
                    // Other settings refer to these in expressions.
                    .filter(key -> !key.startsWith("chart."))
                    .forEach(key -> assertThat(known.has(key))
                            .as("%s of the %s, among %s", key, service, known)
                            .isTrue());
        }
    }

    /** The environment has the ordinal 300, and a file without an ordinal of its own would win over it. */
    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldLetVariablesOverrideTheFileOfSettings(Scenario scenario) {
        assertThat(scenario.objects())
                .map(object -> object.at("/data/application.properties").asText())
                .filteredOn(file -> !file.isEmpty())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(file.lines()).contains("config_ordinal=290"));
    }

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldSetVariablesThatTheServicesKnow(Scenario scenario) {
        for (String service : SERVICES) {
            ServiceSettings known = ServiceSettings.of(service);
            container(scenario, service)
                    .flatMap(container -> elements(container.path("env")))
                    .map(variable -> variable.path("name").asText())
                    .filter(variable -> variable.startsWith("RENSA_"))
                    .forEach(variable -> assertThat(known.hasVariable(variable))
                            .as("%s of the %s", variable, service)
                            .isTrue());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldListenWhereThePodSaysAndReadWhatIsMounted(Scenario scenario) {
        for (String service : SERVICES) {
            for (JsonNode container : container(scenario, service).toList()) {
                var settings = scenario.object("ConfigMap", "rensa-" + service).settings();
                assertThat(port(container, "http")).isEqualTo(settings.get("quarkus.http.port"));
                assertThat(port(container, "management")).isEqualTo(settings.get("quarkus.management.port"));
                if (service.equals("node")) {
                    assertThat(port(container, "peer")).isEqualTo(settings.get("rensa.peer.port"));
                }
                Set<String> mounts = elements(container.path("volumeMounts"))
                        .map(mount -> mount.path("mountPath").asText())
                        .collect(Collectors.toSet());
                settings.values().stream()
                        .filter(value -> value.startsWith("/"))
                        .forEach(path -> assertThat(mounts)
                                .as(path)
                                .anyMatch(mount -> path.equals(mount) || path.startsWith(mount + "/")));
            }
        }
    }

    @Test
    void shouldLetTheUsersSettingsHold() {
        var objects = Scenario.DEFAULT.render(
                "--set", "node.config.rensa\\.mempool\\.max-bytes=134217728",
                "--set", "node.config.rensa\\.discovery\\.interval=5s",
                "--set", "wallet.config.rensa\\.wallet\\.nodes=http://elsewhere:8080");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.mempool.max-bytes", "134217728")
                .containsEntry("rensa.discovery.interval", "5s");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-wallet").settings())
                .containsEntry("rensa.wallet.nodes", "http://elsewhere:8080");
    }

    @Test
    void shouldAcceptSettingsThatFitTheValues() {
        var objects = Scenario.DEFAULT.render(
                "--set", "logFormat=json,node.config.rensa\\.log\\.format=text",
                "--set", "node.discovery.probe.cidrs={10.244.0.0/24}",
                "--set", "node.config.rensa\\.discovery\\.probe\\.ports=7400");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.log.format", "text")
                .containsEntry("rensa.discovery.probe.ports", "7400");
    }

    @Test
    void shouldProbeOnlyOnRequest() {
        var objects = Scenario.DEFAULT.render(
                "--set", "node.discovery.dns.enabled=false,node.discovery.probe.cidrs={10.244.0.0/24,10.244.1.0/24}");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.discovery.probe.hosts", "10.244.0.0/24,10.244.1.0/24")
                .doesNotContainKey("rensa.discovery.dns.names");
        assertThat(Scenario.DEFAULT.object("ConfigMap", "rensa-node").settings())
                .containsKey("rensa.discovery.dns.names")
                .doesNotContainKey("rensa.discovery.probe.hosts");
    }

    @Test
    void shouldFitPoliciesAndAlertsToTheUsersSettings() {
        var objects = Scenario.PRODUCTION.render("--set", "wallet.postgresql.url=jdbc:postgresql://pool:6432/wallet");
        var miners = Scenario.PERMISSIONED.render("--set", "node.config.rensa\\.mining\\.mode=manual");

        assertThat(Scenario.find(objects, "NetworkPolicy", "rensa-wallet")
                        .tree()
                        .findValuesAsText("port"))
                .contains("5432", "6432");
        assertThat(Scenario.find(miners, "PrometheusRule", "rensa").tree().findValuesAsText("alert"))
                .doesNotContain("RensaChainStalled");
    }

    @Test
    void shouldOmitTheSeedWhereTheUserNamesTheNodes() {
        var objects = Scenario.DEFAULT.render("--set", "wallet.config.rensa\\.wallet\\.dns-names=");

        assertThat(Scenario.find(objects, "Deployment", "rensa-wallet").pod().toString())
                .doesNotContain("rensa-seed");
        assertThat(Scenario.find(objects, "Deployment", "rensa-explorer").pod().toString())
                .contains("rensa-seed:8080");
    }

    @ParameterizedTest
    @CsvSource({
        "'', nodes, dns",
        "'', dns-names, ''",
        "'', fallback-dns-names, ''",
        "'', own-nodes, ''",
        "tls, dns-names, 'https://rensa-node-0.rensa-peers.shop.svc:8443,https://rensa-node-1.rensa-peers.shop.svc:8443'",
        "tls, nodes, ''"
    })
    void shouldNameOnlyTheNodesOfTheReleaseAsOwn(String certificate, String usersSetting, String own) {
        var objects = Scenario.DEFAULT.render(
                "--namespace", "shop",
                "--set", "node.replicas=2,node.apiTls.existingSecret=" + certificate,
                "--set", "wallet.config.rensa\\.wallet\\." + usersSetting + "=partner:8080");

        assertThat(Scenario.find(objects, "Deployment", "rensa-wallet")
                        .containers()
                        .flatMap(container -> elements(container.path("env")))
                        .filter(variable -> variable.path("name").asText().equals("RENSA_WALLET_OWN_NODES"))
                        .map(variable -> variable.path("value").asText())
                        .collect(Collectors.joining()))
                .isEqualTo(own);
    }

    @ParameterizedTest
    @CsvSource({"lease=20s, 200M", "temporary-space=100M, ''"})
    void shouldKeepBackupsWithinTheWalletsTemporaryVolume(String usersSetting, String space) {
        var objects = Scenario.DEFAULT.render("--set", "wallet.config.rensa\\.wallet\\." + usersSetting);

        assertThat(Scenario.find(objects, "Deployment", "rensa-wallet")
                        .containers()
                        .flatMap(container -> elements(container.path("env")))
                        .filter(variable -> variable.path("name").asText().equals("RENSA_WALLET_TEMPORARY_SPACE"))
                        .map(variable -> variable.path("value").asText())
                        .collect(Collectors.joining()))
                .isEqualTo(space);
    }

    @Test
    void shouldLinkWalletAndExplorerByTheirIngressHosts() {
        var objects = Scenario.DEFAULT.render(
                "--set", "ingress.enabled=true,ingress.tlsSecret=tls,networkPolicy.enabled=false",
                "--set", "wallet.admin.existingSecret=admin",
                "--set", "ingress.hosts.wallet=pay.example.com,ingress.hosts.explorer=chain.example.com");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-wallet").settings())
                .containsEntry("rensa.wallet.explorer-url", "https://chain.example.com");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-explorer").settings())
                .containsEntry("rensa.explorer.wallet-url", "https://pay.example.com");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wallet", "explorer"})
    void shouldServeOnlyTlsOnTheUsualPort(String service) {
        var objects = Scenario.DEFAULT.render("--set", service + ".tls.existingSecret=certificate");
        Manifest deployment = Scenario.find(objects, "Deployment", "rensa-" + service);
        JsonNode container = deployment.containers().findFirst().orElseThrow();

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-" + service).settings())
                .containsEntry("quarkus.http.ssl-port", port(container, "http"))
                .containsEntry("quarkus.http.insecure-requests", "disabled")
                .containsKey("quarkus.tls.server.reload-period")
                .containsEntry("quarkus.tls.server.key-store.pem.0.key", "/etc/rensa/tls/tls.key");
        assertThat(container.findValuesAsText("mountPath")).contains("/etc/rensa/tls");
        assertThat(deployment.pod().findValuesAsText("secretName")).contains("certificate");
        assertThat(Scenario.find(objects, "Service", "rensa-" + service).tree().findValuesAsText("appProtocol"))
                .containsExactly("https", "http");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wallet", "explorer"})
    void shouldReachEachNodeByTheNameInItsCertificate(String service) {
        var objects = Scenario.DEFAULT.render(
                "--namespace", "shop", "--set", "node.apiTls.existingSecret=certificate,node.replicas=2");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-" + service).settings())
                .containsEntry(
                        "rensa." + service + ".nodes",
                        "https://rensa-node-0.rensa-peers.shop.svc:8443,https://rensa-node-1.rensa-peers.shop.svc:8443")
                .containsEntry("quarkus.tls.nodes.trust-store.pem.certs", "/etc/rensa/nodes/ca.crt")
                .doesNotContainKey("rensa." + service + ".dns-names");
        JsonNode pod = Scenario.find(objects, "Deployment", "rensa-" + service).pod();
        assertThat(pod.findValuesAsText("value")).as("no way around TLS").noneMatch(value -> value.endsWith(":8080"));
        assertThat(pod.findValues("secret"))
                .filteredOn(secret -> secret.path("secretName").asText().equals("certificate"))
                .singleElement()
                .satisfies(secret -> assertThat(secret.findValuesAsText("key")).containsExactly("ca.crt"));
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("quarkus.http.ssl-port", "8443");
        assertThat(List.of("rensa-node", "rensa-" + service))
                .map(policy ->
                        Scenario.find(objects, "NetworkPolicy", policy).tree().findValuesAsText("port"))
                .allSatisfy(ports -> assertThat(ports).containsAnyOf("https", "8443"));
    }

    @Test
    void shouldPassFurtherVariablesOn() {
        var objects =
                Scenario.DEFAULT.render("--set", "wallet.extraEnv[0].name=TZ,wallet.extraEnv[0].value=Asia/Tokyo");

        assertThat(Scenario.find(objects, "Deployment", "rensa-wallet").pod().findValuesAsText("value"))
                .contains("Asia/Tokyo");
    }

    /** Helm's own functions take each of these for a value that is missing. */
    @Test
    void shouldLetFalseZeroAndEmptyTextHold() {
        var objects = Scenario.DEFAULT.render("--set-json", """
            node.config={"rensa.mining.enabled": false, "rensa.mining.max-hashes-per-second": 0,
                "rensa.discovery.dns.names": "", "rensa.mempool.max-bytes": 134217728}
            """, "--set-json", """
            explorer.config={"rensa.explorer.dns-names": "", "quarkus.thread-pool.growth-resistance": 0.5,
                "quarkus.log.console.format": "\\\\s%n\\t%s"}
            """);

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.mining.enabled", "false")
                .containsEntry("rensa.mining.max-hashes-per-second", "0")
                .containsEntry("rensa.discovery.dns.names", "")
                .containsEntry("rensa.mempool.max-bytes", "134217728");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-explorer").settings())
                .containsEntry("rensa.explorer.dns-names", "")
                .containsEntry("quarkus.thread-pool.growth-resistance", "0.5")
                .containsEntry("quarkus.log.console.format", "\\s%n\t%s");
    }

    /** Of a text that YAML writes with {@code >} or {@code |}. */
    @Test
    void shouldLeaveOutTheLastLineFeed() {
        var objects = Scenario.DEFAULT.render("--set-json", """
            node.config={"rensa.discovery.dns.names": "rensa-node-headless\\n"}
            """);

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.discovery.dns.names", "rensa-node-headless");
    }

    private static Stream<JsonNode> container(Scenario scenario, String service) {
        return scenario.objects().stream()
                .filter(object -> object.hasPods() && object.name().equals("rensa-" + service))
                .flatMap(Manifest::containers);
    }

    private static String port(JsonNode container, String name) {
        return elements(container.path("ports"))
                .filter(port -> port.path("name").asText().equals(name))
                .map(port -> port.path("containerPort").asText())
                .findFirst()
                .orElseThrow();
    }
}
