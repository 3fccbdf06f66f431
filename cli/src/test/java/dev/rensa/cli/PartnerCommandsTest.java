package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.view.OperationDetails;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partner's key, statement and proof. The receipts are those of the frozen vectors. */
class PartnerCommandsTest {

    private static final Path VECTORS = Path.of("../libs/protocol/src/test/resources/vectors/assets");
    private static final String STATEMENT = "statement POINT --month 2026-02 --shop ";
    private static final String SALE = "5a".repeat(32);
    private static final String SUMS = "{'shop':'s','redeemed':120,'issued':7,'revoked':2}";
    private static final String TABLE = "{'shop':'%s','height':9,'complete':%s,'sold':{'quantity':'120'},"
            + "'refunded':{'quantity':'0'},'owed':{'quantity':'120'},'doubtful':{'quantity':'20'},'rowCount':101,"
            + "'doubtfulRows':[{'atMillis':0,'kind':'refund','quantity':'-20','memo':'','marks':['other-account']}]}";

    @TempDir
    Path folder;

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final String shop;

    PartnerCommandsTest() throws IOException {
        String receipt = Files.readString(VECTORS.resolve("payment.json"));
        OperationDetails sale = ReceiptVerifier.of(Files.readString(VECTORS.resolve("genesis.json")))
                .verify(receipt)
                .operations()
                .getFirst();
        shop = sale.recipient().orElseThrow();
        String own = "{'id':'s','label':'florist','address':'%1$s','accounts':[{'address':'%1$s'}]}".formatted(shop);
        String point = "'definition':{'symbol':'POINT','decimals':0,'utcOffsetMinutes':540}";
        String received = "{'received':[{'id':'%s','height':9,'operations':[%s]}]}"
                .formatted(SALE, sale.json().toJson());
        wallet.on("GET /status", "{'network':{'coinSymbol':'RNS'},'rules':3}")
                .on("GET /contacts", "{'contacts':[]}")
                .on("GET /names", "{'wallets':[" + own + "]}")
                .on("GET /wallets/s", own)
                .on("POST /wallets", own)
                .on("POST /keys", "{'id':'k','role':'till','secret':'s','tillUrl':'https://cafe.example/till'}")
                .on("GET /assets/POINT", "{'id':'a','today':'2026-12-26'," + point + "}")
                .on("GET /assets/POINT/shops", "{" + point + ",'complete':true,'shops':[" + SUMS + "]}")
                .on("GET /wallets/s/settlement", TABLE.formatted(shop, true))
                .on("GET /wallets/s/received", received)
                .on("GET /transfers", "{'transfers':[]}")
                .on("GET /received", received)
                .on("GET /received/" + SALE + "/receipt", receipt);
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    void shouldWatchAnAddressOnlyIfNoWalletHasIt() {
        String create = "key create one --role till --asset POINT --shop-name florist --shop " + shop;

        assertThat(run(create).err()).contains("https://cafe.example/till");
        wallet.on("GET /names", "{'wallets':[]}");
        assertThat(run(create + " --max-earn 0.5").status()).isNotZero();
        run(create);

        assertThat(wallet.sent)
                .extracting(ScriptedWallet.Sent::target)
                .containsExactly("POST /keys", "POST /wallets", "POST /keys");
        assertThat(wallet.sent.get(1).body().texts("addresses")).containsExactly(shop);
    }

    @Test
    void shouldFindTheReceiptOfAReceivedSale() {
        run("receipt --memo 4711");

        assertThat(written()).startsWith("{\"receipt\":2");
    }

    @Test
    void shouldShowDoubtsButWriteNoIncompleteTable() {
        wallet.on("GET /wallets/s/settlement", TABLE.formatted(shop, false));

        CliRun run = run(STATEMENT + shop + " --csv " + folder.resolve("a.csv"));

        assertThat(run.status()).isEqualTo(6);
        assertThat(written()).contains("goes to another account", "lower the sum by 20 POINT", "is incomplete");
        assertThat(written()).containsPattern(" 9 +2 +7\\R").contains("does not know all points");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldProveTheSalesWithoutSendingAndRefuseAChangedProof() throws IOException {
        Path file = folder.resolve("proof.jsonl");
        assertThat(run(STATEMENT + shop + " --proof " + file)).isEqualTo(new CliRun(0, ""));
        String sums = Files.readAllLines(file).getFirst();
        String sale = Files.readAllLines(file).getLast();

        assertThat(wallet.sent).isEmpty();
        assertThat(verify(sums, sale)).isEqualTo(new CliRun(0, ""));
        assertThat(refusalOf(sums)).contains("do not add up");
        assertThat(refusalOf(sums.replace(shop, "rns1pother"), sale)).contains("do not add up");
        assertThat(refusalOf(sums.replace("POINT", "GOLD"), sale)).contains("do not add up");
        assertThat(refusalOf(sums.replace("\"120", "\"240"), sale, sale)).contains("twice");
        assertThat(refusalOf(sums.replace("2026-02", "2026-03"), sale)).contains("outside its period");
        String foreign = Files.readString(VECTORS.resolve("copy-payment.json"));
        assertThat(refusalOf(sums, JsonObject.parse(foreign).toJson())).contains("another network");
    }

    private String refusalOf(String... lines) throws IOException {
        out.reset();
        assertThat(verify(lines).status()).isOne();
        return written();
    }

    private CliRun verify(String... lines) throws IOException {
        Path file = Files.write(folder.resolve("given.jsonl"), List.of(lines));
        return run("verify " + file + " --genesis " + VECTORS.resolve("genesis.json"));
    }

    private CliRun run(String line) {
        return CliRun.of(line, Map.of("RENSA_WALLET_URL", wallet.url(), "RENSA_API_KEY", "secret"), "", out);
    }

    private String written() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
