package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.WalletAnswer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of holds that a real wallet does not show on demand. HoldsIT and the manual have the others. */
class HoldCommandsTest {

    private static final String ID = "ab".repeat(32);
    private static final String HOTEL =
            "{'id':'h','label':'hotel','reference':'hotel','address':'rns1photel','accounts':[{'address':'rns1photel'}]}";
    private static final String HOLD = "{'id':'" + ID + "','payer':'rns1pguest','payee':'rns1photel',"
            + "'held':{'amount':300000000},'deadlineMillis':1781524800000,'memo':'booking'}";
    private static final String TAKE =
            "[{'kind':'take','asset':'00','hold':" + HOLD + ",'taken':{'amount':240000000}}]";
    private static final String PAYMENT =
            "{'id':'p1','state':'final','fee':0,'height':7,'createdAtMillis':1,'operations':" + TAKE + "}";
    private static final String POST_ACCEPT = "POST /wallets/h/holds/" + ID + "/accept";

    private final ScriptedWallet wallet = new ScriptedWallet()
            .on("GET /status", "{'network':{'coinSymbol':'RNS'},'rules':4,'ledgerTimeMillis':1781524800001}")
            .on("GET /contacts", "{'contacts':[{'name':'guest','address':'rns1pguest'}]}")
            .on("GET /names", "{'wallets':[]}")
            .on("GET /wallets", "{'wallets':[" + HOTEL + "]}")
            .on("GET /wallets/h", HOTEL)
            .on("GET /wallets/h/holds/" + ID, HOLD)
            .on("GET /wallets/h/transfers", "{'transfers':[]}")
            .on("GET /assets/MILE", "{'id':'a','definition':{'symbol':'MILE','decimals':0}}");

    @TempDir
    Path home;

    HoldCommandsTest() throws IOException {}

    @AfterEach
    void stop() {
        wallet.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        place 3                                         | needs one deadline
        place 3 --for 1hour --until 2027-01-01T00:00Z   | needs one deadline
        place 3 --for 2months                           | is not a duration
        place 3 --until 2027-01-01                      | a time with its offset
        place 3 --for 1hour --last-day never            | Coins do not expire
        offer 3 --for 1hour --price 5 MILE              | Name the expiry date of the MILE
        offer 3 --for 1hour --price 0                   | is not an amount
        """)
    void shouldRefuseIncompleteTerms(String line, String sentence) {
        assertThat(run(2, "hold " + line + " --from hotel --to hotel")).contains(sentence);
        assertThat(wallet.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {'transfers':[{}]}
        {'transfers':[],'requests':[{'kind':'approval'}]}
        {'transfers':[],'mayBePaid':true}
        """)
    void shouldRepeatATakeWhoseAnswerWasLostAfterItsHoldHasEnded(String underTheKey) {
        String take = "hold accept " + ID + " --wallet hotel --yes --idempotency-key k1";
        wallet.on(POST_ACCEPT, WalletAnswer.PROXY_GATEWAY.status(), WalletAnswer.PROXY_GATEWAY.body());
        assertThat(run(4, take)).contains("--idempotency-key k1");

        wallet.on("GET /wallets/h/holds/" + ID, 404, "{'code':'unknown-hold'}")
                .on("GET /wallets/h/transfers", underTheKey)
                .on(POST_ACCEPT, PAYMENT)
                .replays = true;

        assertThat(run(0, take)).contains("Nothing was paid again", "takes 2.4 RNS from guest");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::idempotencyKey).containsOnly("k1");
    }

    @Test
    void shouldNotAcceptAHoldWhoseTermsItCannotShow() {
        wallet.on("GET /wallets/h/holds/" + ID, 404, "{'code':'unknown-hold'}");

        assertThat(run(1, "hold accept " + ID + " --wallet hotel --yes")).contains("no open hold");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldAskBeforeItRepeatsBlindlyAfterARestore() {
        wallet.on("GET /wallets/h/holds/" + ID, 404, "{'code':'unknown-hold'}")
                .on("GET /wallets/h/transfers", "{'transfers':[],'mayBePaid':true}");

        assertThat(run(1, "hold accept " + ID + " --wallet hotel")).contains("its price cannot be shown");
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldEndTheDoubtAboutARequestThatTheWalletNeverGot() {
        String accept = "hold accept " + ID + " --wallet hotel --yes --idempotency-key k2";
        wallet.on(POST_ACCEPT, WalletAnswer.PROXY_GATEWAY.status(), WalletAnswer.PROXY_GATEWAY.body());
        run(4, accept);

        wallet.on("GET /wallets/h/holds/" + ID, 404, "{'code':'unknown-hold'}");

        assertThat(run(1, accept)).contains("no open hold");
    }

    @Test
    void shouldShowWhatIsTakenAndWhatReturns() {
        wallet.on("GET /transfers/p1", PAYMENT);

        assertThat(run(0, "payment show p1")).contains("take 2.4 RNS from guest to", "release 0.6 RNS to guest");
    }

    @Test
    void shouldMarkALateHold() {
        wallet.on("GET /wallets/h/holds", "{'holds':[" + HOLD + "]}");

        assertThat(run(0, "hold list hotel")).contains("guest hotel 3 RNS", "(late) booking " + ID);
        assertThat(run(0, "hold show " + ID + " --wallet hotel")).contains("is late");
    }

    @Test
    void shouldNotShowAnUnknownAmountOnHoldAsNone() {
        wallet.on("GET /wallets/h", HOTEL.replace("{'id'", "{'balance':0,'id'"))
                .on(
                        "GET /wallets/h/assets",
                        "{'assets':[{'account':0,'symbol':'MILE','decimals':0,'quantity':'0','available':0,'heldQuantity':'500'}]}");

        assertThat(run(0, "balance hotel")).contains("0 RNS and an unknown amount on hold", "0 MILE and 500 on hold");
    }

    @Test
    void shouldApproveAHoldAsAHold() {
        String approval =
                "{'id':'a1','walletId':'h','requestedBy':'desk','transfer':{'coins':'0'},'operations':" + TAKE + "}";
        wallet.on("GET /approvals/a1", approval).on("POST /approvals/a1/approve?kind=holds", approval);

        assertThat(run(0, "approval approve a1 --yes")).contains("take 2.4 RNS", "Approved");
    }

    /** Both outputs, without the padding of their columns. */
    private String run(int status, String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CliRun run = CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url(), "HOME", home.toString()), "", out);
        assertThat(run.status()).as(run.err()).isEqualTo(status);
        return (out.toString(StandardCharsets.UTF_8) + run.err()).replaceAll(" +", " ");
    }
}
