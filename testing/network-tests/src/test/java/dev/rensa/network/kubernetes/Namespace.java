package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** A namespace of its own in the cluster that {@code KUBECONFIG} names, with kubectl and helm from the path. */
final class Namespace implements AutoCloseable {

    static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    /** Tag of the images that {@code ./rensa test cluster} has built and loaded. */
    static final String TAG = System.getProperty("cluster.tag", "");

    private static final RensaScript PROGRAM = RensaScript.at(Path.of("/usr/bin/env"));

    private final String name;

    Namespace(String name) {
        this.name = name;
    }

    /** Creates one with a random name. Skips the test if there is no cluster. */
    static Namespace create() {
        assumeTrue(!TAG.isEmpty(), "Tests on a cluster are skipped. Set KUBECONFIG and run ./rensa test cluster.");
        Namespace namespace =
                new Namespace("rensa-test-" + UUID.randomUUID().toString().substring(0, 8));
        namespace.createRestricted();
        return namespace;
    }

    /** Creates it, and enforces the restricted Pod Security Standard in it. */
    void createRestricted() {
        kubectl("create", "namespace", name);
        kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");
    }

    String name() {
        return name;
    }

    /** The output of a program that must succeed. */
    static String run(String... command) {
        RensaScript.Outcome outcome = PROGRAM.run(command);
        assertThat(outcome.succeeded())
                .as("%s: %s", List.of(command), outcome.output())
                .isTrue();
        return outcome.output().strip();
    }

    String kubectl(String... arguments) {
        return run(command("kubectl", arguments));
    }

    RensaScript.Outcome tryKubectl(String... arguments) {
        return PROGRAM.run(command("kubectl", arguments));
    }

    String helm(String... arguments) {
        RensaScript.Outcome outcome = PROGRAM.run(command("helm", arguments));
        assertThat(outcome.succeeded()).as(() -> outcome.output() + describe()).isTrue();
        return outcome.output();
    }

    void apply(String manifest) {
        RensaScript.Outcome outcome = PROGRAM.runAnswering(manifest, command("kubectl", "apply", "--filename=-"));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }

    void createSecret(String secret, String key, String value) {
        kubectl("create", "secret", "generic", secret, "--from-literal=" + key + "=" + value);
    }

    /** Starts a pod that runs a shell script and has the label {@code role=<pod>}. */
    void startPod(String pod, String repository, String script) {
        apply("""
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {role: %s}}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: main
                  image: %s:%s
                  command: [bash, -c, %s]
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """.formatted(pod, pod, repository, TAG, new TextNode(script)));
        kubectl("wait", "--for=condition=Ready", "pod/" + pod, "--timeout=3m");
    }

    /** One field of an object, such as {@code service/rensa-seed}. */
    String field(String object, String field) {
        return kubectl("get", object, "--output=jsonpath={" + field + "}");
    }

    /** One field of each pod with these labels. */
    List<String> ofPods(String selector, String field) {
        return kubectl(
                        "get",
                        "pods",
                        "--selector=" + selector,
                        "--output=jsonpath={range .items[*]}{" + field + "}{\"\\n\"}{end}")
                .lines()
                .toList();
    }

    /** Pods and the ends of their logs, for the message of a failure. */
    String describe() {
        return "\n" + tryKubectl("get", "pods", "--output=wide").output()
                + tryKubectl("logs", "--selector=app.kubernetes.io/part-of=rensa", "--prefix", "--tail=12")
                        .output();
    }

    private String[] command(String program, String... arguments) {
        return Stream.concat(Stream.of(program, "--namespace=" + name), Stream.of(arguments))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        kubectl("delete", "namespace", name, "--wait=false");
    }
}
