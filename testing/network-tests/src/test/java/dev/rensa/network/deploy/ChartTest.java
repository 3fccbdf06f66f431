package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.KubeTools.CHART;
import static dev.rensa.network.deploy.KubeTools.helm;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The chart as Helm sees it. */
@Tag("system")
class ChartTest {

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldPassHelmsOwnChecks(Scenario scenario) {
        var answer = helm("lint", "--strict", CHART.toString(), "--values", scenario.values());

        assertThat(answer.exitCode()).as(answer.output() + answer.errors()).isZero();
    }

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldRenderObjectsThatKubernetesTakes(Scenario scenario) {
        Set<String> names = new HashSet<>();
        for (Manifest object : scenario.objects()) {
            var parsed = KubernetesModel.parse(object);

            assertThat(parsed.getMetadata().getName()).as(object.toString()).isNotBlank();
            assertThat(names.add(object.toString()))
                    .as("%s is there twice", object)
                    .isTrue();
        }
    }

    @Test
    void shouldNoticeFieldsThatKubernetesDoesNotKnow() {
        Manifest service = new Manifest(
                Scenario.DEFAULT.object("Service", "rensa-peers").tree().deepCopy());
        ((ObjectNode) service.at("/spec/ports/0")).put("targetport", 1);

        assertThatThrownBy(() -> KubernetesModel.parse(service)).hasMessageContaining("targetport");
    }

    @Test
    void shouldRenderWhatIsOffByDefault() {
        List<Manifest> objects = Scenario.DEFAULT.render(
                "--set", "ingress.enabled=true,ingress.hosts.explorer=chain.example.com,ingress.tlsSecret=chain-tls",
                "--set",
                        "httpRoute.enabled=true,httpRoute.hosts.node=node.example.com,httpRoute.parentRefs[0].name=gateway",
                "--set", "networkPolicy.explorerClients[0].namespaceSelector.matchLabels.a=b",
                "--set", "networkPolicy.nodeClients[0].namespaceSelector.matchLabels.a=b",
                "--set-json", "security.runAsUser=null",
                "--set-json", "genesis.document=\"{\\\"name\\\": \\\"ours\\\"}\"");

        objects.forEach(KubernetesModel::parse);
        assertThat(objects).map(Manifest::kind).contains("Ingress", "HTTPRoute");
        Manifest nodes = Scenario.find(objects, "StatefulSet", "rensa-node");
        assertThat(nodes.pod().at("/spec/securityContext").has("runAsUser")).isFalse();
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-genesis")
                        .at("/data/genesis.json")
                        .asText())
                .isEqualToIgnoringWhitespace("{\"name\": \"ours\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        node.replica=3                                     | additional properties 'replica' not allowed
        node.replicas=0                                    | minimum
        node.replicas=many                                 | got string, want integer
        node.mining.mode=sometimes                         | 'continuous', 'on-demand', 'manual'
        node.persistence.size=ten                          | does not match pattern
        node.persistence.retention=Forget                  | 'Retain', 'Delete'
        node.allowedKeys[0]=abc                            | does not match pattern
        node.image.digest=sha256:abc                       | does not match pattern
        node.config.speed=high                             | additional properties 'speed' not allowed
        wallet.config.rensa\\.mining\\.mode=manual         | not allowed
        node.service.type=ExternalName                     | 'ClusterIP', 'NodePort', 'LoadBalancer'
        monitorings.rules.enabled=true                     | additional properties 'monitorings' not allowed
        image.tag=latest                                   | The tag latest of rensa/
        node.image.tag=latest                              | The tag latest of rensa/node can change at any time
        node.config.rensa\\.data-dir=/data                 | rensa.data-dir in node.config is set by the chart
        production=true                                    | set your own genesis in genesis.document
        production=true,genesis.existingConfigMap=g        | name it in wallet.masterSecret.existingSecret
        production=true,genesis.existingConfigMap=g,lab.enabled=true | lab.enabled and production exclude each other
        lab.enabled=true                                   | name it in node.admin.existingSecret
        lab.enabled=true,node.admin.existingSecret=a,explorer.replicas=2,explorer.postgresql.enabled=true,explorer.postgresql.existingSecret=p | needs explorer.replicas=1
        lab.enabled=true,node.admin.existingSecret=a,networkPolicy.explorerClients[0].ipBlock.cidr=10.0.0.0/8 | name it in explorer.admin.existingSecret
        lab.enabled=true,node.admin.existingSecret=a,networkPolicy.enabled=false,ingress.enabled=true,ingress.hosts.explorer=e.org | name it in explorer.admin.existingSecret
        explorer.config.rensa\\.explorer\\.admin-key=a    | is set by the chart
        genesis.existingConfigMap=g,genesis.parts=2        | genesis.parts needs genesis.existingConfigMap and genesis.networkHash
        node.history.window=30m                            | does not match pattern
        node.history.window=30d                            | only for quorum networks
        node.history.keepAll[0]=3                          | the numbers of the 3 pods begin with 0
        node.history.keepAll[0]=2,node.config.rensa\\.history\\.window=30d | use node.history.window instead
        backup.hold=true,backup.existingClaim=b            | name the Secret with hold-key
        node.stoppedFrom=3                                 | node.stoppedFrom names no pod
        node.history.allBlocksSize=1Ti                     | use node.persistence.size
        production=true,genesis.existingConfigMap=g,wallet.masterSecret.existingSecret=m,node.extraEnv[0].name=RENSA_PRODUCTION,node.extraEnv[0].value=false | in node.extraEnv contradicts production
        production=true,genesis.existingConfigMap=g,wallet.masterSecret.existingSecret=m,wallet.extraEnv[0].name=RENSA_PRODUCTION,wallet.extraEnv[0].valueFrom.secretKeyRef.key=k | in wallet.extraEnv contradicts production
        production=true,genesis.existingConfigMap=g,wallet.masterSecret.existingSecret=m,node.extraEnv[0].name=JDK_JAVA_OPTIONS,node.extraEnv[0].value=-D%prod.rensa.production=false | contradicts production
        node.mining.mode=manual,node.jvmOptions=-Drensa.mining.mode=continuous | contradicts node.mining.mode
        node.validators.existingSecret=v,node.config.rensa\\.key-file=/k | collides with the variable RENSA_KEY_FILE
        node.validators.ownAdminKeys=true                  | name it in node.validators.existingSecret
        node.validators.ownAdminKeys=true,node.validators.existingSecret=v,node.admin.existingSecret=a | is one for each: choose one
        node.validators.ownAdminKeys=true,node.validators.existingSecret=v,lab.enabled=true | one admin key for all nodes: set
        genesis.document=a,genesis.existingConfigMap=b     | both set: choose one
        networkPolicy.walletClients[0].ipBlock.cidr=10.0.0.0/8 | name it in wallet.admin.existingSecret
        wallet.config.rensa\\.wallet\\.access\\.admin-key=a   | is set by the chart
        wallet.extraEnv[0].name=JAVA_TOOL_OPTIONS          | remove it, and add its options to wallet.jvmOptions
        explorer.extraEnv[0].name=SMALLRYE_CONFIG_LOCATIONS | SMALLRYE_CONFIG_LOCATIONS in explorer.extraEnv is already set
        node.extraEnv[0].name=RENSA_NAME                   | RENSA_NAME in node.extraEnv is already set
        wallet.replicas=2                                  | without PostgreSQL the wallet's database is one SQLite file
        wallet.postgresql.enabled=true,wallet.postgresql.existingSecret=p | all replicas need the same master secret
        wallet.postgresql.enabled=true                     | the Secret with the database's password
        explorer.replicas=2                                | without PostgreSQL the explorer's index is one SQLite file
        explorer.postgresql.enabled=true                   | the Secret with the database's password in explorer.postgresql.existingSecret
        ingress.enabled=true                               | there is no host
        ingress.enabled=true,ingress.hosts.wallet=w.org    | networkPolicy.walletClients is empty
        explorer.enabled=false,networkPolicy.enabled=false,ingress.enabled=true,ingress.hosts.explorer=e.org | explorer.enabled is false
        httpRoute.enabled=true,httpRoute.hosts.node=n.org,networkPolicy.enabled=false | httpRoute.parentRefs is empty
        httpRoute.enabled=true,httpRoute.hosts.node=n.org,networkPolicy.enabled=false,httpRoute.parentRefs[0].name=g | install the Gateway API
        enabled=false                                      | condition: rensa.enabled
        node.discovery.dns.enabled=false                   | no other way to find each other
        node.discovery.probe.cidrs={10.244.0.0}            | does not match pattern
        node.discovery.probe.cidrs={10.1.0.0/16,10.2.0.0/24} | more than the 65,536 addresses
        node.discovery.probe.cidrs={10.244.0.0/24},node.extraEnv[0].name=RENSA_DISCOVERY_PROBE_PORTS,node.extraEnv[0].value=1 | which probes port 7400
        wallet.extraEnv[0].name=QUARKUS_HTTP_PORT,wallet.extraEnv[0].value=80 | QUARKUS_HTTP_PORT in wallet.extraEnv contradicts the ports
        explorer.window=9d,explorer.config.rensa\\.explorer\\.window=1d | in explorer.config contradicts explorer.window
        node.history.keepAll[0]=2,node.extraEnv[0].name=RENSA_HISTORY_WINDOW,node.extraEnv[0].value=1d | use node.history.window instead
        node.extraEnv[0].name=RENSA_DATA_DIR,node.extraEnv[0].value=/data | outside the pod's volumes
        node.admin.existingSecret=a,node.config.rensa\\.admin-key-file=/k | provide the same secret
        production=true,genesis.existingConfigMap=g,wallet.enabled=false,node.extraEnv[0].name=RENSA_LAB_ENABLED,node.extraEnv[0].value=true | and production exclude each other
        node.extraVolumes[0].name=tmp                      | rename the one in node.extraVolumes
        wallet.extraVolumeMounts[0].name=data,wallet.extraVolumeMounts[0].mountPath=/tmp | already has a volume at /tmp
        node.extraVolumeMounts[0].name=a,node.extraVolumeMounts[0].mountPath=/a | add it to node.extraVolumes
        commonLabels.app\\.kubernetes\\.io/name=shop       | hide the pods from the chart's selectors
        ingress.enabled=true,ingress.hosts.node=a.org,ingress.hosts.wallet=a.org | one host for two services
        """)
    void shouldRefuseWithASentence(String values, String sentence) {
        var answer = helm("template", "rensa", CHART.toString(), "--set", values);

        assertThat(answer.exitCode()).isNotZero();
        assertThat(answer.errors()).contains(sentence);
    }

    @ParameterizedTest
    @MethodSource("sections")
    void shouldAnswerANullSectionWithoutAnErrorOfATemplate(String section) {
        var answer = helm("template", "rensa", CHART.toString(), "--set", section + "=null");

        assertThat(answer.errors()).matches("(?s)|.*The section " + section + " is null.*");
    }

    static Stream<String> sections() {
        Set<String> values = new TreeSet<>();
        collectValues(Manifest.read(CHART.resolve("values.yaml")), "", values);
        return values.stream()
                .filter(path -> path.contains("."))
                .map(path -> path.substring(0, path.lastIndexOf('.')))
                .flatMap(path -> Stream.of(path, path.replaceFirst("\\.[^.]+$", "")))
                .distinct();
    }

    @Test
    void shouldWorkAsASubchartUnderSeveralNames(@TempDir Path parent) throws IOException {
        helm(
                        "package",
                        CHART.toString(),
                        "--destination",
                        parent.resolve("charts").toString())
                .orFail();
        Files.writeString(parent.resolve("Chart.yaml"), """
            apiVersion: v2
            name: shop
            version: 1.0.0
            dependencies:
              - {name: rensa, version: ">=0.0.0-0", alias: points, condition: points.enabled}
              - {name: rensa, version: ">=0.0.0-0", alias: giftCards}
              - {name: rensa, version: ">=0.0.0-0", alias: unused, condition: unused.enabled}
            """);

        List<Manifest> objects = Scenario.DEFAULT.renderFrom(
                parent, "--set", "points.enabled=true,unused.enabled=false,global.team=shop");

        assertThat(objects)
                .map(Manifest::toString)
                .doesNotHaveDuplicates()
                .contains("StatefulSet rensa-points-node", "StatefulSet rensa-giftcards-node")
                .noneMatch(name -> name.contains("unused"));
    }

    @Test
    void shouldWriteEachLabelOnce() {
        String nodes = helm(
                        "template",
                        "rensa",
                        CHART.toString(),
                        "--show-only=templates/node/statefulset.yaml",
                        "--set=commonLabels.app\\.kubernetes\\.io/part-of=shop,commonLabels.team=all",
                        "--set=node.podLabels.team=nodes,node.podLabels.tier=ledger")
                .orFail();

        assertThat(nodes)
                .contains("part-of: shop", "team: all", "tier: ledger")
                .doesNotContain("part-of: rensa", "team: nodes");
    }

    @Test
    void shouldRefuseClustersThatAreTooOld() {
        var answer = helm("template", "rensa", CHART.toString(), "--kube-version", "1.29.0");

        assertThat(answer.errors()).contains("requires kubeVersion: >=1.30.0-0");
    }

    @Test
    void shouldHaveASchemaForEveryValueAndNoOther() throws IOException {
        Set<String> values = new TreeSet<>();
        collectValues(Manifest.read(CHART.resolve("values.yaml")), "", values);
        Set<String> known = new TreeSet<>();
        JsonNode schema = Manifest.YAML.readTree(Files.readString(CHART.resolve("values.schema.json")));
        collectSchema(schema, "", known);
        // A parent chart sets the first two. A template refuses the third, and names its upgrade step.
        known.removeAll(Set.of("global", "enabled", "node.tls.required"));

        assertThat(known).isEqualTo(values);
    }

    @Test
    void shouldBearTheProjectsVersion() throws IOException {
        JsonNode chart = Manifest.read(CHART.resolve("Chart.yaml"));
        String pom = Files.readString(KubeTools.ROOT.resolve("pom.xml"));

        assertThat(pom).contains("<version>" + chart.path("version").asText() + "</version>");
        assertThat(chart.path("appVersion")).isEqualTo(chart.path("version"));
    }

    /** Free-form objects and lists are leaves: their keys are the user's. */
    private static void collectValues(JsonNode value, String path, Set<String> paths) {
        if (!value.isObject() || value.isEmpty() || isFree(path)) {
            paths.add(path);
            return;
        }
        value.properties().forEach(entry -> collectValues(entry.getValue(), join(path, entry.getKey()), paths));
    }

    private static boolean isFree(String path) {
        return path.endsWith(".resources") || path.endsWith(".labels");
    }

    private static void collectSchema(JsonNode schema, String path, Set<String> paths) {
        JsonNode properties = schema.path("properties");
        if (properties.isMissingNode() || isFree(path)) {
            paths.add(path);
            return;
        }
        assertThat(schema.path("additionalProperties").asBoolean(true)).as(path).isFalse();
        List<String> names = new ArrayList<>();
        properties.fieldNames().forEachRemaining(names::add);
        names.forEach(name -> collectSchema(properties.path(name), join(path, name), paths));
    }

    private static String join(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
