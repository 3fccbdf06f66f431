package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The keys, the genesis and the backup of a quorum network in the chart. */
@Tag("system")
class ChartQuorumTest {

    private static final Scenario QUORUM = new Scenario("quorum");

    @Test
    void shouldMountOnlyTheKeysWithTheNumberOfThePod() {
        JsonNode pod = QUORUM.object("StatefulSet", "rensa-node").pod().path("spec");
        JsonNode container = pod.at("/containers/0");

        assertThat(named(container.path("volumeMounts"), "validators")
                        .path("subPathExpr")
                        .asText())
                .isEqualTo("$(POD_INDEX)");
        assertThat(named(container.path("env"), "RENSA_KEY_FILE").path("value").asText())
                .isEqualTo("/etc/rensa/validators/node-$(POD_INDEX).key");
        JsonNode sources = named(pod.path("volumes"), "validators").at("/projected/sources");
        assertThat(sources.at("/0/secret").has("optional"))
                .as("a pod waits for a missing Secret")
                .isFalse();
        assertThat(elements(sources.at("/1/secret/items")))
                .filteredOn(item -> item.path("path").asText().startsWith("1/"))
                .map(item -> item.path("key").asText())
                .containsExactly("node-1.key", "node-1.admin-key");
    }

    @Test
    void shouldGiveTheValidatorsSecretToNoOtherPodAndToNoVariable() {
        assertThat(QUORUM.objects())
                .filteredOn(object -> object.tree().toString().contains("points-validators"))
                .singleElement()
                .satisfies(
                        nodes -> assertThat(nodes.pod().at("/spec/containers").toString())
                                .doesNotContain("points-validators"));
    }

    @Test
    void shouldRestartNoValidatorForANewFollower() {
        assertThat(Scenario.find(QUORUM.render("--set", "node.replicas=9"), "StatefulSet", "rensa-node")
                        .pod())
                .isEqualTo(QUORUM.object("StatefulSet", "rensa-node").pod());
    }

    @Test
    void shouldMountAllPartsOfALargeGenesisAndPinItsHash() {
        String hash = "ab".repeat(32);
        List<Manifest> objects = QUORUM.render("--set", "genesis.parts=2,genesis.networkHash=" + hash);

        JsonNode volumes =
                Scenario.find(objects, "StatefulSet", "rensa-node").pod().at("/spec/volumes");
        assertThat(named(volumes, "genesis").path("projected").findValuesAsText("name"))
                .containsExactly("points-genesis-0", "points-genesis-1");
        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.genesis-file", "/etc/rensa/genesis")
                .containsEntry("rensa.network-hash", hash);
    }

    @Test
    void shouldLetTheBackupReachTheNodes() {
        JsonNode labels = QUORUM.object("CronJob", "rensa-backup").pod().at("/metadata/labels");

        assertThat(elements(QUORUM.object("NetworkPolicy", "rensa-node").at("/spec/ingress/1/from")))
                .anySatisfy(from -> assertThat(Manifest.texts(labels))
                        .containsAllEntriesOf(Manifest.texts(from.at("/podSelector/matchLabels"))));
    }

    @Test
    void shouldOfferARestoreIntoTheFirstNodesClaimAndNeverStartIt() {
        JsonNode offered = QUORUM.object("ConfigMap", "rensa-backup").at("/data");
        List<Manifest> restore = Manifest.allOf(offered.path("restore").asText());
        restore.forEach(KubernetesModel::parse);
        Manifest.allOf(offered.path("verify").asText()).forEach(KubernetesModel::parse);

        assertThat(Scenario.find(restore, "PersistentVolumeClaim", "data-rensa-node-0")
                        .at("/spec"))
                .isEqualTo(QUORUM.object("StatefulSet", "rensa-node").at("/spec/volumeClaimTemplates/0/spec"));
        assertThat(Scenario.find(restore, "Job", "rensa-restore").pod().findValuesAsText("claimName"))
                .containsExactly("points-backup", "data-rensa-node-0");
        assertThat(QUORUM.objects()).map(Manifest::kind).doesNotContain("Job");
    }

    @Test
    void shouldBackUpTheWalletBesideItAndRestoreItWhileItIsStopped() {
        Manifest wallet = QUORUM.object("Deployment", "rensa-wallet");
        JsonNode backup = QUORUM.object("CronJob", "rensa-wallet-backup").pod();
        Manifest restore = Manifest.allOf(QUORUM.object("ConfigMap", "rensa-wallet-backup")
                        .at("/data/restore")
                        .asText())
                .getFirst();
        KubernetesModel.parse(restore);

        assertThat(backup.at("/spec/affinity/podAffinity").findValue("labelSelector"))
                .isEqualTo(wallet.at("/spec/selector"));
        assertThat(restore.pod().findValue("podAffinity")).isNull();
        assertThat(List.of(backup, restore.pod())).allSatisfy(job -> {
            assertThat(job.at("/spec/containers/0/env")).isEqualTo(wallet.pod().at("/spec/containers/0/env"));
            assertThat(job.findValuesAsText("claimName")).containsExactly("rensa-wallet", "points-wallet-backup");
        });
    }

    @Test
    void shouldGiveTheTrustedBlockToWalletAndExplorer() {
        String block = "7:" + "ab".repeat(32);
        List<Manifest> objects = QUORUM.render("--set-string", "node.config.rensa\\.trusted-block=" + block);

        assertThat(objects)
                .filteredOn(object -> object.kind().equals("Deployment"))
                .flatMap(object ->
                        elements(object.pod().at("/spec/containers/0/env")).toList())
                .filteredOn(variable -> variable.path("value").asText().equals(block))
                .map(variable -> variable.path("name").asText())
                .containsExactlyInAnyOrder("RENSA_WALLET_TRUSTED_BLOCK", "RENSA_EXPLORER_TRUSTED_BLOCK");
    }

    @Test
    void shouldGiveTheTrustedBlockToTheBackup() {
        String block = "7:" + "ab".repeat(32) + ":1772370000000000";
        List<Manifest> objects = QUORUM.render("--set-string", "node.config.rensa\\.trusted-block=" + block);
        JsonNode variables =
                Scenario.find(objects, "CronJob", "rensa-backup").pod().at("/spec/containers/0/env");

        assertThat(named(variables, "RENSA_TRUSTED_BLOCK").path("value").asText())
                .isEqualTo(block);
    }

    @Test
    void shouldAnnotateThePodsOfAllBackupJobs() {
        List<Manifest> objects = QUORUM.render("--set-string", "backup.podAnnotations.sidecar=off");
        JsonNode offered = Scenario.find(objects, "ConfigMap", "rensa-backup").at("/data");

        assertThat(List.of(
                        Scenario.find(objects, "CronJob", "rensa-backup"),
                        Scenario.find(Manifest.allOf(offered.path("verify").asText()), "Job", "rensa-verify"),
                        Scenario.find(Manifest.allOf(offered.path("restore").asText()), "Job", "rensa-restore")))
                .map(job -> job.pod().at("/metadata/annotations/sidecar").asText())
                .containsOnly("off");
    }

    @Test
    void shouldArmTheValidatorsOnlyOnRequest() {
        List<Manifest> armed = QUORUM.render("--set", "node.validators.armRules=2");

        assertThat(Scenario.find(armed, "ConfigMap", "rensa-node")
                        .at("/data/application.properties")
                        .asText())
                .contains("rensa.arm-rules=2");
        assertThat(QUORUM.object("ConfigMap", "rensa-node").tree().toString()).doesNotContain("arm-rules");
    }

    @Test
    void shouldLetTheUserSayThatTheNetworkIsNotNew() {
        List<Manifest> objects = QUORUM.render("--set", "node.config.rensa\\.new-network=false");

        assertThat(Scenario.find(objects, "StatefulSet", "rensa-node").pod().findValuesAsText("name"))
                .as("a variable would override the setting")
                .contains("RENSA_KEY_FILE")
                .doesNotContain("RENSA_NEW_NETWORK", "_PROD_RENSA_NEW_NETWORK");
    }

    @Test
    void shouldNotRepeatTheVariableThatSaysThatTheNetworkIsNotNew() {
        List<Manifest> objects =
                QUORUM.render("--set-string", "node.extraEnv[0].name=RENSA_NEW_NETWORK,node.extraEnv[0].value=false");

        assertThat(Scenario.find(objects, "StatefulSet", "rensa-node").pod().findValuesAsText("name"))
                .containsOnlyOnce("RENSA_NEW_NETWORK");
    }

    @Test
    void shouldRecogniseAReinstallationAlthoughTheValuesCallTheNetworkNew() {
        List<Manifest> objects = QUORUM.render("--set", "node.config.rensa\\.new-network=true");

        assertThat(Scenario.find(objects, "StatefulSet", "rensa-node").pod().findValuesAsText("name"))
                .contains("RENSA_NEW_NETWORK");
    }

    @Test
    void shouldKeepArgoFromPruningWhatHelmKeepsAndWhatARestoreCreates() {
        Stream<Manifest> kept = QUORUM.objects().stream()
                .filter(object -> object.at("/metadata/annotations").has("helm.sh/resource-policy"));

        assertThat(Stream.concat(kept, offered(QUORUM.objects())))
                .hasSize(6)
                .map(object -> object.at("/metadata/annotations/argocd.argoproj.io~1sync-options")
                        .asText())
                .containsOnly("Prune=false,Delete=false");
    }

    @Test
    void shouldBringAllJobsThatShareAClaimToOneMachine() {
        List<Manifest> objects = QUORUM.render(
                "--set", "node.history.keepAll={4},wallet.backup.existingClaim=points-backup",
                "--set", "wallet.postgresql.enabled=true,wallet.postgresql.existingSecret=database");
        List<JsonNode> pods = Stream.concat(objects.stream(), offered(objects))
                .map(Manifest::pod)
                .filter(pod -> pod.findValuesAsText("claimName").contains("points-backup"))
                .toList();
        List<JsonNode> components = pods.stream()
                .map(pod -> pod.at("/metadata/labels/app.kubernetes.io~1component"))
                .toList();

        assertThat(pods)
                .hasSize(8)
                .allSatisfy(pod -> assertThat(
                                elements(pod.at("/spec/affinity/podAffinity").findPath("values")))
                        .containsAll(components));
    }

    /** The objects that an operator creates from the ConfigMaps of both backups. */
    private static Stream<Manifest> offered(List<Manifest> objects) {
        return Stream.of("rensa-backup", "rensa-wallet-backup")
                .flatMap(name ->
                        elements(Scenario.find(objects, "ConfigMap", name).at("/data")))
                .flatMap(text -> Manifest.allOf(text.asText()).stream());
    }

    private static JsonNode named(JsonNode list, String name) {
        return elements(list)
                .filter(element -> element.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
