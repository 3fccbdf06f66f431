package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.network.process.ScriptParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./rensa kind} and {@code ./rensa minikube} do in a cluster that has the images. */
@Tag("cluster")
class ClusterQuickStartIT {

    @TempDir
    Path home;

    @Test
    void shouldPayThroughThePrintedLinesOnNodesThatMine() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            JsonNode status = payAsPrinted(namespace, install(namespace, "mines=yes"), 3);

            assertThat(status.required("consensus").asText()).isEqualTo("work");
            assertThat(namespace.field("configmap/rensa-node", ".data")).contains("probe.hosts=" + podRange(namespace));
            assertThat(run(namespace, "quorum=4").output()).contains("already has a network with no validators");
        }
    }

    @Test
    void shouldPayThroughThePrintedLinesOnValidatorsAndKeepThemInASecondRun() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            install(namespace, "");
            List<String> pods = namespace.ofPods(Installation.PODS, ".metadata.uid");

            JsonNode status = payAsPrinted(namespace, install(namespace, ""), 4);

            assertThat(status.required("consensus").asText()).isEqualTo("quorum");
            assertThat(namespace.ofPods(Installation.PODS, ".metadata.uid"))
                    .hasSize(6)
                    .isEqualTo(pods);
        }
    }

    /** Returns the node's status, which the lines show first. */
    private JsonNode payAsPrinted(Namespace namespace, String output, int nodes) throws IOException {
        String lines = output.lines().filter(line -> line.startsWith("    ")).collect(Collectors.joining("\n"));
        Files.writeString(home.resolve("printed"), "trap 'kill $(jobs -p); wait' EXIT\n" + lines);
        RensaScript.Outcome outcome = ScriptParts.run(home, "", """
            ${RENSA_CLUSTER_EXEC:-} bash -e "$home/printed" >"$home/answers"
            """);
        assertThat(outcome.exitCode()).as(output + outcome.output()).isZero();
        List<JsonNode> answers = new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(Files.readString(home.resolve("answers")))
                .readAll();

        assertThat(answers.getLast().has("recipient"))
                .as("a payment in %s", answers)
                .isTrue();
        String account = "/accounts/" + answers.getLast().required("recipient").asText();
        Installation network = new Installation(namespace);
        network.await(
                "the last node shows the ten coins",
                () -> network.askNode(nodes - 1, account).path("balance").asLong() == 1_000_000_000);
        return answers.getFirst();
    }

    private String install(Namespace namespace, String choice) throws IOException {
        RensaScript.Outcome outcome = run(namespace, choice);
        assertThat(outcome.exitCode())
                .as(() -> outcome.output() + namespace.describe())
                .isZero();
        assertThat(outcome.output()).contains("Every node agrees that B was paid.");
        return outcome.output();
    }

    /** Not every cluster records the ranges of its pods, so this is the one around its DNS. */
    private static String podRange(Namespace namespace) {
        return namespace
                .kubectl(
                        "get",
                        "pods",
                        "--namespace=kube-system",
                        "--selector=k8s-app=kube-dns",
                        "--output=jsonpath={.items[0].status.podIP}")
                .replaceFirst("[0-9]+$", "0/24");
    }

    private RensaScript.Outcome run(Namespace namespace, String choice) throws IOException {
        return ScriptParts.run(home, "console jdk images image-cache local-images local-release", """
            RENSA_TAG=%s namespace=%s quorum='' mines='' %s form=--no-aot base='' deletion=''
            program=test helm=helm kubectl=kubectl helm_options=() context=$(kubectl config current-context)
            local_images_build() { :; }
            build_if_needed() { :; }
            images_program
            local_images_find
            local_release_prepare %s
            local_release_install
            """.formatted(
                        Namespace.TAG, namespace.name(), choice, podRange(namespace)));
    }
}
