package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moving in, undoing sales, closing a month, and recovering an asset. */
class IssuerTasksTest {

    private static final String ID = "ab".repeat(32);
    private static final String NETWORK = "cd".repeat(32);
    private static final String CAFE =
            "{'id':'c','label':'cafe','reference':'cafe','address':'rns1pcafe','accounts':[]}";
    private static final String CUSTOMER =
            "{'id':'w%1$s','label':'%2$s','reference':'%1$s','address':'rns1p%1$s','accounts':[{'address':'rns1p%1$s'}]}";
    private static final String DEFINITION = "'definition':{'symbol':'POINT','decimals':0,'utcOffsetMinutes':0}";
    private static final String POINT =
            "{'id':'" + ID + "','issuer':'rns1pcafe','issuerWalletId':'c','today':'2026-12-26'," + DEFINITION + "}";
    private static final String PREVIEW = "POST /wallets/c/previews/payouts";
    private static final String TRIAL = "POST /wallets/c/trials/payouts";
    private static final String PAYOUTS = "POST /wallets/c/payouts";
    private static final String REUSED = "{'code':'idempotency-key-reused','outcome':'key-used'}";

    @TempDir
    Path folder;

    private ScriptedWallet wallet;

    @BeforeEach
    void withACafeAndACustomer() throws IOException {
        String hanako = CUSTOMER.formatted("1", "=Hanako");
        wallet = new ScriptedWallet()
                .on("GET /status", "{'network':{'coinSymbol':'RNS'},'rules':3}")
                .on("GET /contacts", "{'contacts':[]}")
                .on("GET /names", "{'wallets':[]}")
                .on("GET /names?addresses=rns1pcafe", "{'wallets':[" + CAFE + "]}")
                .on("GET /wallets", "{'wallets':[]}")
                .on("GET /wallets?reference=1", "{'wallets':[" + hanako + "]}")
                .on("GET /wallets?label=Hanako", "{'wallets':[" + hanako + "]}")
                .on("GET /wallets/c", CAFE)
                .on("GET /transfers", "{'transfers':[]}")
                .on("GET /assets/POINT", POINT)
                .on(TRIAL, "{'defaultLastDay':'2027-06-25'}")
                .on(PAYOUTS, "{'id':'o1','walletId':'c','idempotencyKey':'k','lines':1,'states':{'final':1}}");
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    void shouldPointOutWhatATableRepeatsIgnoresAndSkipsAndSendEachLastDay() {
        wallet.on(PREVIEW, """
                {'ignoredColumns':['Rank'],'lines':[{'line':2,'recipient':'1','quantity':'5','lastDay':'2027-03-31'},
                {'line':3,'recipient':'nobody','quantity':'0'},{'line':4,'recipient':'1','quantity':'5','lastDay':'never'},
                {'line':5,'recipient':'Hanako','quantity':'5','lastDay':'2027-03-31'}]}""");

        assertThat(run("payout pom.xml --asset POINT --issue --yes"))
                .contains("is paid: 2 = 5.", "Ignored columns: Rank.", "amount is 0: 3.");
        assertThat(wallet.sent.getLast().body().list("lines", line -> line.text("lastDay")))
                .containsExactly("2027-03-31", "never", "2027-03-31");
        wallet.on("GET /wallets?reference=cafe", "{'wallets':[" + CAFE + "]}");
        assertThat(run("payout pom.xml --asset POINT --from cafe --yes"))
                .contains("line 2: An expiry date needs --issue");
        wallet.on(PAYOUTS, 422, "{'code':'cap-exceeded','operation':1,'cause':'too much'}");
        assertThat(run("payout pom.xml --asset POINT --issue --yes")).contains("Line 4: Too much.");
    }

    @Test
    void shouldFinishAnInterruptedMoveWithoutASecondCardOrBalance() throws IOException {
        Path cards = folder.resolve("cards.csv");
        String command = "move-in pom.xml --asset POINT --yes --public-url https://cafe.example --cards " + cards;
        String card = "{'id':'k','code':'%s','publicLink':'https://b.example','link':'card#s'}";
        wallet.on(PREVIEW, """
                        {'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'1','quantity':'5'},{'line':3,'recipient':'2','name':'Taro','quantity':'0'},
                        {'line':4,'recipient':'1','quantity':'9','lastDay':'2026-12-25'}]}""")
                .on("POST /wallets", CUSTOMER.formatted("2", "Taro"))
                .on("GET /wallets/w1/cards", "{'cards':[]}")
                .on("GET /wallets/w2/cards", "{'cards':[]}")
                .on("POST /wallets/w1/cards", card.formatted("ONE"))
                .on("POST /wallets/w2/cards", 500, "{'code':'storage-failure'}")
                .on("POST /wallets/w2/cards/lost", card.formatted("TWO"));
        assertThat(run(command))
                .contains("expiry date has passed: 4.", "wallet already: 1 (=Hanako).", "answer was lost");
        wallet.on("GET /wallets?reference=2", "{'wallets':[" + CUSTOMER.formatted("2", "Taro") + "]}")
                .on("GET /wallets/w1/cards", "{'cards':[{'id':'k'}]}")
                .on("GET /wallets/w2/cards", "{'cards':[{'id':'k'}]}");
        Files.writeString(cards, "\"TW", StandardOpenOption.APPEND);
        wallet.sent.clear();

        assertThat(run(command)).contains("Created 0 wallets", "Final: cafe issues 5 POINT in 1 line");

        assertThat(wallet.sent)
                .extracting(ScriptedWallet.Sent::target)
                .containsExactly(
                        PREVIEW, TRIAL, "POST /wallets", "POST /wallets", "POST /wallets/w2/cards/lost", PAYOUTS);
        assertThat(wallet.sent.getLast().idempotencyKey()).isEqualTo("move-in-POINT");
        assertThat(Files.readString(cards).replace("\"", "").lines().skip(1))
                .containsExactly(
                        "1,'=Hanako,ONE,https://cafe.example/card#s", "2,Taro,TWO,https://cafe.example/card#s");
        wallet.on(PAYOUTS, 422, REUSED);
        assertThat(run(command)).contains("Added 0 cards", "No balance was issued now");
    }

    @Test
    void shouldRepeatAMoveAfterALastDayHasPassed() {
        String command = "move-in pom.xml --asset POINT --yes";
        long accepted = Instant.parse("2026-12-25T12:00:00Z").toEpochMilli();
        wallet.on(PREVIEW, """
                        {'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'1','quantity':'5'},
                        {'line':3,'recipient':'1','quantity':'9','lastDay':'2026-12-25'},
                        {'line':4,'recipient':'1','quantity':'7','lastDay':'2026-12-24'}]}""")
                .on("POST /wallets", CUSTOMER.formatted("1", "Hanako"))
                .on("GET /wallets/c/payouts", """
                        {'payouts':[{'idempotencyKey':'bonus','createdAtMillis':0},
                        {'idempotencyKey':'move-in-POINT','createdAtMillis':%s}]}""".formatted(accepted))
                .after(TRIAL, body -> {
                    boolean isSame = new String(body, StandardCharsets.UTF_8).contains("2026-12-25");
                    wallet.on(TRIAL, isSame ? 200 : 422, isSame ? "{'repeated':true}" : REUSED);
                });

        assertThat(run(command)).contains("not issued again", "has passed: 4.", "Final: cafe issues 14 POINT");

        wallet.after(TRIAL, _ -> {}).on(TRIAL, 422, REUSED).sent.clear();
        assertThat(run(command)).contains("No balance was issued now", "--memo-column");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).doesNotContain(PAYOUTS);
    }

    @Test
    void shouldRepeatAMoveWithTheAddressOfAnErasedCustomerAndCreateNothingForIt() {
        withAKnownAndANewCustomer()
                .on(TRIAL, "{'repeated':true,'erased':[{'reference':'1','address':'rns1pgone'},{'reference':'2'}]}");

        assertThat(run("move-in pom.xml --asset POINT --yes --cards " + folder.resolve("cards.csv")))
                .contains("who get no wallet and no card: 2, 3.", "Final: cafe issues 5 POINT");

        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsExactly(PREVIEW, TRIAL, PAYOUTS);
        assertThat(wallet.sent.get(1).body().texts("withoutWallet")).containsExactly("2");
        assertThat(wallet.sent.getLast().body().toJson()).contains("rns1pgone");
    }

    @Test
    void shouldNotGiveTheNameOfAnErasedCustomerWithoutABalanceToTheNextOwner() {
        withAKnownAndANewCustomer().on(TRIAL, "{'repeated':true,'reused':['2']}");

        assertThat(run("move-in pom.xml --asset POINT --yes"))
                .contains("who get no wallet and no card: 3.", "Created 0 wallets");
    }

    @Test
    void shouldIssueNoNewBalanceToAnErasedCustomer() {
        customers("7", "8");
        wallet.on(TRIAL, "{'erased':[{'reference':'8'}]}");

        assertThat(run("move-in pom.xml --asset POINT --yes")).contains("line 3: The customer 8 was erased");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsOnly(PREVIEW, TRIAL);
    }

    @Test
    void shouldAdviseThePlainSpellingForTheNextOwnerOfAFullWidthReference() {
        customers("７");
        wallet.on(TRIAL, "{'erased':[{'reference':'７'}]}");

        assertThat(run("move-in pom.xml --asset POINT --yes")).contains("write the number without full-width");
    }

    @Test
    void shouldKeepAnErasedReferenceWithALostNewOwnerInTheCheckOfALongTable() {
        customers(IntStream.rangeClosed(2, 301).mapToObj(String::valueOf).toArray(String[]::new));
        wallet.on(TRIAL, "{'reused':['8']}");

        run("move-in pom.xml --asset POINT --preview");

        assertThat(wallet.sent.getLast().body().texts("withoutWallet")).containsExactly("8");
    }

    @Test
    void shouldAskAboutTheErasuresOfALongTableInSteps() {
        customers(IntStream.rangeClosed(2, 301).mapToObj(String::valueOf).toArray(String[]::new));
        wallet.on(TRIAL, "{'erased':[{'reference':'8'}]}");

        assertThat(run("move-in pom.xml --asset POINT --preview")).contains("The customer 8 was erased");
        assertThat(wallet.sent.stream().filter(each -> each.target().equals(TRIAL)))
                .extracting(each -> each.body().texts("withoutWallet").size())
                .containsExactly(250, 50, 1);
    }

    @Test
    void shouldFindACustomerWhoseReferenceIsWrittenLikeAnAmount() {
        String customer = CUSTOMER.formatted("71.0", "Aiko");
        wallet.on(PREVIEW, """
                        {'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'71.0','quantity':'5'}]}""")
                .on("GET /wallets?reference=71.0", "{'wallets':[" + customer + "]}")
                .on("POST /wallets", customer);

        assertThat(run("move-in pom.xml --asset POINT --preview")).contains("wallet already: 71.0 (Aiko)");
    }

    @Test
    void shouldCreateNobodyIfCustomersMayHaveBeenMixedUp() {
        wallet.on(PREVIEW, """
                {'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'7','name':'Aiko','quantity':'5'},{'line':3,'recipient':'7','name':'Ren','quantity':'5'},
                {'line':4,'recipient':'1.23457E+12','quantity':'5'},{'line':5,'recipient':'71.0','quantity':'5'}]}""");

        assertThat(run("move-in pom.xml --asset POINT --yes"))
                .contains("line 3: Line 2 has another name", "line 4: A spreadsheet has shortened", "line 5: ");
        assertThat(run("move-in pom.xml --asset POINT --yes --cards pom.xml")).contains("is no table of cards");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsOnly(PREVIEW);
    }

    @Test
    void shouldRefusePlaceholdersForCustomers() {
        customers("7", "NULL", "－", "0", "0", "１.２Ｅ＋１１");

        assertThat(run("move-in pom.xml --asset POINT --yes"))
                .contains(
                        "line 3: 'NULL' stands for",
                        "line 4: '－' stands for",
                        "line 6: Line 5 has",
                        "line 7: A spreadsheet");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsOnly(PREVIEW);
    }

    @Test
    void shouldPointOutCustomersWhoseNumbersLookAlike() {
        wallet.on("GET /wallets?reference=D-9", "{'wallets':[" + CUSTOMER.formatted("D-9", "Jiro") + "]}");
        customers("d-9", "c-5", "C-5", "042", "42", "8");

        assertThat(run("move-in pom.xml --asset POINT --preview"))
                .contains("wallets: d-9 and D-9, c-5 and C-5, 042 and 42.");
    }

    @Test
    void shouldCreateNobodyIfAReferenceMayMeanAnotherCustomer() {
        customers("7", "１");
        wallet.on(TRIAL, "{'ambiguous':[{'reference':'１','other':'1'}]}");

        assertThat(run("move-in pom.xml --asset POINT --yes")).contains("line 3: The customer １ may be 1,");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsOnly(PREVIEW, TRIAL);
    }

    @Test
    void shouldCheckTwoSpellingsTogetherThatLieFarApartInALongTable() {
        customers(IntStream.rangeClosed(2, 300)
                .mapToObj(number -> number == 300 ? "２" : Integer.toString(number))
                .toArray(String[]::new));

        run("move-in pom.xml --asset POINT --preview");

        assertThat(wallet.sent.getLast().body().texts("withoutWallet")).containsExactly("2", "２");
    }

    @Test
    void shouldReplaceTheCardOfAReferenceInTheOtherWidth() {
        wallet.on("GET /wallets?reference=１&anyWidth=true", "{'wallets':[" + CUSTOMER.formatted("1", "Ai") + "]}")
                .on("POST /wallets/w1/cards/lost", "{'id':'k','code':'NEW','link':'card#s'}");

        assertThat(run("card lost １")).contains("is taken for '1'", "NEW");
    }

    private void customers(String... references) {
        List<String> lines = IntStream.range(0, references.length)
                .mapToObj(
                        index -> "{'line':%d,'recipient':'%s','quantity':'5'}".formatted(index + 2, references[index]))
                .toList();
        wallet.on(PREVIEW, "{'columns':[{'heading':'Stars','readAs':'balance'}],'lines':" + lines + "}");
    }

    @Test
    void shouldShowHowATableIsReadAndCreateNothingIfItsPayoutWouldBeRefused() {
        String command = "move-in pom.xml --asset POINT --balance-column Stars ";
        wallet.on(PREVIEW, """
                {'columns':[{'heading':'Stars','readAs':'balance'}],'ignoredColumns':[%s'Expiry of stars'],
                'lines':[{'line':2,'recipient':'7','quantity':'0'},{'line':5,'recipient':'8','quantity':'5','memo':'hi'}]}""".formatted("'x',".repeat(30)));
        assertThat(run(command + "--preview").replaceAll(" +", " "))
                .contains("Stars balance", "Expiry of stars", "until 2027-06-25", "are public", "must be replaced");
        assertThat(run(command + "--yes --cards " + folder.resolve("no/cards.csv")))
                .contains("cannot be written");

        wallet.on(TRIAL, 422, "{'code':'cap-exceeded','operation':0,'cause':'too much'}");

        assertThat(run(command + "--preview")).contains("Line 5: Too much.");
        assertThat(run(command + "--yes")).contains("Line 5: Too much.");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsOnly(PREVIEW, TRIAL);
    }

    @Test
    void shouldCreateCustomersThatEnrollersMayServe() {
        wallet.on(
                        PREVIEW,
                        "{'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'2','quantity':'0'}]}")
                .on("POST /wallets?customer=true", CUSTOMER.formatted("2", "Taro"))
                .on("POST /wallets/w2/enrollers", "{}");

        run("move-in pom.xml --asset POINT --enrollers --yes");

        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).endsWith("POST /wallets/w2/enrollers");
    }

    @Test
    void shouldCreateNobodyIfEnrollersMayNotServeAnExistingWallet() {
        withAKnownAndANewCustomer().on("POST /wallets/w1/enrollers", 409, "{'code':'not-a-customer'}");

        assertThat(run("move-in pom.xml --asset POINT --enrollers --yes")).doesNotContain("Created");
        assertThat(wallet.sent)
                .extracting(ScriptedWallet.Sent::target)
                .endsWith(TRIAL, "POST /wallets", "POST /wallets/w1/enrollers");
    }

    @Test
    void shouldAdmitOnlyNewCustomersWhenAMoveIsRepeated() {
        withAKnownAndANewCustomer()
                .on("GET /assets/POINT", POINT.replace("'decimals'", "'membersOnly':true,'decimals'"))
                .on("POST /wallets/c/operations", "{'id':'p1','state':'final'}");

        run("move-in pom.xml --asset POINT --yes");
        wallet.on(TRIAL, "{'repeated':true}");
        run("move-in pom.xml --asset POINT --yes");

        assertThat(wallet.sent)
                .filteredOn(sent -> sent.target().endsWith("/operations"))
                .map(sent -> sent.body().toJson().contains("rns1p1"))
                .containsExactly(true, false);
    }

    @Test
    void shouldNeverAdviseAnotherKeyForAMoveWhoseAdmissionIsNotFinal() {
        withAKnownAndANewCustomer()
                .on("GET /assets/POINT", POINT.replace("'decimals'", "'membersOnly':true,'decimals'"));

        for (String state : List.of("submitted", "failed")) {
            wallet.on("POST /wallets/c/operations", "{'id':'p1','state':'" + state + "','idempotencyKey':'k'}");

            assertThat(run("move-in pom.xml --asset POINT --yes --timeout 0"))
                    .contains("repeat the command unchanged")
                    .doesNotContain("--idempotency-key");
        }
    }

    private ScriptedWallet withAKnownAndANewCustomer() {
        return wallet.on("POST /wallets", CUSTOMER.formatted("2", "Taro")).on(PREVIEW, """
                {'columns':[{'heading':'Stars','readAs':'balance'}],
                'lines':[{'line':2,'recipient':'1','quantity':'5'},{'line':3,'recipient':'2','quantity':'0'}]}""");
    }

    @Test
    void shouldMoveNoBalanceIntoAWalletThatAnEnrollerHasCreated() {
        wallet.on(
                        PREVIEW,
                        "{'columns':[{'heading':'Stars','readAs':'balance'}],'lines':[{'line':2,'recipient':'1','quantity':'5'}]}")
                .on("POST /wallets", 409, "{'code':'reference-taken'}");

        assertThat(run("move-in pom.xml --asset POINT --yes")).contains("line 2: An enroller has created");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).doesNotContain(PAYOUTS);
    }

    @Test
    void shouldRefundTheTransactionOfAPaymentAndRevokeANamedLot() {
        wallet.on("GET /transfers/p0", "{'id':'p0','state':'final','transactionId':'" + ID + "'}")
                .on(
                        "POST /wallets/c/operations",
                        "{'id':'p1','state':'final','fee':0,'operations':[{'symbol':'POINT','quantity':'120','recipient':'rns1pcafe'}]}");

        assertThat(run("asset refund POINT --sale p0")).startsWith("Final: cafe refunds 120 POINT to cafe.");
        run("revoke 5 POINT --from 1 --last-day 2027-03-31");

        assertThat(wallet.sent)
                .map(sent -> sent.body()
                        .list("operations", JsonObject::toJson)
                        .getFirst()
                        .replace("\"", ""))
                .containsExactly(
                        "{kind:refund,asset:POINT,sale:" + ID + "}",
                        "{kind:revoke,asset:POINT,quantity:5,holder:rns1p1,lastDay:2027-03-31}");
    }

    @Test
    void shouldShowWhatAShopIsOwedAlsoIfThatIsNegative() {
        wallet.on("GET /assets/POINT/statement", """
                {%s,'opening':{'issued':400,'redeemed':150,'expired':0,'outstanding':250},
                'closing':{'issued':400,'redeemed':20,'expired':0,'outstanding':380},'redeemed':-130,'refunded':150,'unlisted':0,
                'revoked':0,'unlistedRefunds':0,'shops':[{'shop':'rns1pcafe','redeemed':-130,'refunded':150,'issued':0,'revoked':0}]}""".formatted(DEFINITION));

        assertThat(run("statement POINT").replaceAll(" +", " "))
                .contains("redeemed +130", "150 POINT were refunded", "cafe 20 150 -130");
    }

    @Test
    void shouldShowTheLastDaysOfASentPayment() {
        wallet.on("GET /wallets/w1/transfers", """
                {'transfers':[{'id':'p','walletId':'w1','state':'final','createdAtMillis':1,'operations':[
                {'kind':'redeem','symbol':'POINT','quantity':'7','lots':[{'lastDay':'2027-03-31','quantity':'5'},{'quantity':'2'}]}]}]}""");

        assertThat(run("history 1 --sent")).containsSubsequence("EXPIRY DATE", "sale", "2027-03-31 (5), never (2)");
    }

    @Test
    void shouldListARefundWithItsOrderNumber() {
        String id = "9f".repeat(16);
        wallet.on("GET /wallets/w1/transfers", """
                        {'transfers':[{'id':'p','walletId':'w1','state':'final','createdAtMillis':1,'operations':[
                        {'kind':'revoke','symbol':'POINT','quantity':'5','memo':'4712 %1$s'},
                        {'kind':'refund','symbol':'POINT','quantity':'120','memo':'4712 %1$s'}]}]}""".formatted(id));

        assertThat(run("history 1 --sent"))
                .containsSubsequence("refund", "120", "4712", "take-back")
                .doesNotContain(id);
        assertThat(run("history 1 --sent --json")).contains(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldListOpenPaymentsAboveWhatMoved(String symbol) {
        String open = "{'id':'%s','state':'%s','createdAtMillis':1,'amount':1,'memo':'%s'}";
        wallet.on(
                        "GET /wallets/w1/transfers?asset=all&state=open",
                        "{'transfers':[%s,%s]}"
                                .formatted(
                                        open.formatted("p2", "submitted", "rent"),
                                        open.formatted("p1", "mined", "twice")))
                .on("GET /wallets/w1/entries", """
                        {'entries':[
                        {'kind':'take','atMillis':2,'symbol':'%1$s','quantity':'0','heldQuantity':'-2.4','netQuantity':'-2.4',
                         'counterparty':'rns1pcafe','memo':'room 12','final':false,'transferId':'p1'},
                        {'kind':'hold','atMillis':1,'symbol':'%1$s','quantity':'-3','heldQuantity':'3','netQuantity':'0',
                         'counterparty':'rns1pcafe','memo':'room 12','final':true}]}""".formatted(symbol));

        assertThat(run("history 1").replaceAll(" +", " "))
                .containsSubsequence(
                        "submitted rent",
                        "WHAT GAIN OR LOSS ON HOLD WITH STATE MEMO\n",
                        "take -2.4 -2.4 " + symbol + " cafe mined room 12",
                        "hold +3 " + symbol + " cafe final")
                .doesNotContain("twice");
        assertThat(run("history 1 --state final")).contains("+3").doesNotContain("take", "rent");
        assertThat(run("history 1 --state mined")).contains("take").doesNotContain("+3", "rent");
        assertThat(run("history 1 --json"))
                .contains("\"open\":[{\"id\":\"p2\"", "\"entries\":[{\"kind\":\"take\"")
                .doesNotContain("\"payments\"");
    }

    @Test
    void shouldSayThatAHistoryMayLackEntries() {
        wallet.on("GET /entries", "{'entries':[],'incompleteUpToHeight':70,'searching':true}");

        assertThat(run("history")).contains("up to block 70 may be missing", "still reading");
        assertThat(run("history --json")).contains("\"incompleteUpToHeight\":70", "\"searching\":true");
    }

    @Test
    void shouldListOrphanedPaymentsWhichHaveNoEntries() {
        wallet.on(
                "GET /wallets/w1/received?asset=all&state=orphaned",
                "{'received':[{'id':'r','state':'orphaned','atMillis':1,'amount':1,'memo':'gone'}]}");

        assertThat(run("history 1 --state orphaned")).contains("orphaned", "gone");
    }

    @Test
    void shouldSignAHandOverWithTheGuardiansWordsAndShowThemToNobody() throws IOException {
        Path words = folder.resolve("words");
        String said = run("guardian create --save-words " + words);
        String guardian = said.lines().findFirst().orElseThrow();
        Address heir = new Address("rns", PublicKey.fromHex("11".repeat(32)));
        String command =
                "guardian hand-over point --yes --to " + heir + " --words " + words + " --node-url " + wallet.url();
        String guarded = POINT.replace("'today'", "'guardian':'" + guardian + "','today'");
        List<Transaction> submitted = new CopyOnWriteArrayList<>();
        wallet.on(
                        "GET /status",
                        "{'nodeKey':'n','role':'validator','addressPrefix':'rns','networkHash':'" + NETWORK
                                + "','ledger':{'timeMillis':1}}")
                .on("GET /accounts/" + guardian, "{'balance':0,'pendingNextNonce':3}")
                .on("GET /fees", "{'minimumFee':0}")
                .on("POST /transactions", "{}")
                .after("POST /transactions", body -> {
                    submitted.add(Transaction.decode(body));
                    wallet.on("GET /assets/POINT", guarded.replace("rns1pcafe", heir.toString()));
                });
        assertThat(run(command)).contains("has no guardian");
        wallet.on("GET /assets/POINT", guarded);

        assertThat(run(command)).startsWith("Final: " + heir + " is the issuer of POINT.");
        assertThat(run(command)).contains("already");

        assertThat(said).doesNotContain(Files.readString(words).strip());
        assertThat(submitted).singleElement().isInstanceOfSatisfying(AssetTransaction.class, signed -> {
            assertThat(signed.isSignedFor(BlockHash.fromHex(NETWORK))).isTrue();
            assertThat(new Address("rns", signed.sender()) + " " + signed.nonce())
                    .isEqualTo(guardian + " 3");
            assertThat(signed.operations()).containsExactly(new HandOver(AssetId.fromHex(ID), heir.key(), ""));
        });
    }

    /** Its output, and then its notes and errors. */
    private String run(String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliRun run = CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url()), "", out);
        return out.toString(StandardCharsets.UTF_8) + run.err();
    }
}
