package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
import dev.rensa.fixture.GitRepository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command loses its output or a user's file without a word. */
class OutputTest {

    private static final String VECTORS = "../libs/protocol/src/test/resources/vectors/assets/";
    private static final String RECEIPT = "{\"receipt\":2}";

    private static final OutputStream FULL_DISK = new OutputStream() {
        @Override
        public void write(int next) throws IOException {
            throw new IOException("No space left on device");
        }
    };

    @TempDir
    private Path folder;

    private ScriptedWallet wallet;
    private Map<String, String> environment;

    @BeforeEach
    void start() throws IOException {
        wallet = new ScriptedWallet()
                .on("GET /contacts", "{'contacts':[]}")
                .on("GET /transfers/p1/receipt", RECEIPT)
                .on("GET /keys", "{'keys':[{'id':'k1','name':'till','role':'spender'}]}")
                .on("DELETE /keys/k1", "{}")
                .on("POST /keys", "{'id':'k1','name':'owner','role':'admin','secret':'rensa_once'}");
        environment = Map.of("RENSA_WALLET_URL", wallet.url());
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"completion", "--help", "receipt p1", "contact list --json"})
    void shouldFailWhenTheOutputIsLost(String line) {
        CliRun run = CliRun.of(line, environment, "", FULL_DISK);

        assertThat(run.err()).contains("its output could not be written");
        assertThat(run.status()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"--help, 0", "contact list --json, 0", "receipt p1, 0", "key revoke till, 7"})
    void shouldLetAReaderEndEarlyIfTheCommandChangesNothing(String line, int status) {
        assertThat(CliRun.of(line, environment, "", FULL_DISK, true).status()).isEqualTo(status);
    }

    @Test
    void shouldSayWhatWasDone() {
        assertThat(CliRun.of("key revoke till --json", environment, "", FULL_DISK)
                        .err())
                .contains("Revoked the key till.");
    }

    @Test
    void shouldSaveSecretsWhereGitDoesNotTakeThem() throws IOException {
        GitRepository repository = new GitRepository(folder);
        Files.writeString(folder.resolve(".gitignore"), "notes.txt");
        Files.createFile(folder.resolve("notes.txt"));
        Path key = Files.createDirectory(folder.resolve("keys")).resolve("owner");
        Path words = folder.resolve("#words[1]*");
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        CliRun.of("key create owner --role admin --json --save-key " + key, environment, "", out);
        CliRun.of("guardian create --save-words " + words, environment);
        CliRun.of("receipt p1 --output " + folder.resolve("receipt.json"), environment);

        assertThat(key).hasContent("rensa_once");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("k1").doesNotContain("rensa_once");
        assertThat(words).isNotEmptyFile();
        assertThat(repository.committable()).containsOnly("receipt.json");
    }

    @Test
    void shouldCreateNoKeyBesideALinkedGitignore() throws IOException {
        GitRepository repository = new GitRepository(folder);
        Path rules = Files.createFile(folder.resolve("rules"));
        Files.createSymbolicLink(folder.resolve(".gitignore"), rules);

        CliRun run = CliRun.of("key create owner --role admin --save-key " + folder.resolve("owner"), environment);

        assertThat(run.status()).isEqualTo(2);
        assertThat(repository.committable()).doesNotContain("owner");
        assertThat(rules).isEmptyFile();
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldCreateNoKeyWhoseFileExists() throws IOException {
        Path key = Files.writeString(folder.resolve("owner.key"), "older");

        CliRun run = CliRun.of("key create owner --role admin --save-key " + key, environment);

        assertThat(run.status()).isEqualTo(2);
        assertThat(key).hasContent("older");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldShowALostSecretOnlyIfNoOtherKeyOpensTheWallet() {
        Map<String, String> withKey = Map.of("RENSA_WALLET_URL", wallet.url(), "RENSA_API_KEY", "admin");

        CliRun first = CliRun.of("key create owner --role admin", environment, "", FULL_DISK);
        CliRun further = CliRun.of("key create owner --role admin", withKey, "", FULL_DISK);

        assertThat(first.err()).contains("rensa_once");
        assertThat(further.err()).contains("key revoke k1").doesNotContain("rensa_once");
        assertThat(first.status()).isEqualTo(7).isEqualTo(further.status());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "receipt p1 --output",
                "statement POINT --proof",
                "statement POINT --csv",
                "statement --wallet cafe --csv"
            })
    void shouldAskBeforeItReplacesAFileOfAnotherKind(String line) throws IOException {
        Path payroll = Files.writeString(folder.resolve("payroll.csv"), "recipient,amount\nhanako,5\n");

        CliRun run = CliRun.of(line + " " + payroll, environment);

        assertThat(run.err()).contains("Replace it?", "Nothing was done");
        assertThat(payroll).content().startsWith("recipient");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldReplaceAnotherKindAfterAYesAndItsOwnWithoutAQuestion() throws IOException {
        Path file = Files.writeString(folder.resolve("receipt.json"), "notes");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("latest"), file);

        assertThat(CliRun.of("receipt p1 --yes -o " + link, environment)).isEqualTo(new CliRun(0, ""));
        assertThat(CliRun.of("receipt p1 -o " + link, environment)).isEqualTo(new CliRun(0, ""));

        assertThat(file).hasContent(RECEIPT);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("receipt.json", "latest");
    }

    @ParameterizedTest
    @CsvSource({
        "receipt p1 --output, payment, false",
        "receipt p1 --output, statement, true",
        "statement POINT --proof, payment, true",
        "statement POINT --proof, statement, false"
    })
    void shouldTellAReceiptFromAProof(String line, String vector, boolean asks) throws IOException {
        Path file = Files.copy(Path.of(VECTORS + vector + ".json"), folder.resolve("kept.json"));

        assertThat(CliRun.of(line + " " + file, environment).err().contains("Replace it?"))
                .isEqualTo(asks);
    }

    @Test
    void shouldTellTheStatementOfAnAssetFromThatOfAWallet() throws IOException {
        Path ofAsset = Files.writeString(folder.resolve("a.csv"), "\uFEFFasset,from,to,period,item,shop,quantity\r\n");
        Path ofWallet = Files.writeString(folder.resolve("w.csv"), "\uFEFFtime,kind,amount,balance,symbol\r\n");

        assertThat(CliRun.of("statement POINT --csv " + ofAsset, environment).err())
                .doesNotContain("Replace");
        assertThat(CliRun.of("statement --wallet cafe --csv " + ofWallet, environment)
                        .err())
                .doesNotContain("Replace");
        assertThat(CliRun.of("statement POINT --csv " + ofWallet, environment).err())
                .contains("Replace");
        assertThat(CliRun.of("statement POINT --csv " + ofAsset + " --proof " + ofAsset, environment)
                        .err())
                .contains("different files");
    }

    @ParameterizedTest
    @CsvFileSource(files = VECTORS + "restores.csv", numLinesToSkip = 1)
    void shouldAgreeWithTheOtherVerifiersOnRestores(String name, String restores, boolean valid) {
        CliRun run = CliRun.of(verify("payment") + (" " + restores).replace(" ", " --restored "), Map.of());

        assertThat(run.status() == 0).as(name).isEqualTo(valid);
    }

    @Test
    void shouldRefuseTheReceiptOfABlockThatThisMachineHasGivenUp() throws IOException {
        Path network = Files.createDirectory(folder.resolve("network"));
        Files.copy(Path.of(VECTORS + "genesis.json"), network.resolve("genesis.json"));
        Files.writeString(network.resolve("trusted-block"), "1:" + "ab".repeat(32) + ":5000000\n");

        CliRun run = CliRun.of("verify " + VECTORS + "payment.json", checkout(), "", new ByteArrayOutputStream());

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("Do not accept it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldVerifyASavedFileWithTheGenesisOfTheCheckout(String charset) throws IOException {
        Path genesis = Files.createDirectory(folder.resolve("network")).resolve("genesis.json");
        Files.copy(Path.of(VECTORS + "genesis.json"), genesis);
        String receipt = "\uFEFF" + Files.readString(Path.of(VECTORS + "payment.json"));
        Path file = Files.writeString(folder.resolve("saved.json"), receipt, Charset.forName(charset));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        CliRun run = CliRun.of("verify " + file + " --json", checkout(), "", out);

        assertThat(run.status()).isZero();
        assertThat(run.err()).contains(genesis.toString());
        assertThat(JsonObject.parse(out.toString(StandardCharsets.UTF_8)).names())
                .contains("transactionId", "epochId");
    }

    @ParameterizedTest
    @CsvSource({
        "statement, 0, (?s)The proof is valid. This statement is final:\\n  network      .* signed\\n.*",
        "payment, 0, (?s)The receipt is valid. This transaction is final:.*  epoch .* signed\\n.*",
        "copy-payment, 1, The receipt is invalid: it belongs to another network.*\\n",
        "missing, 1, ''"
    })
    void shouldKeepTheVerdictsThatScriptsRead(String sample, int status, String output) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        CliRun run = CliRun.of(verify(sample), Map.of(), "", out);

        assertThat(run.status()).isEqualTo(status);
        assertThat(out.toString(StandardCharsets.UTF_8)).matches(output);
    }

    private Map<String, String> checkout() {
        return Map.of("RENSA_SCRIPT", folder.resolve("rensa").toString(), "RENSA_HOME", folder.toString());
    }

    private static String verify(String sample) {
        return "verify " + VECTORS + sample + ".json --genesis " + VECTORS + "genesis.json";
    }
}
