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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member proposes and signs through its wallet service. */
class TreasuryCommandsTest {

    private static final String DIGEST = "7c".repeat(32);
    private static final String TREASURY = "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m";
    private static final String SUPPLIER = "rns1pf49ke5fkzqev4x7j46uajq92f4zan6kcpty5yvm5c3g6wf2dqanqg3faqr";
    private static final String PATH = "/wallets/w1/proposals/" + DIGEST;

    private static final String ACCOUNT = "{'walletId':'%s','name':'reserve','address':'" + TREASURY + "'}";

    private static final String CONTACTS =
            "{'contacts':[{'name':'roastery','address':'" + SUPPLIER + "','confirmed':%s}]}";
    private static final String PROPOSAL = """
            {'digest':'%s','walletId':'w1','address':'%s','accountName':'reserve','nonce':3,'kind':'operations',
             'state':'open','fee':{'symbol':'RNS','quantity':'0'},'warnings':['rival'],'missingDeclines':2,
             'operations':[{'kind':'transfer','moved':{'symbol':'RNS','quantity':'1200'},'recipient':'%s',
                            'memo':'x\\nPAY         1 RNS'}],
             'policy':{'required':2,'missing':1,'signers':[{'key':'0211111111','name':'bank','signed':true},
                                                           {'key':'0322222222','own':true}]}}
            """.formatted(DIGEST, TREASURY, SUPPLIER);

    private final ScriptedWallet wallet = new ScriptedWallet()
            .on("GET /status", "{'network':{'coinSymbol':'RNS','addressPrefix':'rns'}}")
            .on("GET /joint-accounts", "{'accounts':[" + ACCOUNT.formatted("w1") + "]}")
            .on("GET /wallets/w1", "{'id':'w1','label':'cafe'}")
            .on("GET /names", "{'wallets':[]}")
            .on("GET /contacts", CONTACTS.formatted(true))
            .on("GET /proposals", "{'proposals':[" + PROPOSAL + "]}")
            .on("POST " + PATH + "/sign", PROPOSAL)
            .on("POST /wallets/w1/joint-accounts/" + TREASURY + "/proposals", 201, PROPOSAL);

    TreasuryCommandsTest() throws IOException {}

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldShowAProposalAndSignItOnlyAfterAYes() {
        CliRun refused = run("proposal sign " + DIGEST);

        assertThat(refused.err().lines())
                .contains("PAY         1,200 RNS", "  recipient " + SUPPLIER + " (roastery)")
                .contains("signed by   bank; it needs 1 of key-03222222")
                .anyMatch(line -> line.startsWith("WARNING     another proposal has its nonce"))
                .noneMatch(line -> line.startsWith("PAY         1 RNS"));
        assertThat(wallet.sent).isEmpty();
        assertThat(run("proposal sign --yes " + DIGEST).status()).isZero();
        assertThat(wallet.sent).map(ScriptedWallet.Sent::target).containsExactly("POST " + PATH + "/sign");
    }

    @Test
    void shouldNameAFileThatHasNoReadableSignature(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("safe.sig"), "Access denied.\n");

        CliRun refused = run("proposal attach " + DIGEST + " " + file);

        assertThat(refused.err()).contains("safe.sig: This has no readable signature");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldSignNeitherAnUnknownOperationNorAShortDigestOfAScript() {
        assertThat(run("proposal sign --yes " + DIGEST.substring(0, 8)).status())
                .isEqualTo(2);
        wallet.on("GET /proposals", "{'proposals':[" + PROPOSAL.replace("transfer", "burn") + "]}");

        assertThat(run("proposal sign --yes " + DIGEST).status()).isEqualTo(1);

        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldProposeWithTheGivenKey() {
        CliRun run = run("treasury pay 1200 --from reserve --to " + SUPPLIER + " --idempotency-key rent-1");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(wallet.sent.getFirst().idempotencyKey()).isEqualTo("rent-1");
        JsonObject body = wallet.sent.getFirst().body();
        assertThat(body.text("quantity") + " " + body.text("asset")).isEqualTo("1200 RNS");
    }

    @Test
    void shouldRelyOnlyOnANameThatAnApproverHasConfirmed() {
        wallet.on("GET /contacts", CONTACTS.formatted(false));

        assertThat(output("proposal show " + DIGEST)).contains("(no approver has confirmed the name roastery)");
        assertThat(run("treasury pay 1 --from reserve --to roastery --yes").err())
                .contains("no contact that an approver");
        assertThat(wallet.sent).isEmpty();

        wallet.on("GET /contacts", CONTACTS.formatted(true));
        assertThat(run("treasury pay 1 --from reserve --to roastery").status()).isZero();
        assertThat(wallet.sent.getFirst().body().text("recipient")).isEqualTo(SUPPLIER);
    }

    @Test
    void shouldTellTheOutcomeAfterTheLastSignature() {
        String complete = PROPOSAL.replace("'missing':1", "'missing':0");
        wallet.on("POST " + PATH + "/sign", complete).on("GET " + PATH, complete.replace("'open'", "'carried-out'"));

        assertThat(output("proposal sign --yes " + DIGEST)).contains("state       carried-out");
    }

    @Test
    void shouldNotGuessTheMemberAmongSeveralWallets() {
        wallet.on(
                "GET /joint-accounts",
                "{'accounts':[" + ACCOUNT.formatted("w1") + "," + ACCOUNT.formatted("w2") + "]}");

        assertThat(run("treasury pay 1 --from reserve --to " + SUPPLIER).err()).contains("--wallet");
        assertThat(wallet.sent).isEmpty();
    }

    private String output(String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url()), "", out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private CliRun run(String line) {
        return CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url()));
    }
}
