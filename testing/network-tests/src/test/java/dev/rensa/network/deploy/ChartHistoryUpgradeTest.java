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

    /** A rollback could delete a claim that belongs to a revision. */
    @Test
    void shouldCreateAMissingClaimOutsideTheRelease() throws IOException {
        List<Manifest> rendered = ExistingObject.CLAIM_LIST.render(directory, HISTORY, "node/claims.yaml", "");

        assertThat(Manifest.texts(
                        Scenario.find(rendered, "PersistentVolumeClaim", CLAIM).at("/metadata/annotations")))
                .containsEntry("helm.sh/hook", "pre-install,pre-upgrade")
                .containsEntry("helm.sh/hook-delete-policy", "hook-failed");
    }

    @ParameterizedTest
    @CsvSource({
        "1Ti, node.history.allBlocksSize=1024Gi",
        "400Gi, ''",
        "20Gi, node.stoppedFrom=4",
        "20Gi, node.stopped=true"
    })
    void shouldLeaveAnExistingClaimAlone(String size, String values) throws IOException {
        assertThat(besideClaim("", size, values, "")).isEmpty();
    }

    /** Helm cannot roll back to a kept object that the present revision lacks. */
    @Test
    void shouldKeepTheClaimOfAnEarlierReleaseAsItIs() throws IOException {
        List<Manifest> rendered = besideClaim("", "400Gi", "", CLAIM);

        Manifest claim = Scenario.find(rendered, "PersistentVolumeClaim", CLAIM);
        assertThat(claim.at("/spec/resources/requests/storage").asText()).isEqualTo("400Gi");
        Manifest list = Scenario.find(rendered, "ConfigMap", "rensa-node-claims");
        assertThat(list.at("/data/claims").asText()).isEqualTo(CLAIM);
    }

    @Test
    void shouldLetOnlyAProtectedClaimLeaveAnEarlierRelease() throws IOException {
        assertThatThrownBy(() -> besideClaim("", "320Gi", "node.history.allBlocksSize=", CLAIM))
                .hasMessageContaining("annotate pvc data-rensa-node-4 helm.sh/resource-policy=keep");
        assertThat(besideClaim("keep", "320Gi", "node.history.allBlocksSize=", CLAIM))
                .isEmpty();
    }

    @Test
    void shouldSayHowToEnlargeAClaim() {
        assertThatThrownBy(() -> besideClaim("", "250G", "", ""))
                .hasMessageContainingAll("--namespace chain patch pvc data-rensa-node-4", "{\"storage\":\"320Gi\"}");
    }

    @Test
    void shouldSayHowToAddTheKeyForTheHold() {
        assertThatThrownBy(() -> holdBesideSecret("node-0.key"))
                .hasMessageContaining("kubectl --namespace chain patch secret points-validators --patch");
        assertThatCode(() -> holdBesideSecret("hold-key")).doesNotThrowAnyException();
    }

    private List<Manifest> besideClaim(String policy, String size, String values, String listed) throws IOException {
        ExistingObject list = new ExistingObject("configmaps/rensa-node-claims", """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"claims": "%s"}}""".formatted(listed));

        String claim = """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"name": "data-rensa-node-4",
                          "annotations": {"helm.sh/resource-policy": "%s"}},
             "spec": {"resources": {"requests": {"storage": "%s"}}}}""".formatted(policy, size);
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
