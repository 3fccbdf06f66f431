package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A release that is upgraded, or rolled back, asks for nothing that Kubernetes forbids to change. */
@Tag("system")
class UpgradeTest {

    /** Of a StatefulSet's spec, all that may change; of the rest a server refuses every change. */
    private static final Set<String> CHANGEABLE = Set.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");

    @TempDir
    Path newer;

    @BeforeEach
    void makeTheNextVersion() throws IOException {
        try (Stream<Path> files = Files.walk(KubeTools.CHART)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = newer.resolve(KubeTools.CHART.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace("0.9.0-SNAPSHOT", "9.8.7"));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dev.rensa.network.deploy.Scenario#all")
    void shouldLeaveAloneWhatCannotChange(Scenario scenario) {
        List<Manifest> upgraded = scenario.renderFrom(newer);

        assertThat(upgraded)
                .map(Manifest::toString)
                .isEqualTo(scenario.objects().stream().map(Manifest::toString).toList());
        for (Manifest before : scenario.objects()) {
            Manifest after = Scenario.find(upgraded, before.kind(), before.name());
            assertThat(fixed(after)).as(before.toString()).isEqualTo(fixed(before));
        }
        assertThat(Scenario.find(upgraded, "StatefulSet", "rensa-node")
                        .at("/metadata/labels/app.kubernetes.io~1version")
                        .asText())
                .isEqualTo("9.8.7");
    }

    @Test
    void shouldTakeOtherValuesWithoutANewRelease() {
        List<Manifest> changed = Scenario.DEFAULT.render(
                "--set", "node.replicas=7,image.tag=9.8.7,node.mining.mode=on-demand,commonLabels.team=chain",
                "--set",
                        "wallet.config.rensa\\.wallet\\.confirmations=12,production=false,networkPolicy.enabled=false");

        for (Manifest before : Scenario.DEFAULT.objects()) {
            if (changed.stream().anyMatch(it -> it.toString().equals(before.toString()))) {
                assertThat(fixed(Scenario.find(changed, before.kind(), before.name())))
                        .as(before.toString())
                        .isEqualTo(fixed(before));
            }
        }
    }

    /** With {@code --reuse-values}, an older chart's defaults have the first value, or lack the others. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        node.tls.required=false                               | add --set node.tls.required=null
        signIn=null,members=null,backup=null                  | Use --reset-then-reuse-values
        node.config.rensa\\.peer\\.tls\\.required=true        | in node.config was removed in 0.9. Delete it, because every link
        node.config.rensa\\.discovery\\.static-enabled=false  | also delete rensa.discovery.static
        node.jvmOptions=-Drensa.discovery.dns.enabled=false   | set node.discovery.dns.enabled=false
        node.extraEnv[0].name=RENSA_DISCOVERY_PROBE_ENABLED   | also delete node.discovery.probe.cidrs
        wallet.config.rensa\\.wallet\\.shared-earnings=true   | earnings are always shared
        wallet.config.rensa\\.wallet\\.packing\\.after=1h     | it had no effect
        """)
    void shouldNameTheUpgradeStepOfOldValues(String values, String step) {
        var answer = KubeTools.helm("template", "rensa", KubeTools.CHART.toString(), "--set", values);

        assertThat(answer.exitCode()).isNotZero();
        assertThat(answer.errors()).contains(step, "docs/operate/upgrades.md#upgrade-to-09");
    }

    @Test
    void shouldTakeNullForARemovedValue() {
        assertThat(Scenario.DEFAULT.render("--set", "node.tls.required=null"))
                .hasSameSizeAs(Scenario.DEFAULT.objects());
    }

    /** What of an object must be the same for ever. */
    private static JsonNode fixed(Manifest object) {
        ObjectNode spec = object.at("/spec") instanceof ObjectNode present
                ? present.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        return switch (object.kind()) {
            case "StatefulSet" -> spec.without(CHANGEABLE);
            case "Deployment" -> spec.path("selector");
            case "Service" -> spec.path("clusterIP");
            case "PersistentVolumeClaim" -> spec;
            default -> JsonNodeFactory.instance.missingNode();
        };
    }
}
