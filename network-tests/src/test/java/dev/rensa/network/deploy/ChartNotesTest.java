package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Helm tells after an installation. */
@Tag("system")
class ChartNotesTest {

    @Test
    void shouldShowHowToAskAWalletThatHasAKey() {
        assertThat(notes("wallet.admin.existingSecret=till,wallet.admin.key=a.key"))
                .contains("get secret till --output go-template='{{ index .data \"a.key\" | base64decode }}'")
                .contains("curl --header \"X-Rensa-Api-Key: $KEY\" http://127.0.0.1:8090/status")
                .doesNotContain("curl http://127.0.0.1:8090")
                .doesNotContain("has no key");
    }

    @Test
    void shouldNotAskForAKeyThatThereIsNot() {
        assertThat(notes("wallet.enabled=true"))
                .contains("curl http://127.0.0.1:8090/status")
                .contains("The wallet has no key")
                .doesNotContain("$KEY");
    }

    @Test
    void shouldNotDenyTheKeyOfAWalletThatIsNotTested() {
        assertThat(notes("tests.enabled=false,wallet.admin.existingSecret=till"))
                .contains("$KEY")
                .doesNotContain("has no key");
    }

    private static String notes(String values) {
        String output = KubeTools.helm(
                        "install",
                        "rensa",
                        KubeTools.CHART.toString(),
                        "--dry-run=client",
                        "--namespace",
                        "chain",
                        "--set",
                        values)
                .orFail();
        return output.substring(output.indexOf("\nNOTES:"));
    }
}
