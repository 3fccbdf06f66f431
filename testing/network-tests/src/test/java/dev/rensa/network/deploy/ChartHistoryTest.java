package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which pods of the chart keep which blocks, and how their backup is made and restored. */
@Tag("system")
class ChartHistoryTest {

    private static final Scenario HISTORY = new Scenario("history");
    private static final Scenario QUORUM = new Scenario("quorum");

    @Test
    void shouldGiveTheWindowToAllPodsButTheFollower() {
        assertThat(HISTORY.object("ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.history.window", "${chart.window.${rensa.name}:30d}")
                .containsEntry("chart.window.rensa-node-4", "")
                .containsEntry("rensa.sync.mode", "${chart.sync-mode.${rensa.name}:auto}")
                .containsEntry("chart.sync-mode.rensa-node-4", "full")
                .doesNotContainKeys("chart.window.rensa-node-0", "chart.sync-mode.rensa-node-0");
        assertThat(HISTORY.object("ConfigMap", "rensa-explorer").settings())
                .containsEntry("rensa.explorer.window", "30d");
    }

    @Test
    void shouldWriteNoSettingThatTheLastReleaseRefuses() {
        assertThat(QUORUM.objects().stream().flatMap(object -> object.settings().keySet().stream()))
                .doesNotContain("rensa.history.window", "rensa.sync.mode", "rensa.explorer.window", "rensa.log.format");
    }

    @Test
    void shouldBackUpFromEveryNodeAndFromTheFollowerFirst() {
        assertThat(arguments(HISTORY.object("CronJob", "rensa-backup"))
                        .getLast()
                        .split(",", -1))
                .containsExactly(IntStream.of(4, 0, 1, 2, 3)
                        .mapToObj("http://rensa-node-%d.rensa-peers.chain.svc:8080"::formatted)
                        .toArray(String[]::new));
    }

    @Test
    void shouldGiveTheAdminKeyOnlyToABackupThatHolds() {
        List<Manifest> objects = HISTORY.render(
                "--set", "backup.hold=true,node.validators.ownAdminKeys=false,node.admin.existingSecret=shared");
        Manifest backup = Scenario.find(objects, "CronJob", "rensa-backup");

        assertThat(arguments(backup)).endsWith("--hold");
        assertThat(backup.pod().findValue("secretKeyRef").path("name").asText()).isEqualTo("shared");
        assertThat(List.of(
                        Scenario.find(objects, "ConfigMap", "rensa-backup"), HISTORY.object("CronJob", "rensa-backup")))
                .noneMatch(object -> object.tree().toString().contains("RENSA_ADMIN_KEY"));
    }

    @Test
    void shouldHoldWithoutAnAdminKey() {
        List<Manifest> objects = HISTORY.render("--set", "backup.hold=true");

        assertThat(List.of(
                        Scenario.find(objects, "CronJob", "rensa-backup"),
                        Scenario.find(objects, "StatefulSet", "rensa-node")))
                .allSatisfy(object -> assertThat(object.pod().findValues("secretKeyRef"))
                        .map(key -> key.path("name").asText() + "/"
                                + key.path("key").asText())
                        .containsExactly("points-validators/hold-key"));
    }

    @Test
    void shouldGiveAllBlocksTheirOwnSize() {
        Manifest claim = HISTORY.object("PersistentVolumeClaim", "data-rensa-node-4");
        List<Manifest> restore = restoreOf(HISTORY);
        Manifest verify = offered(HISTORY.objects(), "verify").getFirst();
        KubernetesModel.parse(verify);

        assertThat(List.of(claim, verify)).map(ChartHistoryTest::storage).containsOnly("320Gi");
        assertThat(claim.at("/metadata/annotations/helm.sh~1resource-policy").asText())
                .isEqualTo("keep");
        assertThat(restore).map(Manifest::tree).contains(claim.tree());
        assertThat(List.of(
                        HISTORY.object("StatefulSet", "rensa-node"),
                        Scenario.find(restore, "PersistentVolumeClaim", "data-rensa-node-0")))
                .map(ChartHistoryTest::storage)
                .containsOnly("30Gi");
    }

    @Test
    void shouldStopOnlyTheFollowerForItsImport() {
        List<Manifest> objects = HISTORY.render("--set", "node.stoppedFrom=4,node.persistence.retention=Delete");
        Manifest nodes = Scenario.find(objects, "StatefulSet", "rensa-node");

        assertThat(nodes.at("/spec/replicas").asInt()).isEqualTo(4);
        assertThat(nodes.tree().findValuesAsText("whenScaled")).containsExactly("Retain");
        assertThat(nodes.pod())
                .isEqualTo(HISTORY.object("StatefulSet", "rensa-node").pod());
        assertThat(arguments(Scenario.find(objects, "CronJob", "rensa-backup")).getLast())
                .contains("rensa-node-3")
                .doesNotContain("rensa-node-4");
        assertThat(offered(objects, "import-4"))
                .map(Manifest::name)
                .containsExactly("data-rensa-node-4", "rensa-import-4");
    }

    @Test
    void shouldRestoreFromAStateOnlyIfNoOldBlockIsLeftBehind() {
        List<Manifest> restore = restoreOf(HISTORY);
        restore.forEach(KubernetesModel::parse);
        Manifest follower = Scenario.find(restore, "Job", "rensa-import-4");

        assertThat(arguments(Scenario.find(restore, "Job", "rensa-restore")))
                .containsExactly("restore", "/backup/chain");
        assertThat(Scenario.find(restore, "Job", "rensa-restore").pod().findValuesAsText("name"))
                .contains("RENSA_HISTORY_WINDOW");
        assertThat(arguments(follower)).containsExactly("import", "/backup/chain");
        assertThat(follower.pod().findValuesAsText("claimName")).contains("data-rensa-node-4");
        assertThat(restore).map(Manifest::name).contains("data-rensa-node-4");
        assertThat(arguments(Scenario.find(restoreOf(QUORUM), "Job", "rensa-restore")))
                .endsWith("--all");
    }

    @Test
    void shouldStopTheNodesAndBothBackupsForARestore() {
        List<Manifest> stopped = QUORUM.render("--set", "node.stopped=true,wallet.replicas=0");

        assertThat(Scenario.find(stopped, "StatefulSet", "rensa-node")
                        .at("/spec/replicas")
                        .asInt(-1))
                .isZero();
        assertThat(List.of("rensa-backup", "rensa-wallet-backup")).allSatisfy(name -> {
            assertThat(Scenario.find(stopped, "CronJob", name)
                            .at("/spec/suspend")
                            .asBoolean())
                    .isTrue();
            assertThat(QUORUM.object("CronJob", name).at("/spec").has("suspend"))
                    .isFalse();
        });
    }

    @Test
    void shouldDeleteNoClaimOfStoppedNodes() {
        List<Manifest> stopped = HISTORY.render("--set=node.stopped=true,node.persistence.retention=Delete");

        assertThat(Scenario.find(stopped, "StatefulSet", "rensa-node").tree().findValuesAsText("whenScaled"))
                .containsExactly("Retain");
    }

    @Test
    void shouldKeepTheExplorersClaimOnlyIfTheNodesPrune() {
        assertThat(List.of(HISTORY, QUORUM))
                .map(scenario -> scenario.object("PersistentVolumeClaim", "rensa-explorer")
                        .at("/metadata/annotations/helm.sh~1resource-policy")
                        .asText())
                .containsExactly("keep", "");
    }

    @Test
    void shouldTakePartInAnotherMembersRestoreWithAShorterBackup() {
        String value = "7:" + "ab".repeat(32) + ":1772370000000000";
        List<Manifest> agreed =
                offered(HISTORY.render("--set=node.config.rensa\\.trusted-block=" + value), "restore-agreed");
        agreed.forEach(KubernetesModel::parse);
        Manifest job = Scenario.find(agreed, "Job", "rensa-restore");

        assertThat(arguments(job)).contains("--to=$(AGREED_RESTORE)");
        assertThat(elements(job.pod().at("/spec/containers/0/env")))
                .map(Manifest::texts)
                .contains(Map.of("name", "AGREED_RESTORE", "value", value));
        assertThat(agreed)
                .hasSameSizeAs(restoreOf(HISTORY))
                .noneMatch(object -> object.tree().toString().contains("RENSA_TRUSTED_BLOCK"));
    }

    @Test
    void shouldLetAllServicesLogJson() {
        List<Manifest> objects = Scenario.DEFAULT.render("--set", "logFormat=json");

        assertThat(List.of("node", "wallet", "explorer"))
                .map(service -> Scenario.find(objects, "ConfigMap", "rensa-" + service)
                        .settings()
                        .get("rensa.log.format"))
                .containsOnly("json");
    }

    private static List<Manifest> restoreOf(Scenario scenario) {
        return offered(scenario.objects(), "restore");
    }

    private static List<Manifest> offered(List<Manifest> objects, String task) {
        return Manifest.allOf(Scenario.find(objects, "ConfigMap", "rensa-backup")
                .at("/data/" + task)
                .asText());
    }

    private static String storage(Manifest object) {
        return object.tree().findPath("storage").asText();
    }

    private static List<String> arguments(Manifest job) {
        return elements(job.pod().at("/spec/containers/0/args"))
                .map(JsonNode::asText)
                .toList();
    }
}
