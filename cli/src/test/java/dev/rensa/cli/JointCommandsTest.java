package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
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

    private CliRun run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliRun run = CliRun.of(
                "joint " + line.replace("~", folder.toString()), Map.of("RENSA_NODE_URL", node.url()), input, out);
        said = out.toString(StandardCharsets.UTF_8);
        return run;
    }
}
