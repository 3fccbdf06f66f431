package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the command line sends and says. The tutorial's test runs it against real services. */
class RensaCliTest {

    private static final String CAFE =
            "{'id':'c','label':'cafe','reference':'cafe','address':'rns1pcafe','accounts':[]}";
    private static final String HANAKO =
            "{'id':'h','label':'花子','reference':'hanako','address':'rns1phanako','accounts':[]}";
    private static final String PAYMENT =
            "{'id':'p1','state':'%s','fee':0,'height':7,'idempotencyKey':'k1','reason':'it is late','createdAtMillis':1781524800000}";
    private static final String PAY = "pay 1.5 --from cafe --to hanako";
    private static final String TRANSFERS = "POST /wallets/c/transfers";
    private static final String PAYOUTS = "POST /wallets/c/payouts";

    private ScriptedWallet wallet;

    private record Run(int status, String out, String err) {}

    @BeforeEach
    void withACafeAndItsPoints() throws IOException {
        String point = "{'id':'a','issuer':'rns1pcafe','issuerWalletId':'c','issuerAccount':2,'today':'2026-12-26',"
                + "'definition':{'symbol':'POINT','decimals':0,'utcOffsetMinutes':540}}";
        wallet = new ScriptedWallet()
                .on("GET /status", "{'network':{'coinSymbol':'RNS'},'rules':2}")
                .on("GET /contacts", "{'contacts':[]}")
                .on("GET /wallets", "{'wallets':[]}")
                .on("GET /wallets?reference=cafe", "{'wallets':[" + CAFE + "]}")
                .on("GET /wallets?label=cafe", "{'wallets':[" + CAFE + "]}")
                .on("GET /wallets?reference=hanako", "{'wallets':[" + HANAKO + "]}")
                .on("GET /wallets?label=花子", "{'wallets':[" + HANAKO + "]}")
                .on("GET /wallets?q=h", "{'wallets':[" + HANAKO + "]}")
                .on("GET /wallets/c", CAFE)
                .on("GET /assets", "{'assets':[" + point + "]}")
                .on("GET /assets/POINT", point)
                .on("GET /assets/PONT", 404, "{'code':'unknown-asset'}")
                .on(TRANSFERS, PAYMENT.formatted("final"));
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    void shouldPayWithTheKeyOfTheEnvironment() {
        Run run = run("--json " + PAY + " --memo @hanako --idempotency-key order-1");

        assertThat(JsonObject.parse(run.out()).text("id")).isEqualTo("p1");
        assertThat(wallet.sent).singleElement().satisfies(sent -> {
            assertThat(List.of(sent.idempotencyKey(), sent.apiKey())).containsExactly("order-1", "secret");
            assertThat(sent.body().toJson())
                    .contains("\"recipient\":\"rns1phanako\",\"amount\":150000000,\"memo\":\"@hanako\"");
        });
    }

    @Test
    void shouldListTheLabelOfAWalletWithoutAReference() {
        wallet.on("GET /wallets", "{'wallets':[{'id':'t','label':'Till','address':'rns1ptill','accounts':[]}]}");

        assertThat(run("wallet list").out()).containsPattern("Till +Till +rns1ptill");
    }

    @Test
    void shouldIssueFromTheIssuersAccount() {
        wallet.on("POST /wallets/c/operations", PAYMENT.formatted("final"));

        assertThat(run("issue 1200 point --to hanako").out()).startsWith("Final: cafe issues 1,200 POINT to hanako.");
        assertThat(wallet.sent.getFirst().body().number("account")).isEqualTo(2);
    }

    @Test
    void shouldShowTheSumOfOneShopAndSayWhenItMayBeTooLow() {
        wallet.on(
                        "GET /assets/POINT/shops?from=2026-11-01&to=2026-11-30&shop=rns1pcafe",
                        "{'definition':{'symbol':'POINT','decimals':0},'closed':true,'complete':false,"
                                + "'shops':[{'shop':'rns1pcafe','redeemed':1200,'issued':0,'revoked':0}]}")
                .on("GET /names", "{'wallets':[]}");

        assertThat(run("statement POINT --month 2026-11 --shop cafe").out())
                .contains("Redeemed at cafe", "1,200 POINT", "may be too low")
                .doesNotContain("not over");
        Run run = run("statement POINT --month 2026-11 --shop cafe --json");
        assertThat(run.status()).isEqualTo(6);
        assertThat(JsonObject.parse(run.out()).names()).contains("quantity", "complete", "error");
    }

    @Test
    void shouldSayHowMuchAReclaimOfEverythingHasMoved() {
        String lots =
                "[{'kind':'reclaim','symbol':'POINT','quantity':'300'},{'kind':'reclaim','symbol':'POINT','quantity':'80'}]";
        wallet.on("POST /wallets/c/operations", "{'id':'p1','state':'final','fee':0,'operations':" + lots + "}");

        assertThat(run("reclaim all POINT --from hanako --to cafe").out())
                .startsWith("Final: cafe moves 380 POINT from");
    }

    @Test
    void shouldNotRepeatAnIssueOfAFormerIssuer() {
        wallet.on(
                "GET /transfers",
                "{'transfers':[{'id':'p0','walletId':'old','state':'final','operations':[{'kind':'issue'}]}]}");

        assertThat(run("issue 5 POINT --to hanako --idempotency-key o-1").err()).contains("former issuer", "p0");
        assertThat(wallet.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        pay 1,000 --from cafe --to hanako        | 2 | '1,000' can be read in two ways
        issue 1.125 POINT --to hanako            | 2 | so 1.125 is not possible
        stauts                                   | 2 | Did you mean `status`?
        wallet bakup                             | 2 | Did you mean `backup`?
        wallet list --jsno                       | 2 | Did you mean `--json`?
        frobnicate                               | 2 | no command 'frobnicate'. See
        issue 25.000 POINT --to hanako           | 2 | two ways. Write 25000 or 25.
        redeem 1.500 POINT --from cafe --at cafe | 2 | two ways. Write 1500 or 1.5.
        wallet create 花子 --label Other         | 1 | '花子' already names another wallet, hanako.
        history cafe --limit x                   | 2 | --limit: 'x' is not a whole number
        pay 0 --from cafe --to hanako            | 2 | '0' is not an amount
        pay 0.000000001 --from cafe --to hanako  | 2 | at most 8 decimals
        pay 1 --from cafe --to hanko             | 2 | no wallet or contact 'hanko'. Did you mean hanako?
        pay 1 --from cafe --to hiroshi           | 2 | 'hiroshi'. `rensa wallet list` shows the names.
        pay 1 --from cafe --to hanako2           | 2 | 'hanako2'. `rensa wallet list` shows the names.
        pay 1 --from cafe --to rns1pdcl4cflrukxd | 2 | begins like an address
        pay 1 --from cafe                        | 2 | --to=NAME'. See `rensa pay --help`.
        balance cafe --api-key=hunter2           | 2 | no option '--api-key'; keys come from RENSA_API_KEY
        issue 1.5 POINT --to hanako              | 2 | POINT has no decimals
        issue 5 PONT --to hanako                 | 2 | no asset 'PONT'. The network has POINT.
        statement POINT --month 2026-13          | 2 | not a month such as 2026-11
        statement --month this --proof proof.txt | 1 | Only past days can be proven
        statement POINT --shop cafe --by cafe    | 2 | Leave --wallet and --by out
        wallet create taro --coins 10            | 1 | no faucet, so nothing was done
        asset hand-over POINT --to hanako        | 1 | Nothing was done
        clock +1day                              | 2 | Name its node with --node-url
        fly                                      | 2 | There is no command 'fly'
        """)
    void shouldSayWhatIsWrongAndSendNothing(String line, int status, String sentence) {
        Run run = run(line);

        assertThat(run.err()).contains(sentence).doesNotContain("Exception", "hunter2");
        assertThat(run.status()).isEqualTo(status);
        assertThat(wallet.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"vault-locked, 1, has no assets", "no-node, 3, no node is usable"})
    void shouldTellANetworkWithoutAssetsFromAnOutage(String obstacle, int status, String sentence) {
        wallet.on("GET /status", "{'network':{'coinSymbol':'RNS'},'obstacles':[{'code':'" + obstacle + "'}]}");

        Run run = run("issue 5 POINT --to hanako");

        assertThat(run.err()).contains(sentence);
        assertThat(run.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"0.125, 12500000", "1.1250, 112500000", "1000.125, 100012500000"})
    void shouldPayDecimalsThatHaveOneMeaning(String typed, long mon) {
        run("pay " + typed + " --from cafe --to hanako");

        assertThat(wallet.sent.getFirst().body().number("amount")).isEqualTo(mon);
    }

    @Test
    void shouldRefuseAnIdThatIsAlsoAReferenceAndANameInTwoEncodings() {
        String id = "ab".repeat(16);
        wallet.on("GET /wallets/" + id, CAFE)
                .on("GET /wallets?reference=" + id, "{'wallets':[" + HANAKO.replace("'hanako'", "'" + id + "'") + "]}")
                .on("GET /wallets?label=Zo\u00eb", "{'wallets':[" + CAFE + "]}")
                .on("GET /wallets?label=Zoe\u0308", "{'wallets':[" + HANAKO + "]}");

        assertThat(run("pay 1 --from cafe --to " + id).err()).contains("several meanings");
        assertThat(run("pay 1 --from cafe --to Zo\u00eb").err()).contains("several meanings");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldSayThatAPaymentIsARepetitionAndOfWhen() {
        wallet.on(TRANSFERS, PAYMENT.formatted("requested")).on("GET /transfers/p1", PAYMENT.formatted("final"));
        assertThat(run(PAY).out()).startsWith("Final: ");

        wallet.replays = true;

        assertThat(run(PAY).out())
                .startsWith("Repeated: this idempotency key was first used on 2026-06-1")
                .doesNotContain("Final");
        assertThat(JsonObject.parse(run(PAY + " --json").out()).flag("repeated"))
                .isTrue();
        wallet.on("GET /transfers/p1", PAYMENT.formatted("failed"));
        assertThat(run(PAY).err()).contains("Repeated: ", "ended unpaid");
    }

    @Test
    void shouldShowTheAmountOfAnAssetThatACutOffListLacks() {
        String point = "{'account':0,'symbol':'POINT','decimals':0,'quantity':'380','available':380}";
        wallet.on("GET /wallets/c", CAFE.replace("[]", "[],'balance':0"))
                .on("GET /wallets/c/assets", "{'assets':[],'complete':false}")
                .on("GET /wallets/c/assets?asset=POINT", "{'assets':[" + point + "],'complete':true}");

        assertThat(run("balance cafe POINT").out()).contains("380  POINT").doesNotContain("more assets");
        assertThat(run("balance cafe").out()).contains("more assets");

        wallet.on("GET /wallets/c/assets?asset=POINT", "{'assets':[],'complete':false}");
        assertThat(run("balance cafe POINT")).extracting(Run::status, Run::out).containsExactly(3, "");
    }

    @Test
    void shouldListLostPaymentsWithTheirIds() {
        String lost = PAYMENT.formatted("expired").replace("}", ",'amount':1}");
        wallet.on("GET /transfers?asset=all&state=lost", "{'transfers':[" + lost + "]}");

        assertThat(run("history --lost").out()).contains("expired", "p1");
        assertThat(run("history --lost --state final").err()).contains("only one of --state");
    }

    @Test
    void shouldEraseANameOnlyAfterAConfirmation() {
        wallet.on("DELETE /wallets/c/name", CAFE);

        assertThat(run("wallet erase cafe").status()).isNotZero();
        assertThat(wallet.sent).isEmpty();
        assertThat(run("wallet erase cafe --yes").out()).contains("Erased");
    }

    @Test
    void shouldEraseAWalletThatARestoreHasLost() {
        wallet.on("DELETE /wallets/lost/name?force=true", "{}");

        assertThat(run("wallet erase lost --again --yes").out()).contains("a wallet with the id lost back");
    }

    @Test
    void shouldListOpenAndUnpaidPayments() {
        for (String state : List.of("open", "unpaid")) {
            wallet.on("GET /transfers?asset=all&state=" + state, "{'transfers':[]}");

            assertThat(run("history --" + state)).extracting(Run::status).isEqualTo(0);
        }
    }

    @Test
    void shouldNotDenyTheRequestsOfAKey() {
        wallet.on("GET /transfers?asset=all&idempotencyKey=k", """
{'transfers':[],'requests':[{'kind':'approval','id':'a1','state':'awaiting-approval','open':true},
{'kind':'refund','id':'r1','state':'final','open':false,'order':'4712','shop':'rns1pcafe'}]}""");

        assertThat(run("history --idempotency-key k").out())
                .containsSubsequence("approval a1", "can still be paid", "refund of order 4712", "final")
                .doesNotContain("No payments");
        assertThat(run("history --idempotency-key k --json").out()).contains("\"requests\"", "a1");
    }

    @Test
    void shouldNotDenyAKeyThatTheDatabaseMayHaveLost() {
        wallet.on(
                "GET /transfers?asset=all&idempotencyKey=k",
                "{'transfers':[],'mayBePaid':true,'requests':[{'kind':'approval','id':'a1','state':'refused'}]}");

        assertThat(run("history --idempotency-key k").out()).contains("may have been paid");
        assertThat(run("history --idempotency-key k --json").out()).contains("\"mayBePaid\":true");
    }

    @Test
    void shouldNotDenyAReferenceThatTheDatabaseMayHaveLost() {
        wallet.on("GET /transfers?asset=all&reference=bill-7&state=open", "{'transfers':[]}");
        wallet.on("GET /entries?reference=bill-7", "{'entries':[],'settled':false,'mayBePaid':true}");

        assertThat(run("history --reference bill-7").out()).contains("may have been paid");
        assertThat(run("history --reference bill-7 --state orphaned").err()).contains("have no --reference");
        assertThat(run("history --reference bill-7 --json").out()).contains("\"mayBePaid\":true");
    }

    @Test
    void shouldNotDenyLostPaymentsWhileTheWalletRecovers() {
        wallet.on("GET /transfers?asset=all&state=lost", "{'transfers':[]}");
        assertThat(run("history --lost").out()).contains("No payments");

        wallet.on(
                "GET /status", "{'network':{'coinSymbol':'RNS'},'recovery':{'waitsFor':['node'],'detail':'it waits'}}");
        Run early = run("history --lost");

        assertThat(early).extracting(Run::status, Run::out).containsExactly(3, "");
        assertThat(early.err()).contains("it waits");
    }

    @ParameterizedTest
    @CsvSource({"false, vault-locked, is not ready", "false, database, is not ready", "true, standstill, cannot pay"})
    void shouldFailInEachFormOfTheStatusWhileTheWalletCannotPay(boolean ready, String code, String verdict) {
        wallet.on(
                "GET /status",
                "{'ready':%s,'openTransfers':0,'nodes':[],'obstacles':[{'code':'%s','detail':'Act.'}]}"
                        .formatted(ready, code));

        Run plain = run("status");

        assertThat(plain.out()).contains(verdict);
        assertThat(plain.err()).contains("Act. [" + code + "]");
        assertThat(List.of(plain.status(), run("status --json").status())).containsOnly(3);
    }

    @Test
    void shouldShowRecoveryAndStuckTransfersWithoutFailing() {
        wallet.on("GET /status", """
            {'ready':true,'openTransfers':1,'nodes':[],'timeMillis':1000,
             'recovery':{'waitsFor':['blocks','sales'],'detail':'it waits'},
             'reconciliation':{'stuckTransfers':['p1']}}
            """);

        Run status = run("status");

        assertThat(status.status()).isZero();
        assertThat(status.out()).contains("it waits. [blocks, sales]", "  p1");
    }

    @Test
    void shouldShowWhatARestoreHasLostAndConfirmOnlyOnRequest() {
        String review = """
            {'open':%b,'lostFromMillis':1000,'lostUntilMillis':2000,'cards':7,'policies':1,'webhooks':0,
             'erasedWallets':0,'waitingTransfers':0,'searching':false,
             'keys':[{'id':'k1','name':'leaked','role':'spender'}]}
            """;
        wallet.on("GET /restore/review", review.formatted(true));
        wallet.on("POST /restore/confirm?lostUntilMillis=2000", review.formatted(false));

        assertThat(run("wallet review").out())
                .contains("leaked", "valid cards", "wallet review --confirm")
                .doesNotContain("Confirmed");
        assertThat(run("wallet review --confirm").status()).isEqualTo(1);
        assertThat(run("wallet review --confirm --yes").out()).contains("Confirmed");
    }

    @Test
    void shouldDateASentPaymentByItsBlock() {
        String sent = PAYMENT.formatted("final").replace("}", ",'amount':1,'blockAtMillis':1800014400000}");
        wallet.on("GET /transfers?asset=all&from=2027-01-01&zone=UTC&time=block", "{'transfers':[" + sent + "]}");

        assertThat(run("history --sent --from 2027-01-01 --zone UTC").out()).contains("2027-01-15 12:00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        pay 2 --from cafe --to hanako           | 'neededMon':200000001,'availableMon':50000000,'reservedMon':100000000 | needs 2.00000001 RNS including fees, but the account has only 0.5 RNS available. Open payments reserve another 1 RNS. `rensa balance cafe` shows
        redeem 5 POINT --from cafe --at hanako  | 'cause':'it needs 5 POINT'      | It needs 5 POINT. `rensa balance cafe POINT` shows
        redeem 5 POINT --from cafe --at hanako  | 'neededMon':1,'availableMon':0  | pays the fee in coins. `rensa pay` gives it some.
        reclaim 5 POINT --from hanako --to cafe | 'cause':'the holder has 3'      | The holder has 3. `rensa reclaim all POINT` moves
        """)
    void shouldAdviseOnAShortageByItsFieldsAndTheCommand(String line, String fields, String advice) {
        String problem = "{'code':'insufficient-funds','detail':'any words'," + fields + "}";
        wallet.on(TRANSFERS, 422, problem).on("POST /wallets/c/operations", 422, problem);

        assertThat(run(line).err()).contains(advice).doesNotContain("ny words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldPayAnythingByOneRouteWithItsNote(String symbol) {
        wallet.on(TRANSFERS, PAYMENT.formatted("final"));

        run("pay 2 " + symbol + " --from cafe --to hanako --reference order-1 --metadata room=12");

        JsonObject body = wallet.sent.getFirst().body();
        assertThat(wallet.sent.getFirst().target()).isEqualTo(TRANSFERS);
        assertThat(body.text("reference")).isEqualTo("order-1");
        assertThat(body.object("metadata").text("room")).isEqualTo("12");
    }

    @Test
    void shouldShowAPaymentByItsReference() {
        String payment =
                "{'id':'p1','state':'final','sender':'rns1pcafe','recipient':'rns1pcafe','amount':1,'coins':'1','fee':0,"
                        + "'memo':'','kind':'payment','reference':'order-1','metadata':{'room':'12'}}";
        wallet.on("GET /transfers?asset=all&search=order-1&limit=5", "{'transfers':[" + payment + "]}")
                .on("GET /transfers/p1", payment)
                .on("GET /names", "{'wallets':[]}");

        assertThat(run("payment show order-1").out())
                .contains("Payment p1 is final")
                .containsPattern("room +12");
    }

    @Test
    void shouldNotAskForARedemptionToBePaidBack() {
        wallet.on("GET /transfers/p1", "{'id':'p1','state':'final','operations':[{'kind':'redeem'}]}");

        assertThat(run("payment cancel p1").err()).contains("Only the issuer");
    }

    @Test
    void shouldListTheMeaningsOfAnAmbiguousName() {
        wallet.on("GET /contacts", "{'contacts':[{'name':'hanako','address':'rns1pother'}]}");

        assertThat(run(PAY).err()).contains("several meanings", "rns1phanako", "rns1pother");
        assertThat(wallet.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        401 | {'code':'credentials-refused'}                              | 1 | does not accept the key in RENSA_API_KEY
        422 | {'code':'day-limit','limitMon':150000000}                   | 1 | limit of 1.5 RNS within 24 hours
        404 | {'code':'not-found','detail':'in other words'}              | 2 | is not a wallet service
        202 | {'id':'p1','state':'expired'}                               | 1 | ended unpaid
        503 | {'code':'no-node','detail':'no node answers'}               | 3 | cannot do this now: no node answers
        202 | {'id':'p1','state':'submitted','idempotencyKey':'k1'}       | 4 | --idempotency-key k1
        202 | {'id':'a1','state':'awaiting-approval','requestedBy':'me'}  | 5 | rensa approval approve a1
        """)
    void shouldTellOutcomesApartByTheExitStatus(int http, String answer, int status, String sentence) {
        wallet.on(TRANSFERS, http, answer);

        Run run = run(PAY + " --timeout 0");

        assertThat(run.err()).contains(sentence);
        assertThat(run.status()).isEqualTo(status);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void shouldTellAMissingReceiptFromAnotherService() {
        wallet.on("GET /transfers/p1/receipt", 404, "{'code':'not-found','detail':'its blocks are mined'}");

        wallet.on("GET /status", "{'openTransfers':0}");
        assertThat(run("receipt p1")).isEqualTo(new Run(1, "", "Its blocks are mined.\n"));

        wallet.on("GET /status", "{'nodeKey':'k'}");
        assertThat(run("receipt p1").err()).contains("is not a wallet service");
    }

    @Test
    void shouldOfferForceByTheCodeOfARefusal() {
        String key = "ab".repeat(32);
        wallet.on("GET /status", "{'nodeKey':'k','role':'validator'}")
                .on("GET /validators", "{'validators':[]}")
                .on("PUT /validators/" + key, 409, "{'code':'unsafe-change','detail':'in other words'}");

        CliRun run = CliRun.of("validators add " + key + " --yes --node-url " + wallet.url(), Map.of());

        assertThat(run.err()).contains("in other words", "add --force");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void shouldNameItsOwnKeyWhenTheOutcomeIsUnknown() {
        wallet.on(TRANSFERS, 500, "{'code':'storage-failure'}");

        Run run = run(PAY + " --json");

        String key = wallet.sent.getFirst().idempotencyKey();
        assertThat(run.err()).contains("repeat the command with --idempotency-key " + key);
        assertThat(JsonObject.parse(run.out()).object("error").text("idempotencyKey"))
                .isEqualTo(key);
        assertThat(run.status()).isEqualTo(4);
    }

    @Test
    void shouldWriteRecoveryWordsOnlyToAPrivateFile(@TempDir Path folder) throws IOException {
        wallet.on("POST /wallets", "{'id':'t','label':'taro','address':'rns1ptaro','mnemonic':'abandon ability'}");
        Path file = folder.resolve("words");

        Run run = run("wallet create taro --json --save-words " + file);

        assertThat(run.out() + run.err()).contains("rns1ptaro").doesNotContain("abandon");
        assertThat(file).hasContent("abandon ability");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(run("wallet create jiro --save-words " + file).err()).contains("exists already");
        assertThat(wallet.sent).hasSize(1);
    }

    @Test
    void shouldFailIfTheWordsOfAnExistingWalletWereNeverSaved(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("words");

        assertThat(run("wallet create cafe --save-words " + file).status()).isEqualTo(6);
        Files.writeString(file, "abandon ability");
        assertThat(run("wallet create cafe --save-words " + file).status()).isZero();
    }

    @Test
    void shouldAskForTheFirstCoinsOfAWalletWithOneKey() {
        wallet.on("GET /status", "{'network':{'coinSymbol':'RNS'},'faucetAddress':'f'}")
                .on("POST /faucet", PAYMENT.formatted("final"));

        run("wallet create cafe --coins 10");
        run("wallet create cafe --coins 10");

        assertThat(wallet.sent).hasSize(2).containsOnly(wallet.sent.getFirst());
    }

    @Test
    void shouldAskTheFaucetAgainIfAnotherWalletTookItsNonce() {
        wallet.on("GET /status", "{'network':{'coinSymbol':'RNS'},'faucetAddress':'f'}")
                .after(
                        "POST /faucet",
                        _ -> wallet.on(
                                "POST /faucet", PAYMENT.formatted(wallet.sent.isEmpty() ? "replaced" : "final")));

        run("faucet 10 --to cafe --idempotency-key k");

        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::idempotencyKey).containsExactly("k", "k-attempt-2");
    }

    @Test
    void shouldPayThePreviewedLinesOnlyAfterAYes() {
        wallet.on(
                        "POST /wallets/c/previews/payouts",
                        "{'lines':[{'line':2,'recipient':'hanako','quantity':'2.5'},{'line':4,'recipient':'cafe','quantity':'1'}]}")
                .on(PAYOUTS, "{'id':'o1','walletId':'c','lines':2,'states':{'final':1,'failed':1}}")
                .on(
                        "GET /wallets/c/payouts/o1",
                        "{'transfers':[" + PAYMENT.formatted("final") + "," + PAYMENT.formatted("failed") + "]}");

        assertThat(run("payout pom.xml --from cafe", "n\n").err()).contains("cafe pays 3.5 RNS in 2 lines. Go on?");
        assertThat(wallet.sent).noneMatch(sent -> sent.target().equals(PAYOUTS));

        Run run = run("payout pom.xml --from cafe", "y\n");
        assertThat(wallet.sent.getLast().body().toJson())
                .contains("\"recipient\":\"rns1phanako\",\"amount\":250000000");
        assertThat(run.err()).endsWith("  line 4  cafe  it is late\n");
        assertThat(run.status()).isEqualTo(6);
    }

    @Test
    void shouldSayThatARepeatedPayoutPaidNothingAgain() {
        String payout =
                "{'id':'o1','walletId':'c','idempotencyKey':'k','createdAtMillis':1781524800000,'lines':1,'states':{'%s':1}}";
        wallet.on("POST /wallets/c/previews/payouts", "{'lines':[{'line':2,'recipient':'hanako','quantity':'2.5'}]}")
                .on(PAYOUTS, payout.formatted("submitted"))
                .on("GET /wallets/c/payouts/o1", "{'payout':" + payout.formatted("final") + "}");
        String command = "payout pom.xml --from cafe --idempotency-key k --yes";

        assertThat(run(command).out()).contains("Final").doesNotContain("again");

        wallet.replays = true;
        assertThat(run(command).out()).startsWith("Repeated: ").contains("2026-06-1", "is final");
        assertThat(run(command + " --no-wait").out()).contains("Nothing was paid again");
    }

    @Test
    void shouldShowWhatAnApprovalPays() {
        String approval = "{'id':'a1','walletId':'c','requestedBy':'till','transfer':{'recipient':'rns1phanako',%s}%s}";
        String reclaim =
                ",'operations':[{'kind':'reclaim','symbol':'POINT','quantity':'7','holder':'rns1phanako','recipient':'rns1pcafe'}]";
        wallet.on("GET /names?addresses=rns1phanako", "{'wallets':[" + HANAKO + "]}")
                .on(
                        "GET /approvals",
                        "{'approvals':["
                                + String.join(
                                        ",",
                                        approval.formatted("'coins':'1.5'", ""),
                                        approval.formatted("'amount':200000000,'fee':100000000000", ""),
                                        approval.formatted("'coins':'0'", reclaim))
                                + "]}");

        assertThat(run("approval").out().replaceAll(" +", " "))
                .contains(
                        "payment 1.5 RNS cafe rns1phanako",
                        "payment 2 RNS cafe rns1phanako fee 1,000 RNS",
                        "reclaim 7 POINT rns1phanako rns1pcafe");
    }

    @Test
    void shouldAlignWideNamesAndDisarmControlCharacters() {
        wallet.on(
                "GET /contacts",
                "{'contacts':[{'name':'山田','address':'a','note':'\\u001b[2J\\u009b'},{'name':'Zoe\\u0308','address':'b','note':'x\\ny'}]}");

        assertThat(run("contact").out().lines())
                .containsExactly(
                        "  NAME  ADDRESS  NOTE",
                        "  山田  a        \\u001b[2J\\u009b",
                        "  Zoe\u0308   b        x\\u000ay");
        String json = run("contact list --json").out();
        assertThat(json).doesNotContain("\u009b");
        assertThat(JsonObject.parse(json).list("contacts", each -> each.text("note")))
                .containsExactly("\u001b[2J\u009b", "x\ny");
    }

    @Test
    void shouldShowExamplesThatItAcceptsAndBeKnownToScriptAndManual() throws IOException {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(), System.out, System.err, Map.of("RENSA_SCRIPT", "rensa"), false);
        CommandLine root = new CommandCatalog(new WalletSession(terminal)).load("");
        Set<String> names = root.getSubcommands().keySet();

        root.getSubcommands().values().stream()
                .flatMap(command -> command.getSubcommands().isEmpty()
                        ? Stream.of(command)
                        : command.getSubcommands().values().stream())
                .flatMap(command ->
                        Stream.of(command.getCommandSpec().usageMessage().footer()))
                .map(example -> example.replaceAll("\"[^\"]*\"", "text")
                        .replaceFirst(" > .*", "")
                        .replaceFirst("  ./rensa ", ""))
                .forEach(example -> root.parseArgs(example.split(" ")));
        assertThat(run("completion").out()).contains("--idempotency-key", "complete -F");
        Path checkout = Path.of(System.getProperty("rensa.root"));
        for (String file : List.of("rensa", "docs/build/cli.md")) {
            assertThat(Files.readString(checkout.resolve(file)).split("[^a-z-]+"))
                    .as(file)
                    .containsAll(names);
        }
    }

    @Test
    void shouldRunAllCommandsOfTheTraining() throws IOException {
        assertThat(StartTraining.train()).isTrue();
    }

    private Run run(String line) {
        return run(line, "");
    }

    private Run run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of("RENSA_WALLET_URL", wallet.url(), "RENSA_API_KEY", "secret"),
                false);
        int status = new RensaCli(terminal).run(List.of(line.split(" ")));
        return new Run(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
