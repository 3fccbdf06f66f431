package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Such installations work, so an upgrade must not refuse them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        genesis.existingConfigMap=g,node.history.window=9d,node.sync.mode=full  | set the mode to auto
        backup.verifySchedule=@weekly                                           | there is no backup
        wallet.backup.existingClaim=rensa-wallet,wallet.backup.existingSecret=s | both would be lost together
        genesis.existingConfigMap=g,node.history.window=9d,node.history.keepAll[0]=2 | set node.history.allBlocksSize
        node.config.rensa\\.sync\\.mode=full,node.jvmOptions=-Drensa.sync.mode=auto | in node.config has no effect
        """)
    void shouldWarnOfRiskyValues(String values, String warning) {
        assertThat(notes(values)).contains(warning);
        assertThat(notes("wallet.enabled=true")).doesNotContain(warning);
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
