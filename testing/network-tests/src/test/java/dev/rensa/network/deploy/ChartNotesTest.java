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
                .doesNotContain("  http://127.0.0.1:8090")
                .doesNotContain("has no key");
    }

    @Test
    void shouldNotAskForAKeyThatThereIsNot() {
        assertThat(notes("wallet.enabled=true"))
                .contains("  http://127.0.0.1:8090/status")
                .doesNotContain(" # ")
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"quorum":{"validators":["a"]}} | node.replicas=3                  | It makes no blocks | development
        {"quorum":{"validators":["a"]}} | node.validators.existingSecret=v | is installed       | no blocks
        {"quorum":{"validators":["a"]}} | networkPolicy.outsidePeers[0].ipBlock.cidr=10.0.0.0/8 | is installed | no blocks
        {"name":"quorum"}               | node.replicas=3                  | is installed       | no blocks
        """)
    void shouldWarnAccordingToTheGenesis(String genesis, String values, String said, String notSaid) {
        assertThat(notes("wallet.enabled=false," + values, genesis))
                .contains(said)
                .doesNotContain(notSaid);
    }

    @ParameterizedTest
    @CsvSource({
        "wallet.enabled=true,         Make a test payment. It leaves two wallets",
        "genesis.existingConfigMap=g, only waits for a new final block",
        "wallet.tls.existingSecret=t, The test makes no payment"
    })
    void shouldSayWhatTheTestDoes(String values, String said) {
        assertThat(notes("wallet.admin.existingSecret=till," + values)).contains(said);
    }

    private static String notes(String values) {
        return notes(values, "");
    }

    private static String notes(String values, String genesis) {
        String output = KubeTools.helm(
                        "install",
                        "rensa",
                        KubeTools.CHART.toString(),
                        "--dry-run=client",
                        "--namespace",
                        "chain",
                        "--set-literal=genesis.document=" + genesis,
                        "--set",
                        values)
                .orFail();
        return output.substring(output.indexOf("\nNOTES:"));
    }
}
