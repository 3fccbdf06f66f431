package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Map;

/** What a company runs around Rensa: a proxy, an identity provider and Prometheus. Their machine never fails. */
final class Surroundings {

    static final Namespace NAMESPACE = new Namespace("surroundings");
    static final Machines MACHINES = Machines.ofCluster();
    static final String MACHINE = MACHINES.surroundings();
    static final boolean CUTS_POWER = MACHINES.hasOnePerValidator() && !Installation.POWER.isEmpty();
    static final int PROXY_PORT = 30443;

    /** The chart lets this namespace read metrics by default. */
    private static final Namespace MONITORING = new Namespace("monitoring");

    private final RehearsalFolder folder;
    private final PrivateAuthority authority;

    Surroundings(RehearsalFolder folder) {
        this.folder = folder;
        this.authority = new PrivateAuthority(folder);
    }

    /** The address at which clients outside the cluster reach the proxy. */
    static String publicAddress() {
        return NAMESPACE.field("node/" + MACHINE, ".status.addresses[?(@.type==\"InternalIP\")].address");
    }

    /** The address at which pods reach this program. Connecting a datagram socket chooses it, and sends nothing. */
    static String operatorAddress() {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(publicAddress(), PROXY_PORT));
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            throw new UncheckedIOException("This machine has no route to the cluster's machines", e);
        }
    }

    void start() throws IOException {
        NAMESPACE.createRestricted();
        MONITORING.createRestricted();
        startIdentityProvider();
        startPrometheus();
        if (CUTS_POWER) {
            protectDns();
        }
        authority.issue("proxy", "IP:" + publicAddress() + ",DNS:proxy.surroundings");
        folder.write("proxy/nginx.conf", RehearsalFolder.template("nginx.conf", Map.of()));
        serve(NAMESPACE, "proxy", 8443, "exec nginx -c /files/nginx.conf");
        NAMESPACE.kubectl("patch", "service/proxy", """
            --patch={"spec":{"type":"NodePort","ports":[{"port":8443,"nodePort":%d}]}}""".formatted(PROXY_PORT));
    }

    /** A real cluster has several DNS pods. ClusterIT tests the loss of the only one. */
    private static void protectDns() {
        Namespace system = new Namespace("kube-system");
        system.kubectl("patch", "deployment/coredns", """
            --patch={"spec":{"template":{"spec":{"nodeName":"%s"}}}}""".formatted(MACHINE));
        system.kubectl("rollout", "status", "deployment/coredns", "--timeout=5m");
    }

    private void startIdentityProvider() {
        authority.issue("identity", "DNS:identity.surroundings,DNS:identity.surroundings.svc.cluster.local");
        folder.write(
                "identity/realm.json", RehearsalFolder.template("realm.json", Map.of("password", folder.password())));
        serve(NAMESPACE, "identity", 8443, """
            mkdir -p /opt/keycloak/data/import
            cp --force /files/realm.json /opt/keycloak/data/import/rensa-realm.json
            export JAVA_OPTS='-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
            exec /opt/keycloak/bin/kc.sh start --optimized --import-realm --cache=local \\
                --hostname=https://identity.surroundings:8443 \\
                --https-certificate-file=/files/tls.crt --https-certificate-key-file=/files/tls.key
            """);
    }

    private void startPrometheus() throws IOException {
        authority.issue("prometheus", "DNS:prometheus.monitoring.svc.cluster.local");
        JsonNode rules = new YAMLMapper()
                .readTree(MONITORING.helm(
                        "template",
                        "rensa",
                        ProductionRelease.chart(folder, "next").toString(),
                        "--api-versions=monitoring.coreos.com/v1",
                        "--show-only=templates/monitoring/rules.yaml"));
        folder.write("prometheus/rules.yaml", rules.required("spec").toString());
        folder.write("prometheus/prometheus.yaml", RehearsalFolder.template("prometheus.yaml", Map.of()));
        folder.write("prometheus/web.yaml", "tls_server_config: {cert_file: tls.crt, key_file: tls.key}");
        serve(MONITORING, "prometheus", 9090, """
            exec prometheus --config.file=/files/prometheus.yaml --web.config.file=/files/web.yaml --storage.tsdb.path=/data
            """);
    }

    private void serve(Namespace namespace, String name, int port, String script) {
        authority.createSecret(namespace, name);
        startPod(namespace, name, name, spec(MACHINE, name, script));
        namespace.kubectl("expose", "pod", name, "--port=" + port);
    }

    static void startPod(Namespace namespace, String name, String role, String spec) {
        namespace.apply("""
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {role: %s}}
            spec:
            %s""".formatted(name, role, spec.indent(2)));
    }

    /** The spec of a server's pod. It has the Secret in {@code /files}, and an empty {@code /data}. */
    String spec(String machine, String secret, String script) {
        return spec(machine, secret, script, "Always", "emptyDir: {}");
    }

    /** The spec of a Job's pod, with a claim in {@code /data}. */
    String jobSpec(String machine, String secret, String claim, String script) {
        return spec(machine, secret, script, "Never", "persistentVolumeClaim: {claimName: " + claim + "}");
    }

    private String spec(String machine, String secret, String script, String restart, String data) {
        String image = "rensa/test-surroundings@" + folder.digest("rensa/test-surroundings:");
        return RehearsalFolder.template(
                "pod.yaml",
                Map.of(
                        "machine",
                        machine,
                        "secret",
                        secret,
                        "script",
                        new TextNode(script),
                        "restart",
                        restart,
                        "data",
                        data,
                        "image",
                        image));
    }
}
