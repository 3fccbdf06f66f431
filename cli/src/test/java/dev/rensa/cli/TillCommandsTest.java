package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cards and sales when something goes wrong. This wallet has no status, assets or names, like one for a till's key. */
class TillCommandsTest {

    private static final String CHARGE = "charge 120 point --card 7K3M --order 7 --earn 5 --timeout 0";
    private static final String SALE = "{'order':'7','symbol':'POINT','state':'%s','earnState':'%s','atMillis':0,"
            + "'earnReasonCode':'cap-exceeded','spent':{'quantity':'120'},'earned':{'quantity':'5'}}";

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    TillCommandsTest() throws IOException {}

    @AfterEach
    void stop() {
        wallet.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        final   | final   | 0 | Final: order 7 spends 120 POINT and earns 5 POINT.
        final   | failed  | 6 | could not be given (cap-exceeded). Do not charge it again.
        final   | pending | 4 | The sale is paid, but its 5 POINT are not given yet.
        pending | pending | 4 | Repeat the command unchanged
        failed  | failed  | 1 | A new attempt needs a new --order.
        """)
    void shouldTellTheEndsOfASaleApart(String state, String earnState, int status, String sentence) {
        wallet.on("POST /sales", 202, SALE.formatted(state, earnState));

        CliRun run = run(CHARGE);

        assertThat(run.status()).isEqualTo(status);
        assertThat(written() + run.err()).contains(sentence);
        assertThat(written().contains("Final:")).isEqualTo(state.equals("final"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        final   | 'earlierDay':true,'day':'2027-03-31'           | 4 | Order 7 is a sale of an earlier day
        final   | 'earlierDay':false                             | 4 | They follow later.
        pending | 'reasonCode':'standstill','reason':'no blocks' | 4 | is not final yet (no blocks)
        pending | 'cancelled':true                               | 4 | You can take another payment.
        """)
    void shouldNeitherSucceedNorKeepTheCustomerWaiting(String state, String fields, int status, String sentence) {
        wallet.on(
                "POST /sales",
                202,
                "{" + fields + "," + SALE.formatted(state, "pending").substring(1));
        wallet.on("GET /sales/7", 200, SALE.formatted("final", "final"));

        CliRun run = run(CHARGE.replace("--timeout 0", "--timeout 60"));

        assertThat(run.status()).isEqualTo(status);
        assertThat(run.err()).contains(sentence);
    }

    @Test
    void shouldNotCallASaleUnpaidThatTheLedgerHas() {
        wallet.on("POST /sales", 409, "{'status':409,'code':'order-paid','outcome':'key-used'}");

        CliRun run = run(CHARGE);

        assertThat(run.status()).isEqualTo(4);
        assertThat(run.err()).contains("Do not charge this purchase again");
    }

    @Test
    void shouldLetTheWalletSayWhetherTheRefundOfAnUnknownSaleIsUnpaid() {
        String refund = "refund 30 POINT --order 7 --idempotency-key r1";
        wallet.on("GET /sales/7", 404, "{'status':404,'code':'unknown-order'}");

        wallet.on("POST /sales/7/refunds", 404, "{'status':404,'code':'unknown-order'}");
        assertThat(run(refund).status()).isEqualTo(4);

        wallet.on("POST /sales/7/refunds", 404, "{'status':404,'code':'unknown-order','outcome':'unpaid'}");
        assertThat(run(refund).status()).isEqualTo(1);
    }

    @Test
    void shouldReportThatAStandstillChargedNothing() {
        wallet.on("POST /sales", 503, "{'status':503,'code':'standstill','detail':'it makes no blocks'}");

        CliRun run = run(CHARGE);

        assertThat(run.status()).isEqualTo(3);
        assertThat(run.err()).contains("makes no blocks");
    }

    @ParameterizedTest
    @CsvSource({"0, No sales were found.", "5, This day has no new sales."})
    void shouldExplainTotalsWithoutSales(int takenBack, String sentence) {
        wallet.on("GET /sales", """
                {'day':'2027-03-31','symbol':'POINT','sales':[],'totals':{'spent':%1$s,'refunded':%1$s,'net':%1$s,
                 'earned':%1$s,'kept':%1$s,'owed':%1$s,'promised':%1$s,'takenBack':{'quantity':'%2$s'}}}""".formatted("{'quantity':'0'}", takenBack));

        assertThat(run("sales").status()).isZero();
        assertThat(written()).startsWith(sentence);
    }

    @Test
    void shouldSayThatASaleIsARepetition() {
        wallet.on("POST /sales", 202, SALE.formatted("final", "final")).replays = true;

        run(CHARGE);

        assertThat(written()).startsWith("Repeated:").contains("Nothing was charged again");
    }

    @ParameterizedTest
    @CsvSource({
        "refund 30 POINT --order 7",
        "refund 30 --order 7 --idempotency-key r1",
        "refund --order 7 --idempotency-key r1",
        "key create one --role till",
        "key create one --shop bakery --asset POINT",
        "card lost hanako --to taro"
    })
    void shouldSendNothingForAnIncompleteCommand(String line) {
        assertThat(run(line).status()).isEqualTo(2);
        assertThat(wallet.sent).isEmpty();
    }

    @Test
    void shouldEnrolACustomerAndWriteTheSecretOnlyToStandardOutput() {
        wallet.on("GET /wallets", 403, "{'code':'role-missing'}")
                .on("POST /wallets", "{'id':'h','label':'hanako','address':'rns1p','accounts':[]}")
                .on("GET /wallets/h/cards", "{'cards':[]}")
                .on("POST /wallets/h/cards", "{'id':'c','code':'7K3M','link':'card#s3cret','qr':''}");

        String notes = run("card create hanako").err()
                + run("card create hanako --link").err();

        assertThat(written().lines()).containsExactly("7K3M", wallet.url() + "/card#s3cret");
        assertThat(notes).doesNotContain("7K3M", "s3cret");
    }

    @Test
    void shouldPreferTheLinkThatPhonesCanOpen() {
        wallet.on("GET /wallets", "{'wallets':[{'id':'h','label':'hanako','address':'rns1p','accounts':[]}]}")
                .on("GET /wallets/h/cards", "{'cards':[]}")
                .on(
                        "POST /wallets/h/cards",
                        "{'id':'c','code':'7K3M','link':'card#s','publicLink':'https://cafe.example/card#s'}");

        run("card create hanako --link");

        assertThat(written().lines()).containsExactly("https://cafe.example/card#s");
    }

    @Test
    void shouldNotGiveANamesakeTheWalletOfAnEarlierCustomer() {
        wallet.on("GET /wallets", 403, "{'code':'role-missing'}")
                .on("POST /wallets", "{'id':'first','label':'taro','address':'rns1p','accounts':[]}")
                .on("GET /wallets/first/cards", "{'cards':[{'id':'c','revokedAtMillis':1}]}")
                .on("POST /wallets/first/cards", "{'id':'d','code':'7K3M','link':'card#s3cret','qr':''}");

        CliRun run = run("card create taro");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("another name", "card create first");
        assertThat(wallet.sent).extracting(ScriptedWallet.Sent::target).containsExactly("POST /wallets");
    }

    private CliRun run(String line) {
        return CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url(), "RENSA_API_KEY", "secret"), "", out);
    }

    private String written() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
