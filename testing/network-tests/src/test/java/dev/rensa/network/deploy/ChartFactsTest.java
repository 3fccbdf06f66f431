package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The values that the chart keeps outside its revisions. {@code ClusterRollbackIT} shows their effect. */
@Tag("system")
class ChartFactsTest {

    private static final Scenario MEMBER = new Scenario("member");
    private static final String NAME = "rensa-facts";
    private static final String BEFORE = "pre-install,pre-upgrade";
    private static final String AFTER = "post-install,post-upgrade";
    private static final String KEY = "ab".repeat(32);
    private static final String RESTORED = "7:" + "cd".repeat(32) + ":1772370000000000";
    private static final String TRUSTED = "node.config.rensa\\.trusted-block=" + RESTORED;

    @TempDir
    Path directory;

    @Test
    void shouldWriteThemAfterEachUpgradeAndAtNoRollback() throws IOException {
        JsonNode data = data(render(MEMBER, TRUSTED + ",node.allowedKeys={" + KEY + "}"));

        assertThat(data.path("rensa.peer.allowed-keys").asText()).isEqualTo(KEY);
        assertThat(data.path("members.txt"))
                .isEqualTo(MEMBER.object("ConfigMap", "rensa-members").at("/data/members.txt"));
        assertThat(List.of("rensa.trusted-block", "rensa.wallet.trusted-block", "rensa.explorer.trusted-block"))
                .allMatch(setting -> data.path(setting).asText().equals(RESTORED));
    }

    @Test
    void shouldKeepOnlyUnchangedValuesUntilTheUpgradeHasSucceeded() throws IOException {
        ExistingObject kept = new ExistingObject(
                "configmaps/" + NAME,
                hook(render(MEMBER, TRUSTED), AFTER).tree().toString());

        List<Manifest> mistyped = render(MEMBER, TRUSTED + "x", kept);

        assertThat(Manifest.texts(hook(mistyped, BEFORE).at("/data"))).containsOnlyKeys("members.txt", "revision");
    }

    @Test
    void shouldKeepTheOwnBlockOfAService() throws IOException {
        String own = "9:" + KEY;
        String fromSecret = "explorer.extraEnv[0].name=RENSA_EXPLORER_TRUSTED_BLOCK,"
                + "explorer.extraEnv[0].valueFrom.secretKeyRef.name=anchor";

        JsonNode data = data(render(
                Scenario.DEFAULT, TRUSTED + ",wallet.config.rensa\\.wallet\\.trusted-block=" + own + "," + fromSecret));

        assertThat(data.path("rensa.wallet.trusted-block").asText()).isEqualTo(own);
        assertThat(data.has("rensa.explorer.trusted-block")).isFalse();
    }

    @Test
    void shouldKeepNoValueThatOnlyAPodCanExpand() throws IOException {
        String keys = "node.extraEnv[0].name=RENSA_PEER_ALLOWED_KEYS,node.extraEnv[0].value=$(BANK)";

        assertThat(data(render(MEMBER, keys)).has("rensa.peer.allowed-keys")).isFalse();
    }

    @Test
    void shouldForgetWhatAnUpgradeRemoves() throws IOException {
        ExistingObject earlier = new ExistingObject("configmaps/" + NAME, """
                {"apiVersion": "v1", "kind": "ConfigMap", "data": {"rensa.trusted-block": "%s"}}""".formatted(RESTORED));

        assertThat(data(render(Scenario.DEFAULT, "", earlier)).fieldNames())
                .toIterable()
                .containsExactly("revision");
    }

    @Test
    void shouldRefuseTheValuesOfARollbackButNotALaterList() throws IOException {
        ObjectNode facts = hook(render(MEMBER, TRUSTED + "," + listOfRevision(2)), AFTER)
                .tree()
                .deepCopy();
        // The command template always renders revision 1, so revision 0 stands for the rollback.
        facts.withObject("/data").put("revision", "-1");
        ExistingObject kept = new ExistingObject("configmaps/" + NAME, facts.toString());

        assertThatThrownBy(() -> render(MEMBER, listOfRevision(1), kept))
                .hasMessageContainingAll("members.list", "rensa.trusted-block=" + RESTORED)
                .hasMessageNotContaining("rensa.wallet.trusted-block");
        String ownBlock = TRUSTED + ",wallet.config.rensa\\.wallet\\.trusted-block=1:" + KEY;
        assertThatThrownBy(() -> render(MEMBER, ownBlock + "," + listOfRevision(2), kept))
                .hasMessageContaining("rensa.wallet.trusted-block=" + RESTORED);
        assertThat(data(render(MEMBER, TRUSTED + "," + listOfRevision(3), kept))
                        .path("members.txt")
                        .asText())
                .endsWith("# revision 3");
    }

    /** Argo CD may leave an object that it no longer gets, which would then override the values. */
    @Test
    void shouldUseNoneWithoutAViewOfTheCluster() {
        assertThat(MEMBER.render("--set=" + TRUSTED))
                .noneMatch(object -> object.tree().toString().contains(NAME));
    }

    private List<Manifest> render(Scenario scenario, String values, ExistingObject... existing) throws IOException {
        return ExistingObject.CLAIM_LIST.render(directory, scenario, "facts.yaml", values, existing);
    }

    private static String listOfRevision(int revision) {
        return "members.list=bank=" + KEY + "\n# revision " + revision;
    }

    private static JsonNode data(List<Manifest> objects) {
        return hook(objects, AFTER).at("/data");
    }

    private static Manifest hook(List<Manifest> objects, String events) {
        List<Manifest> hooks = objects.stream()
                .filter(it ->
                        it.at("/metadata/annotations/helm.sh~1hook").asText().equals(events))
                .toList();
        return Scenario.find(hooks, "ConfigMap", NAME);
    }
}
