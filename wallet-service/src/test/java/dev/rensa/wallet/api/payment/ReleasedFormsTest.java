package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.asset.AssetBodies;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.asset.ValidityStore;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.AssetPreparer;
import dev.rensa.wallet.payment.CoinPreparer;
import dev.rensa.wallet.payment.Deadlines;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.RefundPreparer;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.store.JdbcApprovalStore;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release 0.3 made of each kind of request: the row, the request hash, the signed bytes and the response. Databases
 * and chains contain these forms, and a repeated request is recognised by them. The samples must never change.
 */
class ReleasedFormsTest {

    /** The fields that later releases have added to an operation. */
    private static final List<String> LATER_FIELDS = List.of("shownAs", "shownMemo", "earnedAt", "secondary");

    private static final PublicKey HOLDER = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey SHOP = PublicKey.fromHex("22".repeat(32));
    private static final String ACTOR = "key:till";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final TestClock clock = new TestClock();
    private final ObjectMapper json = new ObjectMapper();
    private final List<String> forms = new ArrayList<>();
    private WalletBench bench;
    private Wallet wallet;

    @BeforeEach
    void open() {
        chain.moveClockTo(clock.instant());
        bench = new WalletBench(
                TestDatabase.sqlite(directory),
                directory,
                chain,
                List.of(new FakeNode("a", chain)),
                store -> store,
                clock);
        wallet = bench.wallets().find(bench.faucet().wallet()).orElseThrow();
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldKeepTheFormsOfCoins() throws IOException {
        pay("defaults", coins("defaults", "'amount':5"));
        pay("given", coins("given", "'coins':'1.5','fee':7,'validUntil':900,'memo':'お茶','account':0"));
        pay("urgent", coins("urgent", "'amount':6,'urgency':'next'"));
        cancel("cancelled", coins("cancelled", "'amount':8,'fee':100,'memo':'mistake'"));
        payOut(
                "payout",
                reader().payout(wallet, 0, lines("'amount':3,'memo':'a'", "'coins':'2','fee':4"), "payout", ACTOR));

        assertFormsAre("coins.txt");
    }

    @Test
    void shouldKeepTheFormsOfAssets() throws IOException {
        operate(
                "define",
                "'kind':'define','validity':{'months':6,'monthEnd':true},'definition':{'symbol':'POINT',"
                        + "'name':'Points','decimals':1,'utcOffsetMinutes':540,'cap':90000,'membersOnly':true,'controllable':true}");
        operate(
                "admit",
                on("admit", "'holder':'SELF'"),
                on("admit", "'holder':'HOLDER'"),
                on("admit", "'holder':'SHOP'"));
        operate("issue", on("issue", "'recipient':'SELF','amount':100"));
        operate("issue-dated", on("issue", "'recipient':'SELF','quantity':'50.5','lastDay':'2027-12-31'"));
        operate("issue-forever", on("issue", "'recipient':'SELF','amount':70,'lastDay':'never'"));
        operate("transfer", on("transfer", "'recipient':'HOLDER','amount':130,'memo':'two lots'"));
        String redeem = on("redeem", "'recipient':'SHOP','quantity':'12'");
        pay("redeem", operations("redeem", "'fee':9,'validUntilMillis':1900000000000,'memo':'tea',", redeem));
        cancel("cancelled", operations("cancelled", "'fee':9,", redeem));
        operate("freeze", on("freeze", "'holder':'HOLDER'"));
        operate("reclaim", on("reclaim", "'holder':'HOLDER','recipient':'SELF','amount':10"));
        operate("reclaim-all", on("reclaim", "'holder':'HOLDER','recipient':'SELF'"));
        operate("unfreeze", on("unfreeze", "'holder':'HOLDER'"));
        payOut("payout", payout("payout", "transfer"));
        payOut("payout-issue", payout("payout-issue", "issue"));
        pay("approved", approved(operations("approved", "'fee':3,'memo':'large',", redeem)));
        chain.moveClockTo(clock.instant().plus(Duration.ofDays(2)));
        operate("certify", on("certify", "'day':'2027-01-15'"));
        operate("hand-over", on("hand-over", "'recipient':'HOLDER'"));

        assertFormsAre("assets.txt");
    }

    private static String on(String kind, String fields) {
        return "'kind':'" + kind + "','asset':'POINT'," + fields;
    }

    private PreparedTransfer coins(String key, String fields) {
        return reader().transfer(wallet, line(fields), key, ACTOR);
    }

    private PaymentBodies.NewTransfer line(String fields) {
        return body("{'recipient':'SHOP'," + fields + "}", PaymentBodies.NewTransfer.class);
    }

    private List<PayoutReader.Line> lines(String... fields) {
        return Stream.of(fields).map(this::line).map(PayoutReader.Line::of).toList();
    }

    private void operate(String key, String... operations) throws IOException {
        pay(key, operations(key, "", operations));
    }

    private PreparedTransfer operations(String key, String fields, String... operations) {
        String text = "{" + fields + "'operations':[{" + String.join("},{", operations) + "}]}";
        return requests().operations(wallet, body(text, AssetBodies.NewOperations.class), key, ACTOR);
    }

    private PayoutSubmitter.PreparedPayout payout(String key, String kind) {
        AssetRequestReader requests = requests();
        List<PayoutReader.Line> lines = lines("'amount':3,'memo':'a'", "'quantity':'2'");
        return requests.payout(wallet, 0, requests.terms("POINT", kind, null).orElseThrow(), lines, key, ACTOR);
    }

    /** The request after it was stored for approval. */
    private PreparedTransfer approved(PreparedTransfer transfer) {
        TransferRequest request = transfer.request();
        ApprovalBodies bodies = new ApprovalBodies(bench.nodes(), json);
        String stored = bodies.ofAssets(request);
        forms.add("approval: " + stored);
        Approval approval = new Approval(
                "4711",
                chain.network().toHex(),
                wallet.id().value(),
                stored,
                null,
                request.requestHash(),
                Approval.APPROVED,
                ACTOR,
                1,
                "key:boss",
                2L,
                null,
                false,
                new ApprovalOperations(((Order.Assets) request.order()).operations(), false));
        JdbcApprovalStore store = new JdbcApprovalStore(bench.database());
        store.add(approval, 0);
        store.approve(approval.id(), "key:boss", 2);
        return requests().approved(wallet, approval, bodies.read(approval));
    }

    private <T> T body(String text, Class<T> type) {
        try {
            return json.readValue(
                    text.replace('\'', '"')
                            .replace("SELF", bench.address(bench.faucet()))
                            .replace("HOLDER", new Address("rns", HOLDER).toString())
                            .replace("SHOP", new Address("rns", SHOP).toString()),
                    type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A new one for each request, because its caches never age on a clock that stands still. */
    private CoinReader reader() {
        Nodes nodes = bench.nodes();
        return new CoinReader(
                nodes,
                new CoinPreparer(nodes, new AccountViews(nodes, clock), new Fees(nodes, clock), coinDeadlines()));
    }

    private AssetRequestReader requests() {
        Nodes nodes = bench.nodes();
        Assets assets = new Assets(nodes);
        ValidityStore validities = new JdbcValidityStore(bench.database());
        RefundPreparer refunds = new RefundPreparer(nodes, bench.store(), new JdbcChainStore(bench.database()));
        AssetPreparer preparer = new AssetPreparer(
                nodes,
                new AccountViews(nodes, clock),
                assets,
                validities,
                refunds,
                new Fees(nodes, clock),
                deadlines());
        return new AssetRequestReader(nodes, new AssetLookup(assets, nodes), preparer, refunds);
    }

    /** The height and the time of the samples. Release 0.3 added no margin for malicious leaders to the height. */
    private Deadlines coinDeadlines() {
        return new Deadlines(
                Duration.ofMinutes(40), Deadlines.DEFAULT_BLOCKS, Clock.offset(clock, Duration.ofMinutes(20)));
    }

    private Deadlines deadlines() {
        return new Deadlines(Duration.ofHours(1), Deadlines.DEFAULT_BLOCKS, clock);
    }

    private void pay(String name, PreparedTransfer prepared) throws IOException {
        finish(name, List.of(submit(prepared)));
    }

    private void cancel(String name, PreparedTransfer prepared) throws IOException {
        Transfer transfer = submit(prepared);
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        WriterReplies.await(bench.engine().replacements().cancel(transfer, ACTOR));
        bench.awaitReplacement(transfer);
        finish(name, List.of(transfer));
    }

    private Transfer submit(PreparedTransfer prepared) {
        Transfer transfer = WriterReplies.await(bench.engine().writer().accept(prepared.request(), prepared.sender()))
                .transfer();
        assertThat(bench.current(transfer).request()).as("read from its row").isEqualTo(transfer.request());
        return transfer;
    }

    private void payOut(String name, PayoutSubmitter.PreparedPayout prepared) throws IOException {
        Payout payout = WriterReplies.await(bench.engine().payouts().accept(prepared.request(), prepared.sender()))
                .payout();
        finish(name, new JdbcPayoutStore(bench.database()).lines(payout.id(), 0, payout.lines()));
    }

    /** Mines exactly one block, so that the heights and times of later samples are always the same. */
    private void finish(String name, List<Transfer> transfers) throws IOException {
        bench.lookUntil(() -> transfers.stream().allMatch(each -> bench.isIn(each, TransferState.SUBMITTED)));
        chain.mine();
        bench.lookUntil(() ->
                transfers.stream().noneMatch(each -> bench.current(each).state().isOpen()));
        TransferPresenter presenter = new TransferPresenter(
                new Presenter(bench.nodes(), "rns", chain::height, () -> 0), _ -> Optional.empty());
        for (Transfer transfer : transfers) {
            storedValues(bench.current(transfer))
                    .forEach((column, value) -> forms.add(name + " " + column + ": [" + value + "]"));
            ObjectNode view = json.valueToTree(presenter.transfer(bench.current(transfer), null));
            view.path("operations").forEach(operation -> ((ObjectNode) operation).remove(LATER_FIELDS));
            view.remove(List.of("symbol", "asset", "quantity"));
            // Releases up to 0.8 named no recipient of assets here, and no time as the deadline of coins.
            if (transfer.order() instanceof Order.Assets) {
                view.set("recipient", view.get("sender"));
            } else {
                view.remove("validUntilMillis");
            }
            forms.add(name + " view: " + json.writeValueAsString(view.remove(List.of("id", "network", "block"))));
        }
    }

    /** The samples name the values by the columns that releases up to 0.6 had. */
    private static Map<String, Object> storedValues(Transfer stored) {
        Order order = stored.order();
        Order.Coins coins = order instanceof Order.Coins it ? it : null;
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("kind", stored.request().kind());
        values.put("recipient", coins == null ? "assets" : coins.recipient().toHex());
        values.put("amount", coins == null ? 0 : coins.amount().mon());
        values.put("fee", order.fee().mon());
        values.put("valid_until", coins == null ? 0 : coins.validUntil());
        values.put("memo", order.memo());
        values.put(
                "operations", order instanceof Order.Assets assets ? AssetColumns.encode(assets.operations()) : null);
        values.put(
                "expires_at",
                coins == null || coins.expiresAtMillis() == Order.Coins.NO_EXPIRY ? null : coins.expiresAtMillis());
        values.put("request_hash", stored.request().hash());
        values.put("mark", stored.request().mark().toHex());
        values.put("raw", HexFormat.of().formatHex(stored.transaction().toBytes()));
        return values;
    }

    private void assertFormsAre(String file) throws IOException {
        try (InputStream samples = getClass().getResourceAsStream("/released-forms/" + file)) {
            assertThat(forms)
                    .containsExactlyElementsOf(new String(samples.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        }
    }
}
