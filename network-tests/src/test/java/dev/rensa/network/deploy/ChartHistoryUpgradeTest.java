package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The size of all blocks and the hold come to an installation whose claims and Secrets exist. */
@Tag("system")
class ChartHistoryUpgradeTest {

    private static final Scenario HISTORY = new Scenario("history");
    private static final String CLAIM = "data-rensa-node-4";

    @TempDir
    Path directory;

    /** Helm would delete a claim of the StatefulSet if it left the release. */
    @ParameterizedTest
    @CsvSource({
        "rensa, 1Ti,   node.history.allBlocksSize=1024Gi",
        "rensa, 300Gi, ''",
        "'',    20Gi,  node.stoppedFrom=4",
        "'',    20Gi,  node.stopped=true"
    })
    void shouldKeepAClaimAsItIs(String release, String size, String values) throws IOException {
        List<Manifest> rendered = besideClaim(release, size, values);

        Manifest claim = Scenario.find(rendered, "PersistentVolumeClaim", CLAIM);
        assertThat(claim.at("/spec/resources/requests/storage").asText()).isEqualTo(size);
        Manifest list = Scenario.find(rendered, "ConfigMap", "rensa-node-claims");
        assertThat(list.at("/data/claims").asText()).isEqualTo(CLAIM);
    }

    @Test
    void shouldLetOnlyAProtectedClaimLeaveTheRelease() throws IOException {
        assertThatThrownBy(() -> besideClaim("", "20Gi", "node.history.allBlocksSize="))
                .hasMessageContaining("annotate pvc data-rensa-node-4 helm.sh/resource-policy=keep");
        assertThat(besideClaim("rensa", "240Gi", "node.history.allBlocksSize=")).isEmpty();
    }

    /** Helm would refuse the upgrade with which an import begins. */
    @Test
    void shouldNotAddTheOldClaimOfAStoppedPod() throws IOException {
        assertThat(besideClaim("", "20Gi", "node.stoppedFrom=4", "")).isEmpty();
    }

    @Test
    void shouldSayHowToAdoptAndEnlargeAClaim() {
        assertThatThrownBy(() -> besideClaim("", "240Gi", ""))
                .hasMessageContainingAll("patch pvc data-rensa-node-4", "\"meta.helm.sh/release-name\":\"rensa\"")
                .hasMessageNotContaining("\"storage\"");
        assertThatThrownBy(() -> besideClaim("rensa", "250G", "")).hasMessageContaining("{\"storage\":\"240Gi\"}");
    }

    @Test
    void shouldSayHowToAddTheKeyForTheHold() {
        assertThatThrownBy(() -> holdBesideSecret("node-0.key"))
                .hasMessageContaining("kubectl --namespace chain patch secret points-validators --patch");
        assertThatCode(() -> holdBesideSecret("hold-key")).doesNotThrowAnyException();
    }

    private List<Manifest> besideClaim(String release, String size, String values) throws IOException {
        return besideClaim(release, size, values, CLAIM);
    }

    private List<Manifest> besideClaim(String release, String size, String values, String listed) throws IOException {
        ExistingObject list = new ExistingObject("configmaps/rensa-node-claims", """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"claims": "%s"}}""".formatted(listed));
        String policy = release.isEmpty() ? "" : "keep";
        String claim = """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"name": "data-rensa-node-4",
                          "annotations": {"meta.helm.sh/release-name": "%s", "helm.sh/resource-policy": "%s"}},
             "spec": {"resources": {"requests": {"storage": "%s"}}}}""".formatted(release, policy, size);
        return new ExistingObject("persistentvolumeclaims/data-rensa-node-4", claim)
                .render(directory, HISTORY, "node/claims.yaml", values, list);
    }

    private void holdBesideSecret(String key) throws IOException {
        String secret = """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "points-validators"}, "data": {"%s": "YQ=="}}
            """.formatted(key);
        new ExistingObject("secrets/points-validators", secret)
                .render(directory, HISTORY, "checks.yaml", "backup.hold=true");
    }
}
