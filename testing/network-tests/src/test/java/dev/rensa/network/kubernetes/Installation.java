package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The release {@code rensa} in a namespace. */
final class Installation {

    static final Path CHART = Namespace.ROOT.resolve(System.getProperty("cluster.chart", "helm/rensa"));
    static final String PODS = "app.kubernetes.io/component in (node,wallet,explorer)";
    static final String NODES = "app.kubernetes.io/component=node";
    static final String KEY = UUID.randomUUID().toString();

    /** The option of Helm for pods that end before the optimising compiler pays off. */
    static final String SHORT_LIVED = Stream.of("node", "wallet", "explorer")
            .map(service -> service + ".jvmOptions=-XX:TieredStopAtLevel=1")
            .collect(Collectors.joining(",", "--set=", ""));

    /** Called with {@code off} or {@code on} and a machine's name. Setting it declares the cluster disposable. */
    static final String POWER = System.getenv().getOrDefault("RENSA_CLUSTER_POWER", "");

    /** Longer than Kubernetes needs to replace the DNS pod of a lost machine. */
    private static final Duration BOUND = Duration.ofMinutes(4);

    private final Namespace namespace;

    Installation(Namespace namespace) {
        this.namespace = namespace;
    }

    /** Installs or upgrades to this checkout's chart and images, and waits until all pods are ready. */
    void install(String... arguments) {
        Stream<String> values = Stream.ofNullable(System.getProperty("cluster.values"))
                .map(name -> "--values=" + CHART.resolve("ci/" + name + "-values.yaml"));
        install(
                CHART,
                Namespace.TAG,
                Stream.concat(values, Stream.of(arguments)).toArray(String[]::new));
    }

    void install(Path chart, String tag, String... arguments) {
        namespace.helm(Stream.concat(
                        Stream.of(
                                "upgrade",
                                "--install",
                                "rensa",
                                chart.toString(),
                                "--wait",
                                "--timeout=6m",
                                // The hash of a commit may have only digits.
                                "--set-string=image.registry=,image.tag=" + tag),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    String helmTest() {
        return namespace.helm("test", "rensa", "--logs");
    }

    JsonNode askNode(int ordinal, String path) {
        return new PodHttp(namespace, "rensa-node-" + ordinal)
                .get("127.0.0.1:8080", path)
                .body();
    }

    /** Waits until the nodes are ready and connected, and have one tip. */
    void awaitAgreement(int nodes) {
        await(nodes + " nodes agree", () -> {
            List<JsonNode> all = IntStream.range(0, nodes)
                    .mapToObj(ordinal -> askNode(ordinal, "/status"))
                    .toList();
            return all.stream()
                    .allMatch(status -> status.path("ready").asBoolean()
                            && status.path("peers").asInt() == nodes - 1
                            && status.path("tip").equals(all.getFirst().path("tip")));
        });
    }

    void awaitReadyPods(int count) {
        await(count + " pods are ready", () -> readiness().equals(Collections.nCopies(count, "True")));
    }

    List<String> readiness() {
        return namespace.ofPods(PODS, ".status.conditions[?(@.type==\"Ready\")].status");
    }

    /** The longest time for which a pod stays ready while its readiness probe fails or hangs. */
    Duration readinessPatience() {
        return Duration.ofSeconds(readinessProbe("failureThreshold")
                * Math.max(readinessProbe("periodSeconds"), readinessProbe("timeoutSeconds")));
    }

    private long readinessProbe(String field) {
        return namespace.ofPods(PODS, ".spec.containers[0].readinessProbe." + field).stream()
                .mapToLong(Long::parseLong)
                .max()
                .orElseThrow();
    }

    /** Waits until the explorer has indexed the present tip of the first node. */
    void awaitIndex() {
        long height = askNode(0, "/status").required("height").asLong();
        PodHttp explorer = new PodHttp(namespace, "deployment/rensa-explorer");
        await(
                "the explorer has block " + height,
                () -> explorer.get("127.0.0.1:8070", "/api/blocks/tip/height")
                                .body()
                                .asLong(-1)
                        >= height);
    }

    /** Runs the backup of the chain now. */
    void backUp(String job) {
        namespace.kubectl("create", "job", job, "--from=cronjob/rensa-backup");
        assertThat(awaitJob(job)).contains("The backup ends with block");
    }

    /** Restores the backup of the chain, and returns the argument for helm that sets the trusted block. */
    String restoreFirstNode() {
        return trustedBlockIn(runJobOfChart("restore"));
    }

    static String trustedBlockIn(String logOfRestore) {
        String setting = logOfRestore
                .lines()
                .filter(line -> line.startsWith("rensa.trusted-block="))
                .findFirst()
                .orElseThrow();
        return "--set=node.config." + setting.replace(".", "\\.");
    }

    String runJobOfChart(String command) {
        namespace.apply(namespace.field("configmap/rensa-backup", ".data." + command));
        return awaitJob("rensa-" + command);
    }

    /** The log of a job that must succeed. The job is deleted then. */
    String awaitJob(String job) {
        await("the job " + job + " has ended", () -> !conditions(job).isEmpty());
        String log = namespace.kubectl("logs", "job/" + job);
        assertThat(conditions(job)).as(log).containsAnyOf("SuccessCriteriaMet", "Complete");
        namespace.kubectl("delete", "job", job);
        return log;
    }

    private String conditions(String job) {
        return namespace.field("job/" + job, ".status.conditions[*].type");
    }

    /** Deletes the claim and the pod of a node, which then starts with an empty volume. */
    void deleteVolume(int ordinal) {
        namespace.kubectl("delete", "pvc", "data-rensa-node-" + ordinal, "--wait=false");
        deletePods("statefulset.kubernetes.io/pod-name=rensa-node-" + ordinal);
    }

    /**
     * Deletes the pods with these labels, and waits until they are gone. The wait of kubectl itself can hang, because a
     * StatefulSet gives the new pod the same name.
     */
    void deletePods(String selector) {
        List<String> deleted = namespace.ofPods(selector, ".metadata.uid");
        assertThat(deleted).as("pods with %s", selector).isNotEmpty();
        namespace.kubectl("delete", "pods", "--selector=" + selector, "--wait=false");
        await(
                "the deleted pods are gone",
                () -> Collections.disjoint(deleted, namespace.ofPods(selector, ".metadata.uid")));
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, Duration.ofSeconds(1), namespace::describe, condition);
    }
}
