package dev.rensa.cli.local.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.zxing.qrcode.decoder.Decoder;
import dev.rensa.cli.local.AdminKeys;
import dev.rensa.cli.local.LaunchSettings;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.OutsideLinks;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.TestHome;
import dev.rensa.cli.local.restore.AgreedRestore;
import dev.rensa.cli.training.TrainingGenesis;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The options of {@code up} for other machines. The services end at once, so only the folder shows the result. */
class OtherMachinesTest {

    private static final String ABSENT = "203.0.113.7";
    private static final ProcessName NODE = ProcessName.FIRST_NODE;

    @TempDir
    Path folder;

    private TestHome test;
    private MemberLine bank;
    private MemberLine shop;
    private Genesis genesis;

    @BeforeEach
    void foundANetwork() throws IOException {
        test = new TestHome(folder);
        for (ProcessName name : test.home.settings().names()) {
            test.install(name, "exit 3");
        }
        bank = member("own/validator", "bank", "11");
        shop = member("shop", "shop", "22");
        genesis = new Genesis(
                "Members",
                "rns",
                "RNS",
                1_000,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                1_000,
                1,
                Amount.ZERO,
                1,
                1_000,
                1_000_000,
                Amount.ZERO,
                List.of(new Allocation(shop.key(), Amount.ofCoins(70))),
                Optional.of(new QuorumRules(new Validators(List.of(bank.key(), shop.key())), 60_000)));
        test.write("own/genesis.json", GenesisDocument.of(genesis).toJson());
        test.write("own/members.txt", bank + "\n" + shop + " # since May\n");
    }

    @AfterEach
    void awaitTheServices() throws IOException {
        test.processes().stopAll(_ -> {});
    }

    @Test
    void shouldShowAFounderTheTermsAndWriteNothingWithoutAYes() {
        assertRefused("--genesis '@/own/genesis.json'", "Nothing was started");

        assertThat(test.output()).contains(genesis.networkHash().toHex(), bank + " (you)", shop.toString(), " 70 RNS");
        assertThat(test.home.network()).doesNotExist();
    }

    @Test
    void shouldRunAFoundersOwnValidatorAndKeepItsPort() throws IOException {
        found();
        start("");

        assertThat(test.home.settings().nodeCount()).isOne();
        assertThat(test.home.ownKeyFile()).hasContent("11".repeat(32));
        assertThat(settings(NODE))
                .containsEntry("rensa.key-file", test.home.ownKeyFile().toString())
                .containsEntry("rensa.members-file", test.home.membersFile().toString())
                .containsEntry("rensa.peer.port", "7377")
                .containsEntry("rensa.lab.enabled", "false")
                .doesNotContainKey("rensa.peer.group");
    }

    @ParameterizedTest
    @CsvSource({"own/members.txt, Get it from the founder", "own/validator/secrets.yaml, --validator FOLDER"})
    void shouldNotLetAFounderStartWithout(String file, String advice) throws IOException {
        Files.delete(folder.resolve(file));

        assertRefused("--genesis '@/own/genesis.json'", advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"genesis.json", "members.txt", "node.key"})
    void shouldNotStartAFolderThatLacks(String file) throws IOException {
        found();
        Files.delete(test.home.network().resolve(file));

        assertRefused("", file + " is missing");
    }

    @Test
    void shouldSayThatNodesWithoutKeysFollowAndNotAsk() throws IOException {
        test.write("other/genesis.json", GenesisDocument.of(genesis).toJson());

        start("--genesis '@/other/genesis.json'");

        assertThat(test.output()).contains("only follow");
    }

    @Test
    void shouldNotRunAKeyWithoutAMemberLineUnasked() throws IOException {
        Files.delete(test.home.folder().resolve("own/members.txt"));
        Files.delete(test.home.folder().resolve("own/validator/member.txt"));

        start("--genesis '@/own/genesis.json'");

        assertThat(test.output()).contains("only follow", "--validator");
        assertThat(test.home.ownKeyFile()).doesNotExist();
    }

    @Test
    void shouldReplaceAKeyOnlyOnRequestAndKeepTheLedger() throws IOException {
        found();
        Path blocks = test.write("node-1/chain/blocks", "");
        MemberLine successor = member("new", "bank", "33");
        String former = Files.readString(test.home.ownKeyFile());
        Path earlier = Files.writeString(test.home.ownKeyFile().resolveSibling("node.key.former-1"), "an earlier key");

        start("--validator '@/new'");
        start("--genesis '@/own/genesis.json'");

        assertThat(test.home.ownKeyFile()).hasContent("33".repeat(32));
        assertThat(earlier).hasContent("an earlier key");
        assertThat(earlier.resolveSibling("node.key.former-2")).hasContent(former);
        assertThat(test.home.membersFile()).hasContent(shop + " # since May\n" + successor);
        assertThat(blocks).exists();
    }

    @Test
    void shouldWarnOfLostVotesBeforeAReset() throws IOException {
        found();

        test.processes().reset();

        assertThat(test.output()).contains("the record of its votes");
    }

    @Test
    void shouldTakeNoEarlierRestoreAfterALaterOne() throws IOException {
        found();
        String block = "7:" + "ab".repeat(32) + ":";
        new AgreedRestore(block + "1767229200000000").adopt(test.home, test.terminal);

        assertThatThrownBy(() -> new AgreedRestore(block + "1767229100000000").adopt(test.home, test.terminal))
                .hasMessageContaining("has a later restore");
        assertThat(settings(ProcessName.WALLET))
                .containsEntry("rensa.wallet.trusted-block", block + "1767229200000000");
    }

    @ParameterizedTest
    @CsvSource({
        "--listen 203.0.113.7, not an address of this machine",
        "--listen 0.0.0.0, at which others reach",
        "--listen localhost:x, not a number",
        "--serve 127.0.0.1, No tablet",
        "--serve localhost, No tablet",
        "--serve 127.1, No tablet",
        "--listen localhost --all-addresses, at which others reach",
        "--serve 203.0.113.7, add --all-addresses",
        "--all-addresses, needs --listen or --serve",
        "--certificate c, need each other",
        "--join join123456789abc, checksum",
        "--validator '@/shop', needs --genesis or --join",
        "--genesis '@/own/genesis.json' --lab, --no-lab",
        "--genesis '@/own/genesis.json' --serve 203.0.113.7 --all-addresses, only with HTTPS",
        "--genesis '@/own/genesis.json' --nodes 2, runs one node"
    })
    void shouldNameTheCauseAndChangeNothing(String options, String cause) {
        assertRefused(options, cause);

        assertThat(test.home.network()).doesNotExist();
        assertThat(test.home.wasStarted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "9, cd, 9767229200000000, lies in the future",
        "7, ab, 1767229200000000, lacks your trusted block 9",
        "9, ab, 1767229200000000, lacks your trusted block 9"
    })
    void shouldRefuseAFalseRestoreWithoutABackup(int height, String hash, long slot, String cause) throws IOException {
        found();
        Path trusted = test.write("network/trusted-block", "9:" + "cd".repeat(32));
        String value = height + ":" + hash.repeat(32) + ":" + slot;

        assertThatThrownBy(() -> new AgreedRestore(value).adopt(test.home, test.terminal))
                .hasMessageContaining(cause);
        assertThat(trusted).hasContent("9:" + "cd".repeat(32));
    }

    @Test
    void shouldStayClosedAfterTheLossOfAListThatWasCopiedIn() throws IOException {
        test.write("network/members.txt", bank.toString());
        start("--mine");
        Files.delete(test.home.membersFile());

        assertRefused("", "would admit everybody");
    }

    @Test
    void shouldNotOpenThePortOfAMemberLineToEverybody() throws IOException {
        test.write("network/genesis.json", GenesisDocument.of(genesis).toJson());

        start("--validator '@/shop'");

        assertThat(test.home.settings().peerAddress()).isEmpty();
    }

    @Test
    void shouldKeepTheKeyIfItsReplacementIsRefused() throws IOException {
        found();
        Files.delete(test.home.membersFile());

        assertRefused("--validator '@/shop'", "members.txt is missing");

        assertThat(test.home.ownKeyFile()).hasContent("11".repeat(32));
    }

    @Test
    void shouldNotChooseAmongTheKeysOfSeveralValidators() throws IOException {
        String keys =
                "stringData:\n  node-0.key: \"%s\"\n  node-1.key: \"%s\"\n".formatted("11".repeat(32), "22".repeat(32));
        test.write("all/secrets.yaml", keys);

        assertRefused("--genesis '@/own/genesis.json' --validator '@/all'", "several validators");
    }

    @Test
    void shouldNotBuildOnTheUnfinishedStartOfAnotherNetwork() throws IOException {
        test.home.remember(test.home.settings().with(OutsideLinks.NONE.with(LinkEntry.NETWORK, "ab".repeat(32))));

        assertRefused("--genesis '@/own/genesis.json'", "unfinished start of another network");
    }

    @Test
    void shouldNotMergeTwoDevelopmentNetworks() throws IOException {
        test.write("node-1/chain/blocks", "");
        BlockHash network = DevelopmentGenesis.get().networkHash();
        JoinText text = new JoinText(
                shop.address().orElseThrow(), shop.key(), network, Optional.of("theirs"), Optional.empty());

        assertRefused("--join " + text, "holds another network");
    }

    @Test
    void shouldRememberAnAddressUntilItIsTakenBack() throws IOException {
        start("--mine --listen localhost");
        start("");
        assertThat(settings(NODE)).containsEntry("rensa.peer.advertised-host", "localhost");
        assertThat(settings(ProcessName.node(2))).doesNotContainKey("rensa.peer.advertised-host");

        start("--no-listen");
        assertThat(settings(NODE)).doesNotContainKey("rensa.peer.advertised-host");
    }

    @Test
    void shouldListenBehindARouterOnlyInAClosedNetwork() throws IOException {
        test.home.remember(test.home.settings().with(OutsideLinks.NONE.with(LinkEntry.LISTEN, ABSENT)));
        assertThat(settings(NODE)).containsEntry("rensa.peer.host", ABSENT);

        test.write("network/members.txt", bank.toString());
        assertThat(settings(NODE))
                .containsEntry("rensa.peer.host", "0.0.0.0")
                .containsEntry("rensa.peer.advertised-host", ABSENT)
                .containsEntry("quarkus.http.host", "127.0.0.1");
    }

    @Test
    void shouldOpenAllAddressesOnlyForTheAddressThatWasGivenWithThatOption() throws IOException {
        start("--mine --listen " + ABSENT + " --serve " + ABSENT + " --all-addresses");
        start("");
        assertThat(settings(NODE))
                .containsEntry("rensa.peer.host", "0.0.0.0")
                .containsEntry("rensa.peer.advertised-host", ABSENT);

        start("--listen 127.0.0.1");

        assertThat(settings(NODE)).containsEntry("rensa.peer.host", "127.0.0.1");
        assertThat(settings(ProcessName.WALLET))
                .containsEntry("rensa.serve.host", "0.0.0.0")
                .containsEntry("rensa.wallet.public-url", "http://" + ABSENT + ":8057");
    }

    @Test
    void shouldServeOnlyWithAKeyAndKeepThatKey() throws IOException {
        test.home.remember(test.home.settings().with(OutsideLinks.NONE.with(LinkEntry.SERVE, ABSENT)));
        start("");
        assertThat(settings(ProcessName.WALLET)).containsEntry("rensa.wallet.public-url", "http://" + ABSENT + ":8057");
        assertThat(Files.getPosixFilePermissions(test.home.walletKeyFile())).hasSize(2);

        start("--no-serve");
        assertThat(settings(ProcessName.WALLET))
                .containsKey("rensa.wallet.access.admin-key-file")
                .doesNotContainKey("rensa.serve.host");
    }

    @Test
    void shouldServeTheExplorerOfAClosedNetworkOnlyOnRequest() throws IOException {
        test.home.remember(test.home.settings().with(OutsideLinks.NONE.with(LinkEntry.SERVE, ABSENT)));
        assertThat(settings(ProcessName.EXPLORER)).containsEntry("rensa.serve.host", ABSENT);

        test.write("network/members.txt", bank.toString());
        assertThat(settings(ProcessName.EXPLORER)).doesNotContainKey("rensa.serve.host");
        assertThat(settings(ProcessName.WALLET)).containsEntry("rensa.serve.host", ABSENT);
        assertThat(settings(ProcessName.WALLET).get("rensa.wallet.explorer-url"))
                .contains("127.0.0.1");

        test.write("explorer/config/application.properties", "rensa.serve.host=" + ABSENT);
        assertThat(settings(ProcessName.EXPLORER)).containsEntry("rensa.serve.host", ABSENT);
    }

    @Test
    void shouldGiveARealNetworkKeysAtEveryStartThatLacksThem() throws IOException {
        found();
        String first = Files.readString(test.home.nodesKeyFile());
        Files.delete(test.home.walletKeyFile());

        assertThatThrownBy(() -> test.processes().start(List.of(NODE, ProcessName.WALLET)))
                .hasMessageContaining("has ended with status 3");

        assertThat(test.home.nodesKeyFile()).hasContent(first);
        assertThat(Files.getPosixFilePermissions(test.home.nodesKeyFile())).hasSize(2);
        assertThat(settings(NODE))
                .containsEntry("rensa.admin-key-file", test.home.nodesKeyFile().toString());
        assertThat(settings(ProcessName.WALLET)).containsKey("rensa.wallet.access.admin-key-file");
        assertThat(AdminKeys.fileForNode("http://127.0.0.1:8048", test.home)).isPresent();
        assertThat(AdminKeys.fileForNode("http://node.example:8048", test.home)).isEmpty();
    }

    @Test
    void shouldGiveATestNetworkNoKeys() throws IOException {
        test.write(
                "network/genesis.json",
                GenesisDocument.of(TrainingGenesis.of(new Validators(List.of(bank.key()))))
                        .toJson());

        start("--lab");

        assertThat(test.home.nodesKeyFile()).doesNotExist();
        assertThat(test.home.walletKeyFile()).doesNotExist();
    }

    @Test
    void shouldServeNeitherTheExplorerNorPlainHttpOnARealNetwork() throws IOException {
        test.write("network/genesis.json", GenesisDocument.of(genesis).toJson());
        test.home.remember(test.home.settings().with(OutsideLinks.NONE.with(LinkEntry.SERVE, ABSENT)));

        assertThat(settings(ProcessName.EXPLORER)).doesNotContainKey("rensa.serve.host");
        assertRefused("", "only with HTTPS");
    }

    @Test
    void shouldDrawAQrCodeThatCanBeRead() throws Exception {
        String till = "https://192.0.2.10:8090/till";
        List<String> lines = TerminalQr.lines(till);
        int margin = 4;
        int size = lines.getFirst().length() - 2 * margin;
        boolean[][] modules = new boolean[size][size];
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                char drawn = lines.get((y + margin) / 2).charAt(x + margin);
                modules[y][x] = drawn == '█' || drawn == (y % 2 == 0 ? '▀' : '▄');
            }
        }

        assertThat(new Decoder().decode(modules).getText()).isEqualTo(till);
    }

    private MemberLine member(String directory, String name, String digits) throws IOException {
        String secret = digits.repeat(32);
        PublicKey key = PrivateKey.of(HexFormat.of().parseHex(secret)).publicKey();
        MemberLine line = new MemberLine(name, key, Optional.of(new Endpoint("127.0.0.1", 7377)));
        test.write(directory + "/secrets.yaml", "stringData:\n  node-0.key: \"" + secret + "\"\n");
        test.write(directory + "/member.txt", line + "\n");
        return line;
    }

    private void found() throws IOException {
        CommandLine.populateCommand(test.terminal, "--yes");
        start("--genesis '@/own/genesis.json'");
    }

    private void start(String options) throws IOException {
        assertRefused(options, "has ended with status 3");
        awaitTheServices();
    }

    /** An {@code @} stands for the test's folder. Nothing listens at the ports, and no other test uses them. */
    private void assertRefused(String options, String cause) {
        UpOptions parsed = TestHome.options("--port-offset=-33 " + options.replace("@", folder.toString()));
        assertThatThrownBy(new NetworkStart(test.home, parsed, test.terminal)::run)
                .hasMessageContaining(cause);
    }

    private Map<String, String> settings(ProcessName name) throws IOException {
        return LaunchSettings.ofService(name, test.home, test.home.settings()).toMap();
    }
}
