package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.WalletAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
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

    RepetitionTest() throws IOException {}

    @AfterEach
    void stop() {
        wallet.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldCallARequestUnpaidOnlyIfTheWalletDoes(WalletAnswer answer) {
        answer(answer);

        assertThat(List.of(run(PAY), run(CHARGE), run(CHARGE + " --shop cafe")))
                .containsOnly(
                        switch (answer.meaning()) {
                            case UNPAID -> 1;
                            case NOT_NOW -> 3;
                            case REFUSED, UNKNOWN -> 4;
                        });
    }

    @Test
    void shouldNotDoubtTheRefusalOfARandomKey() {
        answer(WalletAnswer.KEY_REVOKED);

        assertThat(run(withoutKey(PAY))).isEqualTo(1);
    }

    @Test
    void shouldStayInDoubtWhenALookUpBeforeTheRepetitionIsRefused() {
        answer(WalletAnswer.PROXY_GATEWAY);
        run(PAY);

        for (String lookUp : List.of("GET /status", "GET /wallets")) {
            wallet.on(lookUp, 401, WalletAnswer.KEY_REVOKED.body());
        }

        assertThat(run(PAY)).isEqualTo(4);
        assertThat(run(withoutKey(PAY))).isEqualTo(1);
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
        assertThat(run(withoutKey(issue))).isEqualTo(1);
    }

    @Test
    void shouldNeverCallASaleUnpaidWhoseEarnedPointsWereLate() {
        String charge = CHARGE + " --earn 5 --timeout 0";
        String sale = "{'order':'7','symbol':'POINT','state':'final','atMillis':0,'day':'2027-03-31',"
                + "'spent':{'quantity':'1'},'earned':{'quantity':'5'},'earnState':'pending'}";
        wallet.on("POST /sales", 202, sale);
        assertThat(run(charge)).isEqualTo(4);

        answer(WalletAnswer.KEY_REVOKED);
        assertThat(run(charge)).isEqualTo(4);

        wallet.on("POST /sales", 409, "{'code':'order-of-earlier-day','outcome':'key-used'}");
        assertThat(run(charge)).as("the repetition on the next day").isEqualTo(4);
    }

    @Test
    void shouldWarnOfAnApprovalThatWasRefusedAfterARestore() {
        wallet.on(TRANSFERS, 202, "{'id':'a1','state':'refused','requestedBy':'key:clerk','restored':true}");

        CliRun run = CliRun.of(PAY, Map.of("RENSA_WALLET_URL", wallet.url()));

        assertThat(run.status()).isEqualTo(4);
        assertThat(run.err()).contains("The original wallet may have paid it");
    }

    private static String withoutKey(String line) {
        return line.replace(" --idempotency-key k1", "");
    }

    private void answer(WalletAnswer answer) {
        wallet.on(TRANSFERS, answer.status(), answer.body()).on("POST /sales", answer.status(), answer.body());
    }

    private int run(String line) {
        return CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url())).status();
    }
}
