package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release on PostgreSQL has all that Helm needs to roll it back to SQLite. */
@Tag("system")
class BackToSqliteTest {

    private static final String CLAIM = """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "%s"},
             "metadata": {"name": "rensa-wallet", "annotations": {"meta.helm.sh/release-name": "%s"},
                          "managedFields": [{"manager": "helm", "fieldsV1": {"f:spec": {"f:%s": {}}}}]},
             "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "7Gi"}}}}""";

    @TempDir
    Path directory;

    /** The API server would fill them in, Helm would leave them, and Recreate forbids them. */
    @ParameterizedTest
    @ValueSource(strings = {"rensa-wallet", "rensa-explorer"})
    void shouldOwnTheFieldsOfARollingUpdate(String name) {
        assertThat(Manifest.texts(Scenario.PRODUCTION.object("Deployment", name).at("/spec/strategy/rollingUpdate")))
                .containsOnlyKeys("maxSurge", "maxUnavailable");
    }

    /** A rollback would try to remove a class that the cluster has chosen, if the manifest named it. */
    @ParameterizedTest
    @CsvSource({"storageClassName, fast", "resources, ''"})
    void shouldKeepTheWalletsFormerClaimInTheReleaseAsItIs(String setByHelm, String storageClass) throws IOException {
        Manifest claim = Scenario.find(
                renderBeside(CLAIM.formatted("Bound", "rensa", setByHelm)), "PersistentVolumeClaim", "rensa-wallet");

        assertThat(claim.at("/spec/resources/requests/storage").asText()).isEqualTo("7Gi");
        assertThat(claim.at("/spec/storageClassName").asText()).isEqualTo(storageClass);
    }

    @ParameterizedTest
    @CsvSource({"Bound, another-release", "Pending, rensa"})
    void shouldLeaveOutAClaimThatHoldsNoDataOfTheRelease(String phase, String release) throws IOException {
        assertThat(renderBeside(CLAIM.formatted(phase, release, "resources")))
                .map(Manifest::kind)
                .doesNotContain("PersistentVolumeClaim");
    }

    private List<Manifest> renderBeside(String claim) throws IOException {
        return new ExistingObject("persistentvolumeclaims/rensa-wallet", claim)
                .render(directory, Scenario.PRODUCTION, "wallet/claim.yaml", "");
    }
}
