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
        assertThat(besideClaim(release, size, values))
                .map(claim -> claim.at("/spec/resources/requests/storage").asText())
                .containsExactly(size);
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
        String claim = """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"name": "data-rensa-node-4", "annotations": {"meta.helm.sh/release-name": "%s"}},
             "spec": {"resources": {"requests": {"storage": "%s"}}}}""".formatted(release, size);
        return new ExistingObject("persistentvolumeclaims/data-rensa-node-4", claim)
                .render(directory, HISTORY, "node/claims.yaml", values);
    }

    private void holdBesideSecret(String key) throws IOException {
        String secret = """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "points-validators"}, "data": {"%s": "YQ=="}}
            """.formatted(key);
        new ExistingObject("secrets/points-validators", secret)
                .render(directory, HISTORY, "checks.yaml", "backup.hold=true");
    }
}
