package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the chart lets validators without blocks begin a ledger. */
@Tag("system")
class ChartFirstStartTest {

    private static final Scenario QUORUM = new Scenario("quorum");
    private static final String OTHER_GENESIS = "genesis.networkHash=" + "ab".repeat(32);
    private static final ExistingObject RUNNING = new ExistingObject("statefulsets/rensa-node", """
            {"apiVersion": "apps/v1", "kind": "StatefulSet", "status": {"readyReplicas": 4}}""");

    @TempDir
    Path directory;

    @Test
    void shouldCallANetworkNewOnlyAtItsFirstInstallation() throws IOException {
        List<Manifest> first = render(false, "");
        ObjectNode installed = record(first).tree().deepCopy();
        installed
                .withObject("/metadata/annotations")
                .put("meta.helm.sh/release-name", "rensa")
                .put("meta.helm.sh/release-namespace", "chain");
        ExistingObject kept = new ExistingObject("configmaps/rensa-installation", installed.toString());

        assertThat(isNew(first)).isEqualTo("true");
        assertThat(record(first)
                        .at("/metadata/annotations/helm.sh~1resource-policy")
                        .asText())
                .isEqualTo("keep");
        assertThat(isNew(render(false, "", kept))).isEqualTo("false");
        assertThat(isNew(render(false, OTHER_GENESIS, kept))).isEqualTo("true");
        assertThat(isNew(render(true, "", kept))).isEmpty();
        assertThat(isNew(render(true, "", kept, RUNNING))).isEqualTo("false");
        assertThat(render(true, "")).map(Manifest::name).doesNotContain("rensa-installation");
    }

    @Test
    void shouldLeaveItToTheUserWithoutAViewOfTheCluster() {
        List<Manifest> disposable = QUORUM.render("--set=node.config.rensa\\.new-network=true");

        assertThat(isNew(QUORUM.objects())).isEqualTo("false");
        assertThat(isNew(QUORUM.render("--is-upgrade"))).isEqualTo("false");
        assertThat(isNew(disposable)).isEqualTo("true");
        assertThat(disposable).noneMatch(ChartFirstStartTest::isMark);
    }

    @Test
    void shouldEndTheFirstStartOfItsOwnNetworkBeforeARollback() throws IOException {
        Manifest mark = render(false, "").stream()
                .filter(ChartFirstStartTest::isMark)
                .findFirst()
                .orElseThrow();
        JsonNode pod = QUORUM.object("StatefulSet", "rensa-node").pod();

        assertThat(mark.at("/data/new-network").asText()).isEqualTo("false");
        assertThat(pod.findValues("configMapKeyRef"))
                .allMatch(source -> source.path("optional").asBoolean())
                .map(source -> source.path("name").asText())
                .containsExactly("rensa-installation", mark.name());
        assertThat(render(false, OTHER_GENESIS)).map(Manifest::name).doesNotContain(mark.name());
        assertThat(Scenario.find(QUORUM.render("--is-upgrade"), "StatefulSet", "rensa-node")
                        .pod())
                .isEqualTo(pod);
    }

    @ParameterizedTest
    @CsvSource({"'',_PROD_RENSA_NEW_NETWORK", "node.config.quarkus\\.profile=staging,_STAGING_RENSA_NEW_NETWORK"})
    void shouldGiveTheMarkOfARollbackToTheActiveProfile(String values, String variable) {
        assertThat(Scenario.find(QUORUM.render("--set=" + values), "StatefulSet", "rensa-node")
                        .pod()
                        .findValuesAsText("name"))
                .contains(variable);
    }

    private List<Manifest> render(boolean isUpgrade, String values, ExistingObject... existing) throws IOException {
        return ExistingObject.CLAIM_LIST.render(
                isUpgrade, directory, QUORUM, "node/installation.yaml", values, existing);
    }

    private static boolean isMark(Manifest object) {
        return object.at("/metadata/annotations/helm.sh~1hook").asText().equals("pre-rollback");
    }

    private static Manifest record(List<Manifest> objects) {
        return Scenario.find(objects, "ConfigMap", "rensa-installation");
    }

    private static String isNew(List<Manifest> objects) {
        return record(objects).at("/data/new-network").asText();
    }
}
