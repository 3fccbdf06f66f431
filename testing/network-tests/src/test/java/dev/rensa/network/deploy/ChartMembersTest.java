package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart for one of several organisations. */
@Tag("system")
class ChartMembersTest {

    private static final Scenario MEMBER = new Scenario("member");
    private static final String KEY = "e493dbf1c10d80f3581e4904930b1404cc6c13900ee0758474fa94abe8c4cd13";

    @TempDir
    Path directory;

    @Test
    void shouldLetTheNodesRefuseAnEarlierList() {
        assertThat(MEMBER.object("StatefulSet", "rensa-node").pod().findValuesAsText("name"))
                .contains("RENSA_MEMBERS_STAY_REMOVED");
    }

    @Test
    void shouldRestartNoPodForAChangeOfTheList() throws IOException {
        String longer = "\uFEFF" + list(MEMBER.objects()) + "\r\n audit.eu=" + KEY
                + "@[2001:db8::1]:7600 reader-after=7 # new\r\n";

        List<Manifest> changed = renderWith(longer);

        assertThat(MemberList.parse(list(changed))).isEqualTo(MemberList.parse(longer));
        assertThat(pods(changed)).isEqualTo(pods(MEMBER.objects()));
        assertThat(elements(MEMBER.object("StatefulSet", "rensa-node").pod().at("/spec/containers/0/volumeMounts")))
                .filteredOn(mount -> mount.path("name").asText().equals("members"))
                .singleElement()
                .matches(mount -> !mount.has("subPath"));
        assertThat(portsForEverybody(changed, "egress")).contains("7400", "7500", "7600");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        auditor                  | Line 4 of members.list is not NAME=
        Auditor=KEY              | Line 4 of members.list is not NAME=
        auditor=validator1pqqq   | Line 4 of members.list is not NAME=
        auditor=KEY@host         | Line 4 of members.list has a malformed address
        auditor=KEY@a..b:7400    | Line 4 of members.list has a malformed address
        auditor=KEY@host:70000   | Line 4 of members.list has a malformed address
        shop=KEY                 | Line 4 of members.list has the same name as line 3
        auditor=KEY;other=KEY    | Line 5 of members.list has the same key as line 4
        """)
    void shouldRefuseAListThatTheNodeRefuses(String lines, String sentence) {
        String broken = list(MEMBER.objects()) + lines.replace("KEY", KEY).replace(';', '\n');

        assertThatThrownBy(() -> MemberList.parse(broken)).isInstanceOf(InvalidMemberException.class);
        assertThatThrownBy(() -> renderWith(broken)).hasMessageContaining(sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        members.list=                        | add --set-file members.list=members.txt
        members.name=                        | A member needs members.name
        members.name=cafe                    | members.list has no line for cafe
        members.address=ledger.bank.example  | members.address has a malformed address
        node.replicas=3                      | It needs a line for bank-2 in members.list
        node.config.rensa\\.members-file=/a  | contradicts members.list
        """)
    void shouldRefuseAMemberThatCannotWork(String values, String sentence) {
        assertThatThrownBy(() -> MEMBER.render("--set", values)).hasMessageContaining(sentence);
    }

    @Test
    void shouldRefuseAFollowerWhoseKeyIsNotInTheSecret() {
        ExistingObject secret = new ExistingObject("secrets/bank-validators", """
            {"apiVersion": "v1", "kind": "Secret", "data": {"node-0.key": "YQ=="}}""");

        assertThatThrownBy(() -> secret.render(directory, MEMBER, "node/members.yaml", "node.replicas=2"))
                .hasMessageContaining("its key as node-1.key in the Secret bank-validators");
    }

    @Test
    void shouldOpenOnlyThePeerPortOfTheFirstPod() {
        JsonNode service = MEMBER.object("Service", "rensa-member").at("/spec");

        assertThat(service.path("externalTrafficPolicy").asText()).isEqualTo("Local");
        assertThat(service.path("publishNotReadyAddresses").asBoolean()).isTrue();
        assertThat(Manifest.texts(service.path("selector"))).containsEntry("apps.kubernetes.io/pod-index", "0");
        assertThat(service.findValuesAsText("targetPort")).containsExactly("peer");
        assertThat(portsForEverybody(MEMBER.objects(), "ingress")).containsExactly("peer");
    }

    @Test
    void shouldOpenNothingForAMemberThatOnlyDialsOut() {
        List<Manifest> objects = MEMBER.render("--set=members.address=");

        assertThat(objects).map(Manifest::name).doesNotContain("rensa-member");
        assertThat(portsForEverybody(objects, "ingress")).isEmpty();
    }

    @Test
    void shouldKeepToTheOutsidePeersWhereTheyAreNamed() {
        List<Manifest> objects = MEMBER.render("--set=networkPolicy.outsidePeers[0].ipBlock.cidr=203.0.113.0/24");

        assertThat(portsForEverybody(objects, "ingress")).isEmpty();
        assertThat(portsForEverybody(objects, "egress")).doesNotContain("7400", "7500");
    }

    @Test
    void shouldLetAFollowerKeepAllBlocksUnderItsListedName() {
        List<Manifest> objects = MEMBER.render("--set=node.history.window=30d,node.history.keepAll={1}");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.name", "${chart.name.${POD_INDEX}:bank-${POD_INDEX}}")
                .containsEntry("chart.window.bank-1", "");
        assertThat(pods(objects).toString()).doesNotContain("RENSA_NAME");
    }

    @Test
    void shouldTakeAllowedKeysInBothForms() {
        String keys = KEY + "," + ValidatorKeyText.of(ValidatorKeyText.parse(KEY));

        List<Manifest> objects = Scenario.DEFAULT.render("--set=node.allowedKeys={" + keys + "}");

        assertThat(Scenario.find(objects, "ConfigMap", "rensa-node").settings())
                .containsEntry("rensa.peer.allowed-keys", keys);
    }

    private List<Manifest> renderWith(String list) throws IOException {
        return MEMBER.render("--set-file=members.list=" + Files.writeString(directory.resolve("members.txt"), list));
    }

    private static String list(List<Manifest> objects) {
        return Scenario.find(objects, "ConfigMap", "rensa-members")
                .at("/data/members.txt")
                .asText();
    }

    private static List<JsonNode> pods(List<Manifest> objects) {
        return objects.stream().filter(Manifest::hasPods).map(Manifest::pod).toList();
    }

    private static List<String> portsForEverybody(List<Manifest> objects, String direction) {
        return elements(Scenario.find(objects, "NetworkPolicy", "rensa-node").at("/spec/" + direction))
                .filter(rule -> !rule.has("from") && !rule.has("to"))
                .flatMap(rule -> rule.findValuesAsText("port").stream())
                .toList();
    }
}
