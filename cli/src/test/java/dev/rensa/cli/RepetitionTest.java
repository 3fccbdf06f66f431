package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.WalletAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A script takes the statuses 1 and 2 for "not paid", so only a certain answer may lead to them. */
class RepetitionTest {

    private static final String CAFE =
            "{'id':'c','label':'cafe','reference':'cafe','address':'rns1pcafe','accounts':[]}";
    private static final String PAY = "pay 1 --from cafe --to cafe --idempotency-key k1";
    private static final String CHARGE = "charge 1 POINT --card 1234 --order 7";
    private static final String TRANSFERS = "POST /wallets/c/transfers";

    private final ScriptedWallet wallet = new ScriptedWallet()
            .on("GET /status", "{'network':{'coinSymbol':'RNS'},'rules':2}")
            .on("GET /contacts", "{'contacts':[]}")
            .on("GET /wallets", "{'wallets':[" + CAFE + "]}")
            .on("GET /wallets/c", CAFE);

    @TempDir
    Path home;

    RepetitionTest() throws IOException {}

    @AfterEach
    void stop() {
        wallet.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellWhatAFirstAnswerMeans(WalletAnswer first) {
        answer(first);

        assertThat(List.of(run(PAY), run(CHARGE)))
                .isSubsetOf(
                        switch (first.meaning()) {
                            case REFUSED -> List.of(1, 2);
                            case NOT_NOW -> List.of(3);
                            case UNKNOWN -> List.of(4);
                        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldStayInDoubtAfterALostAnswer(WalletAnswer second) {
        answer(WalletAnswer.PROXY_GATEWAY);
        assertThat(List.of(run(PAY), run(CHARGE))).containsOnly(4);

        answer(second);

        assertThat(List.of(run(PAY), run(CHARGE)))
                .containsOnly(second.meaning() == WalletAnswer.Meaning.NOT_NOW ? 3 : second.endsDoubt() ? 1 : 4);
    }

    @Test
    void shouldStayInDoubtWhenALookUpBeforeTheRepetitionIsRefused() {
        answer(WalletAnswer.PROXY_GATEWAY);
        run(PAY);

        for (String lookUp : List.of("GET /status", "GET /wallets")) {
            wallet.on(lookUp, 401, WalletAnswer.KEY_REVOKED.body());
        }

        assertThat(run(PAY)).isEqualTo(4);
        assertThat(run(PAY.replace("k1", "k2"))).isEqualTo(1);
    }

    @Test
    void shouldEndTheDoubtWhenTheWalletHasLookedForTheKey() {
        answer(WalletAnswer.PROXY_GATEWAY);
        run(PAY);

        wallet.on(TRANSFERS, 422, "{'code':'day-limit'}");
        assertThat(run(PAY)).isEqualTo(1);
        answer(WalletAnswer.LOCKED);
        assertThat(run(PAY)).isEqualTo(1);
    }

    @Test
    void shouldKeepNoFileOfAPaidRequest() {
        answer(WalletAnswer.PROXY_GATEWAY);
        run(PAY);

        wallet.on(TRANSFERS, "{'id':'p1','state':'final','fee':0,'height':7}");

        assertThat(run(PAY)).isZero();
        assertThat(home.resolve(".local/state/rensa/open-requests")).isEmptyDirectory();
    }

    @Test
    void shouldStayInDoubtWhenTheCommandItselfRefusesTheRepetition() {
        String issue = "issue 1 POINT --to cafe --idempotency-key k1";
        String point = "{'id':'" + "ab".repeat(32) + "','issuer':'rns1pcafe','today':'2026-12-26',"
                + "'definition':{'symbol':'POINT','decimals':0,'utcOffsetMinutes':0}%s}";
        wallet.on("GET /assets/POINT", point.formatted(",'issuerWalletId':'c'"))
                .on("GET /transfers", "{'transfers':[]}")
                .on("POST /wallets/c/operations", 502, WalletAnswer.PROXY_GATEWAY.body());
        assertThat(run(issue)).isEqualTo(4);

        wallet.on("GET /assets/POINT", point.formatted(""));

        assertThat(run(issue)).isEqualTo(4);
        assertThat(run(issue.replace("k1", "k2"))).isEqualTo(1);
    }

    @Test
    void shouldStayInDoubtWhenAnotherWalletUsesTheKeyOrTheOrderNumber() {
        String bakery = CAFE.replace("'c'", "'b'").replace("cafe", "bakery");
        answer(WalletAnswer.PROXY_GATEWAY);
        assertThat(List.of(run(PAY), run(CHARGE + " --shop cafe"))).containsOnly(4);

        wallet.on("GET /wallets", "{'wallets':[" + bakery + "]}")
                .on("GET /wallets/b", bakery)
                .on("POST /wallets/b/transfers", 422, "{'code':'day-limit'}")
                .on("POST /sales", 422, "{'code':'till-limit'}");
        assertThat(List.of(run(PAY.replace("cafe", "bakery")), run(CHARGE + " --shop bakery")))
                .containsOnly(1);

        answer(WalletAnswer.LOCKED);
        assertThat(run(CHARGE + " --shop bakery")).isEqualTo(1);
        wallet.on("GET /wallets", "{'wallets':[" + CAFE + "]}");
        assertThat(List.of(run(PAY), run(CHARGE + " --shop cafe"))).containsOnly(4);
    }

    @Test
    void shouldNeverCallASaleUnpaidWhoseEarnedPointsWereLate() {
        String charge = CHARGE + " --earn 5 --timeout 0";
        String sale = "{'order':'7','symbol':'POINT','state':'final','atMillis':0,'day':'2027-03-31',"
                + "'spent':{'quantity':'1'},'earned':{'quantity':'5'},%s}";
        wallet.on("POST /sales", 202, sale.formatted("'earnState':'pending'"));
        assertThat(run(charge)).isEqualTo(4);

        answer(WalletAnswer.KEY_REVOKED);
        assertThat(run(charge)).isEqualTo(4);

        wallet.on("POST /sales", 202, sale.formatted("'earnState':'final','earlierDay':true"));
        assertThat(run(charge)).as("the repetition on the next day").isEqualTo(4);
        assertThat(run(charge.replace("--order 7", "--order 8")))
                .as("a number that no open run has used")
                .isEqualTo(1);
    }

    @Test
    void shouldWarnOfAnApprovalThatWasRefusedAfterARestore() {
        wallet.on(TRANSFERS, 202, "{'id':'a1','state':'refused','requestedBy':'key:clerk','restored':true}");

        CliRun run = CliRun.of(PAY, Map.of("RENSA_WALLET_URL", wallet.url(), "HOME", home.toString()));

        assertThat(run.status()).isEqualTo(4);
        assertThat(run.err()).contains("The original wallet may have paid it");
    }

    private void answer(WalletAnswer answer) {
        wallet.on(TRANSFERS, answer.status(), answer.body()).on("POST /sales", answer.status(), answer.body());
    }

    private int run(String line) {
        return CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url(), "HOME", home.toString()))
                .status();
    }
}
