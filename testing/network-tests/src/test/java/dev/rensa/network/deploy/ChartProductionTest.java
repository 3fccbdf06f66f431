package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.KubeTools.CHART;
import static dev.rensa.network.deploy.KubeTools.helm;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code production: true} refuses. Each case changes the safe values of the example for a quorum network. */
@Tag("system")
class ChartProductionTest {

    private static final Scenario QUORUM = new Scenario("quorum");
    private static final String CHECKS = "checks-production.yaml";
    private static final String INGRESS = "networkPolicy.enabled=false,ingress.enabled=true,";
    private static final String GATEWAY =
            "networkPolicy.enabled=false,httpRoute.enabled=true,httpRoute.parentRefs[0].name=g,";
    private static final String SIGN_IN = "signIn.enabled=true,signIn.issuer=https://i.org,signIn.existingSecret=s,"
            + "signIn.signOutUrl=https://i.org/out,signIn.hosts.wallet=w.org,";
    private static final String NO_VALIDATORS = "node.validators.existingSecret=,node.validators.ownAdminKeys=false";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mining | genesis.existingConfigMap=,genesis.document=\\{\"name\":\"quorum\"\\}",
                "mining | " + NO_VALIDATORS,
                "noLedgerBackup | backup.existingClaim=",
                "noWalletBackup | wallet.backup.existingClaim=",
                "noWalletBackup | wallet.backup.existingClaim=rensa-wallet",
                "routeWithoutTls | " + INGRESS + "ingress.hosts.wallet=w.org",
                "routeWithoutTls | " + GATEWAY + "httpRoute.hosts.wallet=w.org",
                "routeWithoutTls | " + GATEWAY
                        + "httpRoute.hosts.wallet=w.org,httpRoute.parentRefs[0].sectionName=http",
                "routeWithoutTls | " + GATEWAY + "httpRoute.hosts.wallet=w.org,httpRoute.parentRefs[0].sectionName=web",
                "routeWithoutTls | " + GATEWAY
                        + "httpRoute.hosts.wallet=w.org,httpRoute.parentRefs[0].sectionName=https-redirect",
                "routeWithoutTls | wallet.service.type=LoadBalancer",
                "routeWithoutTls | node.service.type=NodePort,allowUnsafe.ledgerWithoutSignIn=true",
                "routeWithoutTls | " + SIGN_IN + "wallet.tls.existingSecret=t",
                "ledgerWithoutSignIn | " + INGRESS + "ingress.tlsSecret=t,ingress.hosts.explorer=e.org",
                "ledgerWithoutSignIn | " + INGRESS + "ingress.tlsSecret=t,ingress.hosts.node=n.org",
                "ledgerWithoutSignIn | " + GATEWAY + "httpRoute.parentRefs[0].port=443,httpRoute.hosts.node=n.org",
                "ledgerWithoutSignIn | explorer.service.type=NodePort,explorer.tls.existingSecret=t"
            })
    void shouldRefuseARiskUnlessAValueNamesIt(String risk, String values) {
        assertThat(render(values).errors()).containsOnlyOnce("accept the risk").contains("allowUnsafe." + risk);

        render(values + ",allowUnsafe." + risk + "=true").orFail();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NO_VALIDATORS + ",node.mining.enabled=false",
                INGRESS + "ingress.tlsSecret=t,ingress.hosts.wallet=w.org",
                GATEWAY + "httpRoute.parentRefs[0].sectionName=https,httpRoute.hosts.wallet=w.org",
                GATEWAY + "httpRoute.parentRefs[0].sectionName=websecure,httpRoute.hosts.wallet=w.org",
                "node.validators.ownAdminKeys=false,node.admin.existingSecret=shared",
                SIGN_IN + "wallet.tls.existingSecret=t,signIn.tlsSecret=t",
                "wallet.service.type=LoadBalancer,wallet.tls.existingSecret=t",
                "wallet.enabled=false,wallet.backup.existingClaim=,wallet.persistence.size=",
                "wallet.persistence.existingClaim=own,wallet.persistence.size=",
                "explorer.postgresql.enabled=true,explorer.postgresql.existingSecret=p,explorer.persistence.size="
            })
    void shouldAcceptWhatIsSafe(String values) {
        render(values).orFail();
    }

    @Test
    void shouldListEverythingThatIsMissingAtOnce() {
        String values = "node.persistence.size=,wallet.persistence.size=,explorer.persistence.size=,"
                + "backup.existingClaim=,wallet.admin.existingSecret=,node.validators.ownAdminKeys=false";

        assertThat(render(values).errors())
                .containsPattern("node.persistence.size is missing.* use 10Gi")
                .containsPattern("wallet.persistence.size is missing.* use 1Gi")
                .containsPattern("explorer.persistence.size is missing.* use 5Gi")
                .contains("backup.existingClaim", "wallet.admin.existingSecret", "node.validators.ownAdminKeys");
    }

    @Test
    void shouldNameTheSizeOfAnInstalledVolume() {
        ExistingObject claim = new ExistingObject("persistentvolumeclaims/rensa-wallet", """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "spec": {"resources": {"requests": {"storage": "7Gi"}}}}""");

        assertThatThrownBy(() -> claim.render(directory, QUORUM, CHECKS, "wallet.persistence.size="))
                .hasMessageContaining("wallet.persistence.size is missing. Set it to 7Gi");
    }

    @Test
    void shouldNameTheSizeOfTheNodesAndNotThatOfAnArchive() {
        ExistingObject archive = new ExistingObject("persistentvolumeclaims/data-rensa-node-0", """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "spec": {"resources": {"requests": {"storage": "500Gi"}}}}""");
        ExistingObject nodes = new ExistingObject(
                "statefulsets/rensa-node",
                Scenario.DEFAULT.object("StatefulSet", "rensa-node").tree().toString());

        assertThatThrownBy(() -> archive.render(directory, QUORUM, CHECKS, "node.persistence.size=", nodes))
                .hasMessageContaining("node.persistence.size is missing. Set it to 10Gi");
    }

    @Test
    void shouldReadTheGenesisInTheCluster() {
        ExistingObject genesis = new ExistingObject("configmaps/points-genesis", """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"genesis.json": "{}"}}""");

        assertThatThrownBy(() -> genesis.render(directory, QUORUM, CHECKS, ""))
                .hasMessageContaining("The genesis has no validators");
    }

    @Test
    void shouldNameTheStepsOfAnotherSizeForTheNodes() throws IOException {
        ExistingObject nodes = new ExistingObject(
                "statefulsets/rensa-node",
                Scenario.DEFAULT.object("StatefulSet", "rensa-node").tree().toString());

        assertThatThrownBy(() -> upgrade(nodes, "16Gi"))
                .hasMessageContainingAll("node.persistence.size=10Gi", "kubernetes.md#a-larger-volume");
        assertThat(upgrade(nodes, "10240Mi")).isEmpty();
    }

    private List<Manifest> upgrade(ExistingObject nodes, String size) throws IOException {
        return ExistingObject.CLAIM_LIST.render(
                directory, QUORUM, "node/size-check.yaml", "node.persistence.size=" + size, nodes);
    }

    private static KubeTools.Answer render(String values) {
        return helm(
                "template",
                "rensa",
                CHART.toString(),
                "--api-versions=gateway.networking.k8s.io/v1",
                "--values=" + QUORUM.values(),
                "--set=" + values);
    }
}
