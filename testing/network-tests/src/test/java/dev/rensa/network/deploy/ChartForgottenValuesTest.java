package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade lacks values that the installation had. */
@Tag("system")
class ChartForgottenValuesTest {

    private static final Scenario DEFAULT = new Scenario("default");
    private static final Scenario QUORUM = new Scenario("quorum");
    private static final String REFUSAL = "would switch it to the development network";
    private static final ExistingObject CLAIM = new ExistingObject("persistentvolumeclaims/data-rensa-node-0", """
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}""");

    @TempDir
    Path directory;

    @Test
    void shouldKeepTheGenesisOfAProductionNetworkEvenWithoutClaims() {
        assertThatThrownBy(() -> upgrade(QUORUM.objects(), "node.replicas=5"))
                .hasMessageContainingAll(REFUSAL, "--reset-then-reuse-values", "--namespace chain get values rensa");
    }

    @Test
    void shouldKeepTheGenesisOfATestNetworkUntilItsClaimsAreDeleted() throws IOException {
        List<Manifest> installed = QUORUM.render("--set=production=false");

        assertThatThrownBy(() -> upgrade(installed, "", CLAIM)).hasMessageContaining(REFUSAL);
        assertThat(upgrade(installed, "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genesis.document=a",
                "genesis.existingConfigMap=other",
                "node.jvmOptions=-Drensa.genesis-file=/own/genesis.json",
                "node.extraEnvFrom[0].configMapRef.name=own"
            })
    void shouldAcceptAGenesisFromAnotherSource(String values) throws IOException {
        assertThat(upgrade(QUORUM.objects(), values, CLAIM)).isEmpty();
    }

    @Test
    void shouldUpgradeTheDevelopmentNetwork() throws IOException {
        assertThat(upgrade(DEFAULT.objects(), "", CLAIM)).isEmpty();
    }

    @Test
    void shouldFindOnlyItsOwnNodesUnderAForgottenName() throws IOException {
        String nodes = Scenario.find(QUORUM.render("--set=fullnameOverride=points"), "ConfigMap", "points-node")
                .tree()
                .toString();

        assertThatThrownBy(() -> upgradeBeside(nodes)).hasMessageContaining(REFUSAL);
        assertThat(upgradeBeside(nodes.replace("instance\":\"rensa", "instance\":\"other")))
                .isEmpty();
        assertThat(upgradeBeside(nodes.replace("chart\":\"rensa", "chart\":\"rensa-alias")))
                .isEmpty();
    }

    /** Helm could not roll back to the record if it left the release. */
    @Test
    void shouldKeepTheRecordOfTheInstallationWithoutValidators() throws IOException {
        ExistingObject kept = new ExistingObject("configmaps/rensa-installation", """
            {"apiVersion": "v1", "kind": "ConfigMap",
             "metadata": {"annotations": {"meta.helm.sh/release-name": "rensa"}},
             "data": {"network": "ab", "new-network": "false"}}""");

        List<Manifest> rendered = kept.render(directory, DEFAULT, "node/installation.yaml", "");

        Manifest installation = Scenario.find(rendered, "ConfigMap", "rensa-installation");
        assertThat(Manifest.texts(installation.at("/data")))
                .containsEntry("network", "ab")
                .containsEntry("new-network", "false");
    }

    private List<Manifest> upgrade(List<Manifest> installed, String values, ExistingObject... others)
            throws IOException {
        Manifest nodes = Scenario.find(installed, "ConfigMap", "rensa-node");
        return new ExistingObject("configmaps/rensa-node", nodes.tree().toString())
                .render(directory, DEFAULT, "genesis-checks.yaml", values, others);
    }

    private List<Manifest> upgradeBeside(String configMap) throws IOException {
        String list = """
            {"apiVersion": "v1", "kind": "ConfigMapList", "items": [%s]}""".formatted(configMap);
        return new ExistingObject("configmaps", list).render(directory, DEFAULT, "genesis-checks.yaml", "");
    }
}
