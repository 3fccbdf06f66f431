package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.KubeTools.CHART;
import static dev.rensa.network.deploy.KubeTools.helm;
import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart's block {@code signIn}, with the values of examples/sign-in. */
@Tag("system")
class ChartSignInTest {

    private static final Path SAMPLE = KubeTools.ROOT.resolve("examples/sign-in");
    private static final String VALUES = SAMPLE.resolve("values.yaml").toString();
    private static final String WITH_INGRESS = "httpRoute.enabled=false,ingress.enabled=true,ingress.tlsSecret=tls";
    private static final String FOR_PROGRAMS =
            "ingress.hosts.wallet=pay.example.com,networkPolicy.walletClients[0].ipBlock.cidr=10.0.0.0/8";

    /** SignInIT runs the sample for plain machines, so this test carries its result over to the chart. */
    @ParameterizedTest
    @ValueSource(strings = {"wallet", "explorer"})
    void shouldConfigureProxyAndServiceAsTheSampleForPlainMachines(String service) throws IOException {
        List<Manifest> objects = render(FOR_PROGRAMS);
        objects.forEach(KubernetesModel::parse);
        String ofOneMachine = "\\w+_(ADDRESS|UPSTREAMS|SECRET|FILE)|.+allowed-hosts";
        Map<String, String> variables = variables(proxy(objects, service));
        variables.keySet().removeIf(name -> name.matches(ofOneMachine));

        assertThat(variables).isEqualTo(sample(service + ".env", ofOneMachine));
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-" + service).settings())
                .containsAllEntriesOf(sample(service + ".properties", ofOneMachine));
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-sign-in")
                        .at("/data/oauth2-proxy.cfg")
                        .asText())
                .isEqualToIgnoringWhitespace(Files.readString(CHART.resolve("files/oauth2-proxy.cfg")));
    }

    @Test
    void shouldLeadPeopleToTheProxiesAndProgramsToTheWallet() {
        List<Manifest> objects = render(FOR_PROGRAMS + ",httpRoute.enabled=true,httpRoute.parentRefs[0].name=g");

        assertThat(elements(Scenario.find(objects, "Ingress", "rensa").at("/spec/rules")))
                .map(rule -> rule.path("host").asText() + " "
                        + rule.at("/http/paths/0/backend/service/name").asText())
                .containsExactlyInAnyOrder(
                        "pay.example.com rensa-wallet",
                        "wallet.example.com rensa-wallet-sign-in",
                        "explorer.example.com rensa-explorer-sign-in");
        assertThat(objects.stream().filter(object -> object.kind().equals("HTTPRoute")))
                .map(route -> route.at("/spec/hostnames/0").asText() + " "
                        + route.at("/spec/rules/0/backendRefs/0/name").asText() + ":"
                        + route.at("/spec/rules/0/backendRefs/0/port").asText())
                .containsExactlyInAnyOrder(
                        "wallet.example.com rensa-wallet-sign-in:4180",
                        "explorer.example.com rensa-explorer-sign-in:4180");
    }

    @ParameterizedTest
    @CsvSource({"wallet, 8090", "explorer, 8070"})
    void shouldLetOnlyItsProxyReachAService(String service, int port) {
        List<Manifest> objects = render("networkPolicy.monitoring=null");
        Manifest ofProxy = Scenario.find(objects, "NetworkPolicy", "rensa-" + service + "-sign-in");

        assertThat(components(Scenario.find(objects, "NetworkPolicy", "rensa-" + service)
                        .at("/spec/ingress")))
                .containsExactly(service + "-sign-in");
        assertThat(components(
                        Scenario.find(objects, "NetworkPolicy", "rensa-node").at("/spec/ingress")))
                .containsExactly("node", "wallet", "explorer");
        assertThat(ofProxy.at("/spec/podSelector/matchLabels"))
                .isEqualTo(proxy(objects, service).at("/spec/selector/matchLabels"));
        assertThat(components(ofProxy.at("/spec/egress"))).containsExactly(service);
        assertThat(ofProxy.at("/spec/egress/0/ports/0/port").asInt()).isEqualTo(port);
        assertThat(variables(proxy(objects, service)))
                .containsEntry("OAUTH2_PROXY_UPSTREAMS", "http://rensa-" + service + ":" + port);
    }

    @ParameterizedTest
    @CsvSource({
        "signIn.enabled=true, 443",
        "signIn.issuer=https://login.example.com:8443/realms/a, 8443",
        "signIn.providerEgress[0].ports[0].port=9443, 9443"
    })
    void shouldLetProxiesAndWalletReachTheProvider(String values, int port) {
        assertThat(render(values).stream()
                        .filter(object -> object.kind().equals("NetworkPolicy"))
                        .filter(policy -> elements(policy.at("/spec/egress"))
                                .anyMatch(rule -> rule.at("/ports/0/port").asInt() == port)))
                .map(Manifest::name)
                .containsExactlyInAnyOrder("rensa-wallet", "rensa-wallet-sign-in", "rensa-explorer-sign-in");
    }

    @Test
    void shouldGiveAProxyTheAuthoritiesAndNoPrivateKey() {
        List<Manifest> objects = render("signIn.authoritySecret=provider,wallet.tls.existingSecret=wallet-tls");
        Manifest proxy = proxy(objects, "wallet");

        assertThat(variables(proxy))
                .containsEntry("OAUTH2_PROXY_UPSTREAMS", "https://rensa-wallet:8090")
                .containsEntry("SSL_CERT_DIR", "/etc/rensa/authorities");
        assertThat(proxy.pod().findValues("secret"))
                .map(secret -> secret.path("name").asText() + " " + secret.findValuesAsText("key"))
                .containsExactly("provider [ca.crt]", "wallet-tls [ca.crt]");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-wallet").settings())
                .containsEntry("quarkus.tls.provider.trust-store.pem.certs", "/etc/rensa/provider/ca.crt");
        assertThat(Scenario.find(objects, "Deployment", "rensa-wallet").pod().findValuesAsText("mountPath"))
                .contains("/etc/rensa/provider");
    }

    @Test
    void shouldLetTheProxiesServeTls() {
        List<Manifest> objects = render("signIn.tlsSecret=proxies");
        objects.forEach(KubernetesModel::parse);
        Manifest proxy = proxy(objects, "wallet");

        assertThat(variables(proxy))
                .containsEntry("OAUTH2_PROXY_HTTPS_ADDRESS", ":4180")
                .containsEntry("OAUTH2_PROXY_TLS_KEY_FILE", "/etc/rensa/tls/tls.key")
                .doesNotContainKey("OAUTH2_PROXY_HTTP_ADDRESS");
        assertThat(proxy.pod().findValuesAsText("secretName")).containsExactly("proxies");
        assertThat(proxy.pod().findValuesAsText("scheme")).containsExactly("HTTPS", "HTTPS");
        assertThat(Scenario.find(objects, "Ingress", "rensa-tls").tree().findValuesAsText("host"))
                .containsExactlyInAnyOrder("wallet.example.com", "explorer.example.com");
    }

    @Test
    void shouldSignOutOfASinglePageAtTheProvider() {
        List<Manifest> objects = render("signIn.hosts.explorer=");

        assertThat(variables(proxy(objects, "wallet")))
                .containsEntry("OAUTH2_PROXY_WHITELIST_DOMAINS", "login.example.com");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-wallet").settings())
                .doesNotContainKey("rensa.wallet.sign-in.other-host");
    }

    @Test
    void shouldLetTheWalletReadAClaimWithDotsAsTheProxyDoes() {
        assertThat(Scenario.find(render("signIn.rolesClaim=com.example.roles"), "ConfigMap", "rensa-wallet")
                        .settings())
                .containsEntry("quarkus.oidc.roles.role-claim-path", "com.example.roles,com/example/roles");
    }

    @Test
    void shouldKeepTheAudienceOfPrograms() {
        List<Manifest> objects = render("wallet.config.quarkus\\.oidc\\.token\\.audience=rensa-wallet\\,rensa");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-wallet").settings())
                .containsEntry("quarkus.oidc.token.audience", "rensa-wallet,rensa");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ingress.hosts.explorer=e.org,networkPolicy.enabled=false  | ingress.hosts.explorer would show the whole ledger
        ingress.hosts.node=n.org,networkPolicy.enabled=false      | ingress.hosts.node would show the whole ledger
        httpRoute.enabled=true,httpRoute.hosts.explorer=e.org     | httpRoute.hosts.explorer would show the whole ledger
        httpRoute.enabled=true,httpRoute.hosts.node=n.org         | httpRoute.hosts.node would show the whole ledger
        signIn.hosts.explorer=,ingress.hosts.explorer=e.org       | ingress.hosts.explorer would show the whole ledger
        explorer.service.type=LoadBalancer                        | explorer.service.type would show the whole ledger
        node.service.type=NodePort                                | node.service.type would show the whole ledger
        signIn.issuer=                                            | signIn.issuer is empty
        signIn.issuer=http://login.example.com                    | does not match pattern
        signIn.signOutUrl=                                        | signIn.signOutUrl is empty
        signIn.existingSecret=                                    | signIn.existingSecret is empty
        signIn.groups.explorer=null                               | would admit everybody
        signIn.hosts.wallet=,signIn.hosts.explorer=               | set signIn.hosts.wallet or .explorer
        signIn.hosts.wallet=explorer.example.com                  | is also the host of another service
        ingress.hosts.wallet=wallet.example.com                   | is also the host of another service
        explorer.enabled=false                                    | explorer.enabled is false
        lab.enabled=true,node.admin.existingSecret=a              | name it in explorer.admin.existingSecret
        wallet.config.quarkus\\.oidc\\.token\\.audience=programs  | let it include rensa
        signIn.extraEnv[0].name=OAUTH2_PROXY_ALLOWED_GROUPS       | in signIn.extraEnv is already set
        """)
    void shouldRefuseWithASentence(String values, String sentence) {
        var answer =
                helm("template", "rensa", CHART.toString(), "--values", VALUES, "--set", WITH_INGRESS, "--set", values);

        assertThat(answer.exitCode()).isNotZero();
        assertThat(answer.errors()).contains(sentence);
    }

    private static List<Manifest> render(String values) {
        return Scenario.DEFAULT.render("--values", VALUES, "--set", WITH_INGRESS, "--set", values);
    }

    private static Manifest proxy(List<Manifest> objects, String service) {
        return Scenario.find(objects, "Deployment", "rensa-" + service + "-sign-in");
    }

    private static Map<String, String> variables(Manifest deployment) {
        return deployment
                .containers()
                .flatMap(container -> elements(container.path("env")))
                .collect(Collectors.toMap(
                        it -> it.path("name").asText(), it -> it.path("value").asText(), (a, _) -> a, HashMap::new));
    }

    private static Stream<String> components(JsonNode rules) {
        return rules.findValuesAsText("app.kubernetes.io/component").stream();
    }

    /** A file of the sample, without its ports for browsers, and without the names that match. */
    private static Map<String, String> sample(String file, String leftOut) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(Files.readString(SAMPLE.resolve(file)).replaceAll("'|:84\\d\\d", "")));
        return lines.stringPropertyNames().stream()
                .filter(name -> !name.matches(leftOut))
                .collect(Collectors.toMap(name -> name, lines::getProperty));
    }
}
