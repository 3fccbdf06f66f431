package dev.rensa.cli.local.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.cli.local.FolderGroup;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.TestHome;
import dev.rensa.cli.local.ValidatorSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code up} writes into a network's folder, and what it refuses. */
class NetworkHomeTest {

    @TempDir
    Path folder;

    private TestHome test;

    @BeforeEach
    void createFolder() throws IOException {
        test = new TestHome(folder);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "--quorum 4, true", "--no-lab, false", "--genesis own, false", "--lab --genesis own, true"})
    void shouldEnableTheLabOfTestNetworksAndRememberTheChoice(String options, boolean lab) throws IOException {
        TestHome.options(options).applyTo(test.home, 0).write(test.home.settingsFile());

        assertThat(TestHome.options("").applyTo(test.home, 0).hasLab()).isEqualTo(lab);
    }

    @ParameterizedTest
    @CsvSource({
        "other, '', '', 4",
        "other, '', --nodes 2, 2",
        "other, '', --nodes 6 --rules 3, 4",
        "other, '', --mine, 0",
        "network.properties, nodes=3, '', 0",
        "node-1/chain/blocks, '', '', 0",
        "network/genesis.json, {}, '', 0",
        "network/unfinished-start, --mine, '', 0",
        "network/unfinished-start, --quorum 4, '', 4"
    })
    void shouldGiveOnlyANewFolderValidatorsByDefault(String file, String content, String options, int validators)
            throws IOException {
        test.write(file, content);
        NetworkGenesis genesis = new NetworkGenesis(test.home, TestHome.options(options));

        genesis.chooseDefault();

        assertThat(genesis.validators()).isEqualTo(validators);
    }

    @Test
    void shouldLetNoOptionOverrideAnother() {
        UpOptions options = TestHome.options("--wallet-port 5000 --port-offset 100 --nodes 3 --quorum 4");

        assertThat(options.applyTo(test.home, 4)).isEqualTo(new NetworkSettings(3, true, 8181, 7501, 9101, 5000, 8170));
        assertThat(TestHome.options("--quorum 4").applyTo(test.home, 4).nodeCount())
                .isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({
        "network/genesis.json, --quorum 4, another number of validators",
        "network/genesis.json, --genesis OWN, another network than",
        "node-2/chain/blocks, --quorum 4, holds the development network",
        "other, --genesis OWN, is invalid",
        "other, --genesis OWN --quorum 4, leave one of them out",
        "network/genesis.json, --mine, leave --mine out",
        "other, --mine --quorum 4, leave --quorum",
        "other, --mine --rules 2, is for new validators",
        "node-2/chain/blocks, --rules 2, holds the development network",
        "other, --wallet-port 70000, ports go from 1 to 65535"
    })
    void shouldRefuseBeforeItRemembersAnything(String existing, String line, String reason) throws IOException {
        test.write(existing, "");
        UpOptions options = TestHome.options(line.replace("OWN", "'" + test.write("own.json", "{}") + "'"));

        assertThatThrownBy(new NetworkStart(test.home, options, test.terminal)::run)
                .hasMessageContaining(reason);
        assertThat(test.home.wasStarted()).isFalse();
    }

    @Test
    void shouldNotTurnAnUnfinishedStartIntoTheDevelopmentNetwork() throws IOException {
        new NetworkGenesis(test.home, TestHome.options("--quorum 5")).begin();

        assertThatThrownBy(new NetworkStart(test.home, TestHome.options(""), test.terminal)::run)
                .hasMessageContaining("./rensa up --quorum 5,");
    }

    @Test
    void shouldLetAJoinCompleteAnUnfinishedStart() throws IOException {
        test.write("network/unfinished-start", "--join TEXT");

        assertThatThrownBy(new NetworkStart(test.home, TestHome.options("--join TEXT"), test.terminal)::run)
                .hasMessageNotContaining("has not finished");
    }

    @Test
    void shouldHandOutTheKeysOnceAndNotCallTheUsersKeysNew() throws IOException {
        test.write("own/secrets.yaml", "stringData:\r\n  node-0.key: \"aa\"\r\n  node-1.key: \"bb\"\r\n");
        UpOptions options = TestHome.options("--genesis '" + test.write("own/genesis.json", "{}") + "'");
        new NetworkGenesis(test.home, options).install(new NodeProgram(test.home, test.terminal));

        ValidatorSecrets.handOutKeys(test.home);
        Files.delete(folder.resolve("node-1/node.key"));
        ValidatorSecrets.handOutKeys(test.home);

        assertThat(folder.resolve("node-1")).isEmptyDirectory();
        assertThat(folder.resolve("node-2/node.key")).hasContent("bb");
    }

    @Test
    void shouldKeepThePeerGroupOfAFolderAndEndItWithTheChecksumOfItsPath() throws IOException {
        test.write("peer-group", "random");

        FolderGroup.createIfMissing(test.home);

        assertThat(FolderGroup.read(test.home)).contains("random-" + FolderGroup.checksum(folder.toString()));
        assertThat(FolderGroup.checksum("/srv/連鎖".repeat(30)))
                .as("the result of cksum")
                .isEqualTo(2935908228L);
    }

    @Test
    void shouldWarnInsteadOfWritingThroughALinkedGitignore() throws IOException {
        Path shared = test.write("shared", "");
        Files.createSymbolicLink(folder.resolve(".gitignore"), shared);

        test.home.hideFromGit(test.terminal);

        assertThat(test.output()).contains("Do not commit");
        assertThat(shared).isEmptyFile();
    }
}
