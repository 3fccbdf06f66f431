package dev.rensa.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.fixture.GitRepository;
import dev.rensa.node.chain.BusyNode;
import dev.rensa.node.fuzz.AssetSamples;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupCommandsTest {
    private static final Pattern KEY = Pattern.compile("node-[0-9]+\\.key: \"([0-9a-f]{64})\"");

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @Test
    void shouldGiveTheCoinsToAJointAccountOnlyIfItCanSpendThem() throws IOException {
        SignerKey key = Ecdsa.keyOf(PrivateKey.of(HexFormat.of().parseHex("01".repeat(32))));
        String signer = "--signer=bank=" + key;

        assertThat(run("genesis", "--name=Club", signer, "--required=1", "--rules=3"))
                .isOne();
        assertThat(run("genesis", "--name=Club", signer, "--required=2")).isOne();
        assertThat(run("genesis", "--name=Club", signer)).isOne();
        assertThat(run("genesis", "--name=Club", signer, "--required=1", "--for-tests"))
                .isOne();
        assertThat(directory.resolve("network")).doesNotExist();
        assertThat(run("genesis", "--name=Club", signer, "--required=1")).isZero();

        assertThat(genesis("network")
                        .allocatesTo(JointPolicy.of(1, List.of(key)).account()))
                .isTrue();
        assertThat(JointAccount.parse(read("network/treasury.json")).networkHash())
                .isEqualTo(genesis("network").networkHash().toHex());
        assertThat(directory.resolve("network/owner-words.txt")).doesNotExist();
    }

    @Test
    void shouldFoundANetworkFromMemberLinesAndAnOwnersAddress() throws IOException {
        run("validator-key", "--name", "bank", "--address", "[2001:db8::7]:7400", "--directory", path("bank"));
        assertThat(text()).doesNotContain(keys("bank").getFirst().toHex());
        run("owner-key", "--directory", path("owner"));
        String line = read("bank/member.txt").strip();
        String owner = read("owner/address.txt").strip();

        assertThat(run("genesis", "--name", "Club", "--member", line, "--owner", owner))
                .isZero();

        assertThat(text().lines()).contains(line, owner, "  ./rensa up --genesis genesis.json");
        assertThat(text()).contains("With 1 validator, 0 may be down and 0 may be malicious.");
        assertThat(read("bank/values.yaml"))
                .contains("members:\n  name: \"bank\"\n  address: \"[2001:db8::7]:7400\"\n");
        assertThat(read("network/members.txt")).isEqualTo(line + "\n");
        assertThat(genesis("network").quorum().orElseThrow().validators().keys())
                .isEqualTo(keys("bank"));
        assertThat(genesis("network").allocatesTo(owner("owner"))).isTrue();
        assertThat(directory.resolve("network/secrets.yaml")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "genesis --name Club --member a=ONE@a:1 --member b=TWO@b, --member number 2: The address is invalid",
        "genesis --name Club --member a=ONE@a:1 --member a=TWO@b:1, The name a is already",
        "genesis --name Club --member a=ONE@a:1 --member b=ONE@b:1, The key of b is already",
        "genesis --name Club --member a=ONE@a:1 --member b=TWO@a:1, a and b have the same address",
        "genesis --name Club --member a=ONE --member b=TWO, a and b have no address",
        "genesis --name Club --member a=HEX@a:1, as a private key does",
        "genesis --name Club --member a=ONE --validator-key TWO, leave --validator-key",
        "validator-key --name Bank, lower case",
        "validator-key --name bank --address 0.0.0.0:7400, can dial",
        "validator-key --pod 4, need each other",
        "validator-key --address a:1, needs --name"
    })
    void shouldNameTheMistakeOfAMemberAndWriteNothing(String command, String cause) {
        String line = command.replace("ONE", ValidatorKeyText.of(PublicKey.fromHex("77".repeat(32))))
                .replace("TWO", ValidatorKeyText.of(PublicKey.fromHex("78".repeat(32))))
                .replace("HEX", "79".repeat(32));
        String[] words = Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--directory", path("out")))
                .toArray(String[]::new);

        assertThat(run(words)).isOne();

        assertThat(text()).contains(cause);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldMakeANetworkWhoseOwnerHasAllCoins() throws IOException {
        assertThat(run("genesis", "--name", "Café points", "--supply", "2500.5", "--validators", "3"))
                .as(text())
                .isZero();

        Genesis genesis = genesis("network");
        assertThat(genesis.name()).isEqualTo("Café points");
        assertThat(genesis.coinSymbol()).isEqualTo("CAFP");
        assertThat(genesis.spacingMillis()).isEqualTo(10);
        assertThat(genesis.checkpointInterval()).isEqualTo(1_000);
        assertThat(genesis.quorum().orElseThrow().validators().keys()).containsExactlyElementsOf(keys("network"));
        assertThat(genesis.allocations()).containsExactly(new Allocation(owner("network"), Amount.ofCoins("2500.5")));
        assertThat(Files.readString(directory.resolve("network/values.yaml")))
                .contains("replicas: 3", "production: true")
                .containsPattern("existingSecret: caf-points-[0-9a-f]{8}-validators");
    }

    @Test
    void shouldNotDeclareANetworkForTestsToBeInProduction() {
        run("genesis", "--name", "Trial", "--for-tests");

        assertThat(directory.resolve("network/values.yaml")).content().contains("production: false");
    }

    @Test
    void shouldWriteNoGenesisIfItsKeysCannotBeHiddenFromGit() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("network"));
        Files.createSymbolicLink(folder.resolve(".gitignore"), directory.resolve("shared"));

        assertThat(run("genesis", "--name", "Trial")).isNotZero();

        assertThat(folder.resolve("genesis.json")).doesNotExist();
    }

    @Test
    void shouldSetAMinimumFeeAndShowWhatCannotBeChangedLater() throws IOException {
        run("genesis", "--name", "Points", "--symbol", "PTS", "--supply", "500.0000", "--minimum-fee", "0.001");

        assertThat(genesis("network").minimumFee()).isEqualTo(Amount.ofMon(100_000));
        assertThat(text()).contains(" 500 PTS", " 0.001 PTS", new Address("pts", owner("network")).toString());
    }

    @Test
    void shouldGiveTheSecretsOfDifferentNetworksDifferentNames() throws IOException {
        run("genesis", "--name", "東京ポイント", "--directory", path("tokyo"));
        run("genesis", "--name", "大阪ポイント", "--directory", path("osaka"));

        assertThat(secretNames("tokyo")).hasSize(2).doesNotContainAnyElementsOf(secretNames("osaka"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --supply 500.000                            | write 500000 for thousands, or 500.0000 for decimals
        --minimum-fee 1,000                         | --minimum-fee 1,000 is ambiguous
        --minimum-fee=-1                            | --minimum-fee must be a number
        --supply 100000000000                       | at most 92233720368.54775807 coins
        --supply 0.000000001                        | at most 8 decimals
        --interval 0                                | --interval must be 1 to 86400000
        --interval 61000                            | --heartbeat must be 61 to 86400
        --heartbeat 9223372036854775807             | --heartbeat must be 1 to 86400
        --owner nobody --for-tests                  | --owner and --for-tests each say who owns the coins
        --accounts-of http://127.0.0.1:1 --supply 5 | leave --supply out
        --validators 2 --validator-key a            | leave --validators out
        --validator-key rns1pabc                    | number 1 is not a validator's public key
        --at 7                                      | --at needs --accounts-of
        """)
    void shouldRefuseWhatItWouldMisreadOrIgnore(String options, String sentence) {
        assertThat(run(("genesis --name Points " + options).split(" "))).isEqualTo(1);

        assertThat(text()).contains(sentence);
        assertThat(directory.resolve("network")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"genesis --interval 1s", "genesis --rules new", "validator-key --pod x", "genesis --at 1.5"})
    void shouldNameNoTypeOrFieldOfJavaForAWrongNumber(String command) {
        assertThat(run(command.split(" "))).isEqualTo(2);

        assertThat(text()).contains("is not a whole number", "Usage:").doesNotContain("=<");
    }

    @Test
    void shouldGiveEachValidatorAndTheBackupAKeyOfItsOwn() throws IOException {
        run("genesis", "--name", "ours");

        assertThat(Pattern.compile("(?:node-[0-3]\\.admin|hold)-key: (\\S+)")
                        .matcher(read("network/secrets.yaml"))
                        .results()
                        .map(key -> key.group(1)))
                .hasSize(5)
                .doesNotHaveDuplicates();
        assertThat(read("network/values.yaml")).contains("ownAdminKeys: true").containsOnlyOnce("-validators");
    }

    @Test
    void shouldFoundANetworkFromThePublicKeysOfOrganisations() throws IOException {
        String bank = newValidator("bank");
        String shop = newValidator("shop");

        assertThat(run("genesis", "--name", "ours", "--validator-key", bank, "--validator-key", shop))
                .as(text())
                .isZero();

        assertThat(genesis("network").quorum().orElseThrow().validators().keys())
                .containsExactlyInAnyOrder(keys("bank").getFirst(), keys("shop").getFirst());
        assertThat(directory.resolve("network/secrets.yaml")).doesNotExist();
        assertThat(text()).contains(bank).doesNotContain(privateKey("bank"));
        assertThat(run("validator-key", "--directory", path("bank")))
                .as("a key is never replaced")
                .isEqualTo(1);
    }

    @Test
    void shouldAddTheKeyOfAFurtherPodToAnInstallation() throws IOException {
        run("genesis", "--name", "ours");
        Path secrets = directory.resolve("network/secrets.yaml");
        String before = Files.readString(secrets);

        assertThat(run("validator-key", "--pod=4", "--secrets=" + secrets, "--directory", path("archive")))
                .isZero();

        String after = Files.readString(secrets);
        assertThat(after).startsWith(before).contains("\n  node-4.key: ", "\n  node-4.admin-key: ");
        PublicKey added = publicKey(KEY.matcher(after).results().toList().getLast());
        assertThat(directory.resolve("archive/public-key.txt")).hasContent(ValidatorKeyText.of(added));
        assertThat(directory.resolve("archive/secrets.yaml")).doesNotExist();
        for (String wrong : List.of("network/secrets.yaml", "network/values.yaml", "missing.yaml")) {
            assertThat(run("validator-key", "--pod=4", "--secrets=" + path(wrong), "--directory", path("other")))
                    .as(wrong)
                    .isEqualTo(1);
        }
        assertThat(secrets).hasContent(after);
        assertThat(directory.resolve("other")).doesNotExist();
    }

    @Test
    void shouldRefuseADuplicateAMistypedAndAPrivateKey() throws IOException {
        String bank = newValidator("bank");
        String mistyped = bank.substring(0, 30) + (bank.charAt(30) == 'q' ? 'p' : 'q') + bank.substring(31);

        for (String second : List.of(bank, mistyped, privateKey("bank"))) {
            assertThat(run("genesis", "--name", "ours", "--validator-key", bank + "," + second))
                    .isEqualTo(1);
        }

        assertThat(text())
                .contains("number 2 is the same as number 1", "number 2 is mistyped", "as a private key does")
                .doesNotContain(privateKey("bank"));
        assertThat(directory.resolve("network")).doesNotExist();
    }

    @Test
    void shouldLetOnlyTheOwnerReadSecrets() throws IOException {
        run("genesis", "--name", "ours");

        for (String secret : List.of("secrets.yaml", "owner-words.txt")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(
                            directory.resolve("network").resolve(secret))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void shouldLeaveOnlyItsPublicFilesToGit() throws IOException {
        Path own = Files.createDirectory(directory.resolve("own"));
        Files.writeString(own.resolve(".gitignore"), "notes.txt");
        Files.createFile(own.resolve("notes.txt"));

        run("genesis", "--name", "ours");
        run("validator-key", "--directory", own.toString());

        assertThat(new GitRepository(directory).committable())
                .containsOnly("network/genesis.json", "network/values.yaml", "own/public-key.txt", "own/values.yaml");
    }

    @Test
    void shouldOverwriteNothing() throws IOException {
        run("genesis", "--name", "ours");
        Genesis before = genesis("network");

        assertThat(run("genesis", "--name", "ours")).isEqualTo(1);

        assertThat(text()).contains("already exists");
        assertThat(genesis("network")).isEqualTo(before);
    }

    @Test
    void shouldGiveTheSupplyToAnAddressOfAnyNetwork() throws IOException {
        PublicKey account = DevelopmentGenesis.get().allocations().getFirst().account();
        String address = new Address("rns", account).toString();

        assertThat(run("genesis", "--name", "ours", "--owner", address)).isZero();

        assertThat(genesis("network").allocations())
                .extracting(Allocation::account)
                .containsExactly(account);
        assertThat(directory.resolve("network/owner-words.txt")).doesNotExist();
    }

    @Test
    void shouldSayWhatIsWrong() throws IOException {
        assertThat(run("genesis")).isEqualTo(2);
        assertThat(run("genesis", "--name", "x", "--supply", "many")).isEqualTo(1);
        assertThat(run("genesis", "--name", "x", "--supply", "0")).isEqualTo(1);
        assertThat(run("genesis", "--name", "x", "--validators", "64")).isEqualTo(1);
        assertThat(run("genesis", "--name", "x", "--owner", "nobody")).isEqualTo(1);

        assertThat(text())
                .contains("Missing required option: '--name=")
                .contains("--supply must be a number")
                .contains("--supply must be more than 0")
                .contains("--validators must be 1 to 63, not 64")
                .contains("--owner is invalid");
        assertThat(directory.resolve("network")).doesNotExist();
    }

    @Test
    void shouldTakeOverTheAccountsOfARunningNetwork() throws IOException {
        try (RocksStorage storage = RocksStorage.open(directory.resolve("chain"))) {
            BusyNode busy = new BusyNode(storage);
            for (int i = 0; i < 12; i++) {
                busy.mineOne();
            }
            HttpServer node = ServedChain.serve(busy);
            try {
                String url = "http://127.0.0.1:" + node.getAddress().getPort();
                assertThat(run("genesis", "--name", "copy", "--accounts-of", url))
                        .as(text())
                        .isZero();
                assertThat(run("genesis", "--name", "x", "--accounts-of", url, "--at", "13", "--directory", path("x")))
                        .isEqualTo(1);
            } finally {
                node.stop(0);
            }

            List<Allocation> copied = genesis("network").allocations();
            assertThat(copied).hasSizeGreaterThan(2);
            assertThat(copied)
                    .allSatisfy(allocation -> assertThat(
                                    busy.chain().account(allocation.account()).balance())
                            .isEqualTo(allocation.amount()));
            assertThat(copied.stream()
                            .mapToLong(allocation -> allocation.amount().mon())
                            .sum())
                    .isEqualTo(supply(busy));
            assertThat(text()).contains("--at must be 0 to 12");
        }
    }

    @Test
    void shouldMakeANetworkWithAssetsThatNeedNoCoinsUnlessOldNodesMustJoin() throws IOException {
        run("genesis", "--name", "new");
        run("genesis", "--name", "old", "--rules", "1", "--directory", path("old"));

        assertThat(genesis("network").block0().header().version()).isEqualTo(5);
        assertThat(genesis("network").minimumFee()).isEqualTo(Amount.ZERO);
        assertThat(read("old/genesis.json")).doesNotContain("rules");
        assertThat(run("genesis", "--name", "x", "--rules", "6", "--directory", path("x")))
                .isEqualTo(1);
    }

    @Test
    void shouldTakeOverAssetsAndLetAnIssuerWithoutCoinsSend() throws IOException {
        Genesis source = AssetSamples.genesis("copy-genesis");
        PrivateKey creator = PrivateKey.of(HexFormat.of().parseHex("05".repeat(32)));
        source = source.withAllocations(List.of(new Allocation(creator.publicKey(), Amount.ofCoins(1))));
        AssetDefinition stamp = new AssetDefinition(creator.publicKey(), "STAMP", "Stamps", 0, 0, 0, Set.of());
        List<Transaction> define = List.of(AssetBody.of(
                        Genesis.networkId(source.networkHash()),
                        creator.publicKey(),
                        0,
                        List.of(new AssetOperation.Define(stamp, "")))
                .withFee(Amount.ofCoins(1))
                .sign(creator, source.networkHash(), new byte[32]));
        BlockHeader header = new BlockHeader(
                2,
                1,
                source.networkHash(),
                Block.transactionsRoot(define),
                Hash.ZERO,
                source.timestampMillis() + 1,
                QuorumRules.TARGET,
                PublicKey.fromHex("07".repeat(32)),
                2);
        HttpServer node = ServedChain.serve(source, 1, new Block(header, define).toBytes());
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort();
            run("genesis", "--name", "copy", "--accounts-of", url);
            run("genesis", "--name", "x", "--accounts-of", url, "--rules", "1", "--directory", path("x"));
        } finally {
            node.stop(0);
        }

        assertThat(genesis("network").assetEntries())
                .containsAll(source.assetEntries())
                .contains(AssetState.of(stamp), new KnownAccount(new KnownAccountKey(creator.publicKey()), true));
        assertThat(text()).contains("assets        3 copied", "which --rules 1 would lose");
    }

    private static long supply(BusyNode busy) {
        Genesis genesis = busy.chain().genesis();
        long subsidies = 0;
        for (long height = 1; height <= busy.chain().head().height(); height++) {
            subsidies += genesis.subsidyAt(height).mon();
        }
        return subsidies
                + genesis.allocations().stream()
                        .mapToLong(allocation -> allocation.amount().mon())
                        .sum();
    }

    /** The answers that the command asks a node for. */
    private int run(String... arguments) {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        if (arguments[0].equals("genesis") && !all.contains("--directory")) {
            all.addAll(List.of("--directory", path("network")));
        }
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return SetupCommands.run(all, out, out);
    }

    private String path(String folder) {
        return directory.resolve(folder).toString();
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    /** Returns the public key. */
    private String newValidator(String folder) throws IOException {
        assertThat(run("validator-key", "--directory", path(folder))).isZero();
        return read(folder + "/public-key.txt").strip();
    }

    private String privateKey(String folder) throws IOException {
        return KEY.matcher(read(folder + "/secrets.yaml"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private Genesis genesis(String folder) throws IOException {
        return GenesisDocument.parse(Files.readString(directory.resolve(folder).resolve("genesis.json")));
    }

    private List<PublicKey> keys(String folder) throws IOException {
        return KEY.matcher(Files.readString(directory.resolve(folder).resolve("secrets.yaml")))
                .results()
                .map(SetupCommandsTest::publicKey)
                .sorted()
                .toList();
    }

    private List<String> secretNames(String folder) throws IOException {
        return Files.readAllLines(directory.resolve(folder).resolve("secrets.yaml")).stream()
                .filter(line -> line.startsWith("  name: "))
                .toList();
    }

    private static PublicKey publicKey(MatchResult key) {
        return PrivateKey.of(HexFormat.of().parseHex(key.group(1))).publicKey();
    }

    private PublicKey owner(String folder) throws IOException {
        String words = Files.readString(directory.resolve(folder).resolve("owner-words.txt"));
        return AccountPath.derive(Mnemonic.parse(words).toSeed(""), 0).publicKey();
    }
}
