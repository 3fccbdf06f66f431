package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands add to the library: files, recovery words, the question, and exit statuses. */
class JointCommandsTest {

    private static final Path GENESIS =
            Path.of(System.getProperty("rensa.root"), "libs/protocol/src/test/resources/vectors/joint/genesis.json");
    private static final String ACCOUNT = " --account ~/account";

    @TempDir
    Path folder;

    private ScriptedWallet node;
    private String status;
    private String said = "";
    private String propose = "";

    @BeforeEach
    void proposeAPayment() throws IOException {
        node = new ScriptedWallet();
        StringBuilder create = new StringBuilder("create ~/account --json --required 2 --genesis ~/genesis");
        Files.copy(GENESIS, folder.resolve("genesis"));
        for (String name : new String[] {"a", "b"}) {
            run("key --name " + name + " --save-words ~/" + name, "");
            create.append(" --signer ").append(said.strip());
        }
        run(create.toString(), "");
        JsonObject account = JsonObject.parse(said);
        status = "{'nodeKey':'00','ready':true,'role':'validator','ledger':{'rules':4},'networkHash':'"
                + account.text("networkHash") + "'}";
        node.on("GET /status", status)
                .on(
                        "GET /accounts/" + account.text("address"),
                        "{'balance':900000000,'nextNonce':0,'pendingNextNonce':0}");
        propose = "propose pay 2 --out ~/pay --to " + account.text("address") + ACCOUNT;
        assertThat(run(propose, "")).isEqualTo(new CliRun(0, ""));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void shouldAskTheNodeForAHoldWhoseIdHasCapitals() {
        node.on("GET /status", status.replace("'rules':4", "'rules':4,'timeMillis':1"));
        node.on("GET /holds/" + "ab".repeat(32), 404, "{'code':'unknown-hold','detail':'this hold has ended'}");

        CliRun released = run("propose release " + "AB".repeat(32) + " --out ~/release" + ACCOUNT, "");

        assertThat(released.err()).contains("this hold has ended");
        assertThat(released.status()).isOne();
    }

    @Test
    void shouldLeaveTheFileAloneAfterEachRefusal() throws IOException {
        run("sign ~/pay --words ~/a" + ACCOUNT, "y\n");
        String before = Files.readString(folder.resolve("pay"));
        run("key --name c --save-words ~/c", "");

        assertThat(run("sign ~/pay --json --words ~/b" + ACCOUNT, "n\n").err())
                .containsSubsequence(
                        "PAY         2 ", "signed by   a;", "Sign all of this as b?", "Nothing was signed");
        assertThat(run("sign ~/pay --yes --words ~/c" + ACCOUNT, "").err()).contains("no signer of this account");
        assertThat(run("sign ~/pay --signature ~/c" + ACCOUNT, "").status()).isOne();
        assertThat(run("show ~/pay --save-digest ~/pay" + ACCOUNT, "").status()).isEqualTo(2);
        assertThat(run(propose, "").err()).contains("exists already");
        assertThat(run("submit ~/pay" + ACCOUNT, "").err()).contains("1 of the 2 signatures");

        assertThat(folder.resolve("pay")).hasContent(before);
        assertThat(node.sent).isEmpty();
    }

    @Test
    void shouldCombineCopiesAndLeaveTheOutcomeOpenAfterALostAnswer() throws IOException {
        Files.copy(folder.resolve("pay"), folder.resolve("copy"));
        run("sign ~/pay --yes --words ~/a" + ACCOUNT, "");
        run("sign ~/copy --yes --words ~/b" + ACCOUNT, "");
        run("combine ~/pay ~/copy" + ACCOUNT, "");
        assertThat(said).contains("Anybody can submit it");

        node.on("POST /transactions", 502, "{}");
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
        node.on("POST /transactions", "{}");
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
        node.on("POST /transactions", 409, "{'code':'replacement-fee-too-low'}");
        assertThat(run("submit ~/pay --timeout 0" + ACCOUNT, "").status()).isEqualTo(4);
        node.on("POST /transactions", 403, "{}");
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
        node.on("POST /transactions", 403, "{'code':'foreign-origin'}");
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);

        node.on("POST /transactions", 422, "{'code':'insufficient-funds'}");
        CliRun unpaid = run("submit ~/pay" + ACCOUNT, "");
        assertThat(unpaid.status()).isOne();
        assertThat(unpaid.err()).contains("refuses", "The signatures stay valid");

        node.on("GET /status", status.replace("'ready':true", "'ready':false"));
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
        node.on("GET /status", status.replace("'role':'validator',", ""));
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
        node.on(
                "GET /status",
                "{'nodeKey':'00','ready':true,'role':'validator','ledger':{'rules':4},'networkHash':'other'}");
        assertThat(run("submit ~/pay" + ACCOUNT, "").status()).isEqualTo(4);
    }

    @Test
    void shouldSignOnlyTheProposalThatWasShown() throws IOException {
        run("show ~/pay --json --save-digest ~/digest" + ACCOUNT, "");
        String digest = " --digest " + JsonObject.parse(said).text("digest");
        String words = Files.readString(folder.resolve("a"));
        run(propose.replace("pay 2 --out ~/pay", "pay 3 --out ~/swapped"), "");

        assertThat(run("sign ~/pay --yes --words -" + ACCOUNT, words).status()).isEqualTo(2);
        assertThat(run("sign ~/swapped --words -" + digest + ACCOUNT, words).err())
                .contains("another digest");
        assertThat(run("sign ~/pay --words -" + digest + ACCOUNT, words).status())
                .isZero();

        assertThat(run("show ~/genesis --save-digest ~/digest" + ACCOUNT, "").status())
                .isEqualTo(2);
        assertThat(folder.resolve("digest")).doesNotExist();
    }

    @Test
    void shouldNameTheFileThatIsWrong() throws IOException {
        String proposal = Files.readString(folder.resolve("pay"));
        Files.writeString(folder.resolve("cut"), proposal.substring(0, proposal.length() - 40));
        Files.writeString(folder.resolve("empty"), "");
        run(propose.replace("pay 2 --out ~/pay", "pay 3 --out ~/other"), "");

        assertThat(run("submit ~/pay ~/cut ~/pay" + ACCOUNT, "").err()).contains(folder.resolve("cut") + ": ");
        assertThat(run("combine ~/pay ~/other" + ACCOUNT, "").err()).contains(folder.resolve("other") + ": ");
        assertThat(run("sign ~/pay --signature ~/empty" + ACCOUNT, "").err())
                .contains(folder.resolve("empty") + ": This has no readable signature");
        assertThat(run("key --name c --public-key ~/empty", "").err())
                .contains(folder.resolve("empty") + ": This has no readable public key");
        assertThat(run("show --account ~/cut", "").err()).contains(folder.resolve("cut") + ": ");
    }

    @Test
    void shouldSayThatALateProposalIsDead() {
        node.on("GET /status", status.replace("'rules':4", "'rules':4,'timeMillis':1000000000000"));
        String payee = new Address("ex", PublicKey.fromHex("22".repeat(32))).toString();
        assertThat(run("propose hold 1 --for 1hour --out ~/late --to " + payee + ACCOUNT, "")
                        .status())
                .isZero();

        assertThat(run("sign ~/late --words ~/a" + ACCOUNT, "y\n").err())
                .containsSubsequence("WARNING: Its deadline 2001-09-09T02:46:40Z has passed", "Sign all of this");
        run("sign ~/late --yes --words ~/b" + ACCOUNT, "");
        assertThat(said).contains("too late").doesNotContain("Anybody can submit");

        node.on("POST /transactions", 422, "{'code':'deadline-passed'}");
        assertThat(run("submit ~/late" + ACCOUNT, "").err())
                .contains("Make a new proposal with --nonce 0")
                .doesNotContain("later");
    }

    @Test
    void shouldNameTheRealLimitsOfAmountAndFee() {
        String other = propose.replace("~/pay", "~/other");

        assertThat(run(other.replace("pay 2", "pay 92233720368.54775807") + " --fee 1", "")
                        .err())
                .contains("and fee together may be at most");
        assertThat(run(other + " --fee 0", "")).isEqualTo(new CliRun(0, ""));
    }

    private CliRun run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliRun run = CliRun.of(
                "joint " + line.replace("~", folder.toString()), Map.of("RENSA_NODE_URL", node.url()), input, out);
        said = out.toString(StandardCharsets.UTF_8);
        return run;
    }
}
