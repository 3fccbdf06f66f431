package dev.rensa.wallet.api;

import static dev.rensa.wallet.fixture.WalletSteps.address;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.event.EventPresenter;
import dev.rensa.wallet.api.event.EventViews;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferNotice;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest with 5 coins and 5 points pays a hotel. Each story is the same for both. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class OneTransferApiTest {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String NOTE = "'reference':'予約 4711','metadata':{'room':'12'}";

    FakeChain chain;
    FakeNetwork network;

    @Inject
    TransferFeed feed;

    @Inject
    EventPresenter events;

    @Inject
    Approvals approvals;

    @Inject
    WalletDatabase database;

    private final String points = AssetSteps.freshSymbol();
    private String guest;
    private String hotel;

    @BeforeEach
    void open() {
        WalletSteps.awaitNodes();
        guest = WalletSteps.wallet("guest");
        hotel = WalletSteps.wallet("hotel");
        chain.fund(Address.parse(address(guest), "rns").key(), Amount.ofCoins(6).mon());
        chain.fund(Address.parse(address(hotel), "rns").key(), Amount.ofCoins(1).mon());
        Rounds.await()
                .until(() -> get("/wallets/" + guest).getLong("balance") > 0
                        && get("/wallets/" + hotel).getLong("balance") > 0);
        AssetSteps.carryOut(
                guest,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','decimals':2}}".formatted(points),
                AssetSteps.move("issue", "5", points, address(guest)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAnswerAndAnnounceAPaymentInOneForm(boolean ofCoin) {
        String asset = asset(ofCoin);
        long deadline = Math.max(chain.timeMillis(), System.currentTimeMillis()) + 600_000;

        JsonPath paid = finish(pay("k", asset, "'quantity':'1.5','validUntilMillis':" + deadline + "," + NOTE));

        assertThat(paid.<String, Object>getMap(""))
                .containsAllEntriesOf(Map.of(
                        "symbol",
                        asset,
                        "quantity",
                        "1.5",
                        "recipient",
                        address(hotel),
                        "validUntilMillis",
                        deadline,
                        "memo",
                        "",
                        "reference",
                        "予約 4711",
                        "metadata",
                        Map.of("room", "12"),
                        "traceId",
                        TRACE,
                        "coins",
                        ofCoin ? "1.5" : "0"));
        EventViews.TransferStepView last = lastEvent(paid.getString("id"));
        assertThat(List.of(last.type(), last.symbol(), last.quantity(), last.recipient(), last.coins()))
                .containsExactly(
                        ofCoin ? "transfer.final" : "asset-transfer.final",
                        asset,
                        "1.5",
                        address(hotel),
                        ofCoin ? "1.5" : "0");
        assertThat(List.of(last.transactionId(), last.reference(), last.metadata(), last.traceId()))
                .containsExactly(paid.getString("transactionId"), "予約 4711", Map.of("room", "12"), TRACE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAnnounceTheFeeThatWasPaid(boolean ofCoin) {
        ValidatableResponse accepted = pay("k", asset(ofCoin), "'quantity':'1'");
        String id = accepted.extract().path("id");
        Rounds.await().until(() -> get("/transfers/" + id).getString("state").equals("submitted"));
        post(guest, "transfers/" + id + "/fee", null, "'fee':50000000").statusCode(202);
        Rounds.await().until(() -> get("/transfers/" + id).getString("state").equals("submitted"));

        finish(accepted);

        assertThat(lastEvent(id).fee()).isEqualTo(50_000_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFindAPaymentByEachOfItsNames(boolean ofCoin) {
        JsonPath paid = finish(pay("key-1", asset(ofCoin), "'quantity':'1','reference':'order-1'"));
        pay("key-2", asset(ofCoin), "'quantity':'1','reference':'order-2'").statusCode(202);
        String id = paid.getString("id");

        for (String name : List.of(id, "key-1", "order-1", paid.getString("transactionId"))) {
            assertThat(found(guest, "search=" + name)).as(name).containsExactly(id);
            assertThat(found(hotel, "search=" + name)).as(name).isEmpty();
        }
        assertThat(found(guest, "reference=order-1")).containsExactly(id);
        assertThat(found(guest, "reference=order-1&asset=" + asset(ofCoin))).containsExactly(id);
        assertThat(found(guest, "reference=order-1&asset=" + asset(!ofCoin))).isEmpty();
        assertThat(found(guest, "reference=order-1&idempotencyKey=key-2")).isEmpty();
        assertThat(get("/transfers?search=" + paid.getString("transactionId")).getList("transfers.id"))
                .containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRecogniseARepetitionByItsNoteAndNotByItsForm(boolean ofCoin) {
        String asset = asset(ofCoin);
        String id = pay("k", asset, "'quantity':'1'," + NOTE).extract().path("id");

        (ofCoin
                        ? post(guest, "transfers", "k", "'recipient':'" + address(hotel) + "','coins':'1'," + NOTE)
                        : post(
                                guest,
                                "operations",
                                "k",
                                NOTE + ",'operations':[" + AssetSteps.move("transfer", "1", asset, address(hotel))
                                        + "]"))
                .body("id", equalTo(id));
        for (String other : List.of(
                "", ",'reference':'予約 4711'", "," + NOTE.replace("12", "13"), "," + NOTE + ",'validUntilMillis':0")) {
            pay("k", asset, "'quantity':'1'" + other).body("code", equalTo("idempotency-key-reused"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseInOneForm(boolean ofCoin) {
        String asset = asset(ofCoin);
        String many = IntStream.range(0, 11).mapToObj(n -> "'n" + n + "':''").collect(Collectors.joining(","));

        pay("k", asset, "'quantity':'9','fee':0")
                .body("code", equalTo("insufficient-funds"), "outcome", equalTo("unpaid"), "operation", nullValue())
                .body("figures", equalTo(Map.of("symbol", asset, "needed", "9", "available", "5")));
        pay("k", asset, "'quantity':'0.000000001'").body("code", equalTo("too-many-decimals"));
        pay("k", asset, "'quantity':'0'").body("code", equalTo("amount-not-positive"));
        pay("k", asset, "'quantity':'1','validUntilMillis':1000").body("code", equalTo("expired"));
        for (String wrong : List.of(
                "'coins':'1'",
                "'amount':1",
                "'lastDay':'never'",
                "'validUntil':9,'validUntilMillis':0",
                "'reference':''",
                "'reference':'" + "x".repeat(129) + "'",
                "'metadata':{" + many + "}",
                "'metadata':{'a b':''}",
                "'metadata':{'a':null}",
                "'metadata':{'a':{}}",
                "'metadata':{'a':'" + "x".repeat(201) + "'}")) {
            assertThat(pay("k", asset, "'quantity':'1'," + wrong).extract().<String>path("code"))
                    .as(wrong)
                    .isEqualTo("malformed-request");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLimitAndApproveInOneForm(boolean ofCoin) {
        String asset = asset(ofCoin);
        long deadline = Math.max(chain.timeMillis(), System.currentTimeMillis()) + 600_000;
        given().contentType(ContentType.JSON)
                .body(Map.of("assets", List.of(Map.of("asset", asset, "maxTransfer", "3", "approvalAbove", "1"))))
                .put("/wallets/" + guest + "/policy")
                .then()
                .statusCode(200)
                .body("assets[0].maxTransfer", equalTo("3"));
        assertThat(get("/wallets/" + guest + "/policy?asset=all")
                        .getString("assets.find { it.symbol == '" + asset + "' }.approvalAbove"))
                .isEqualTo("1");

        pay("large", asset, "'quantity':'4','fee':0")
                .body("figures", equalTo(Map.of("symbol", asset, "needed", "4", "limit", "3")));
        String fields = "'quantity':'2','validUntilMillis':" + deadline + "," + NOTE;
        String id = pay("k", asset, fields)
                .body("state", equalTo("awaiting-approval"), "symbol", equalTo(asset), "quantity", equalTo("2"))
                .body("recipient", equalTo(address(hotel)), "reference", equalTo("予約 4711"))
                .extract()
                .path("id");
        assertThat(approvals.get(id).request())
                .as("release 0.8 refuses further fields")
                .doesNotContain("asset", "quantity", "Millis", "reference", "metadata");

        String transfer = approveAsAnother(id);

        assertThat(get("/transfers/" + transfer).<String, Object>getMap(""))
                .containsAllEntriesOf(Map.of(
                        "quantity",
                        "2",
                        "validUntilMillis",
                        deadline,
                        "reference",
                        "予約 4711",
                        "metadata",
                        Map.of("room", "12"),
                        "traceId",
                        TRACE));
        pay("k", asset, fields).body("transferId", equalTo(transfer));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void shouldShowTheEndOfAHoldUnderItsReference(boolean ofCoin, boolean takeHasAnother) {
        String asset = "'asset':'" + asset(ofCoin) + "',";
        String reference = "booking-" + guest;
        String terms =
                "'quantity':'3','seconds':3600,'recipient':'" + address(hotel) + "','reference':'" + reference + "'";
        String id = finish(post(guest, "holds", "k", asset + terms)).getString("operations[0].hold.id");

        String take = asset + "'quantity':'2.4'" + (takeHasAnother ? ",'reference':'of-the-hotel'" : "");
        finish(post(hotel, "holds/" + id + "/take", "k", take));

        JsonPath entries = get("/entries?asset=" + asset(ofCoin) + "&reference=" + reference);
        assertThat(entries.getList("entries.netQuantity")).containsExactly("-2.4", "0", "0");
        assertThat(entries.getList("entries.reference")).containsOnly(reference);
        assertThat(entries.getList("entries.walletId")).containsOnly(guest);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldHoldAndTakeInOneForm(boolean ofCoin) {
        String asset = "'asset':'" + asset(ofCoin) + "',";
        JsonPath held = finish(post(
                guest,
                "holds",
                "k",
                asset + "'quantity':'3','seconds':3600,'recipient':'" + address(hotel) + "'," + NOTE));
        String id = held.getString("operations[0].hold.id");
        assertThat(get("/wallets/" + guest + "/holds?asset=" + asset(ofCoin)).getList("holds.held.quantity"))
                .containsExactly("3");

        JsonPath taken =
                finish(post(hotel, "holds/" + id + "/take", "k", asset + "'quantity':'2.4','reference':'bill-1'"));

        assertThat(held.<String, Object>getMap(""))
                .containsEntry("reference", "予約 4711")
                .doesNotContainKey("quantity");
        assertThat(taken.getString("reference")).isEqualTo("bill-1");
        assertThat(taken.getString("operations[0].taken.symbol")).isEqualTo(asset(ofCoin));
        assertThat(taken.<String, Object>getMap("operations[0].taken"))
                .containsAllEntriesOf(Map.of("symbol", asset(ofCoin), "quantity", "2.4"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSayWhyAPaymentWaitsAndWhyItHasEnded(boolean ofCoin) {
        String id = pay("k", asset(ofCoin), "'quantity':'1'").extract().path("id");
        String path = "/transfers/" + id;
        Rounds.await().until(() -> get(path).getString("state").equals("submitted"));

        network.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "One is missing."));
        try {
            Rounds.await().until(() -> "standstill".equals(get(path).getString("reasonCode")));
        } finally {
            network.setStandstill(null);
        }
        Rounds.await().until(() -> get(path).getString("reasonCode") == null);
        post(guest, "transfers/" + id + "/cancel", null, "").statusCode(202);
        Rounds.await()
                .until(() -> get(path).getBoolean("cancelling")
                        && get(path).getString("state").equals("submitted"));
        Rounds.await().until(() -> {
            chain.mine();
            return get(path).getString("state").equals("replaced");
        });

        assertThat(lastEvent(id).reasonCode()).isEqualTo("cancelled");
    }

    @Test
    void shouldPayNoCoinsIfTheAssetIsForgotten() {
        post(guest, "transfers", "k", "'recipient':'" + address(hotel) + "','quantity':'1'")
                .statusCode(400);
    }

    @Test
    void shouldKeepTheReferencesOfAPayoutOfCoins() {
        String lines =
                "'lines':[{'recipient':'%1$s','quantity':'1'},{'recipient':'%1$s','quantity':'2','reference':'%2$s'}]";

        post(guest, "payouts", "k", "'asset':'RNS'," + lines.formatted(address(hotel), "second"))
                .statusCode(202);

        assertThat(get("/wallets/" + guest + "/transfers?reference=second").<String, Object>getMap("transfers[0]"))
                .containsAllEntriesOf(Map.of("quantity", "2", "traceId", TRACE));
        post(guest, "payouts", "k", "'asset':'RNS'," + lines.formatted(address(hotel), "other"))
                .body("code", equalTo("idempotency-key-reused"));
        post(guest, "payouts", "p", "'asset':'" + points + "'," + lines.formatted(address(hotel), "second"))
                .body("code", equalTo("invalid-lines"));
    }

    /** Many lines let the clock tick between two readings. */
    @Test
    void shouldShowTheTimeByWhichAPeriodSelects() {
        String recipient = address(hotel);
        String lines = IntStream.rangeClosed(1, 1_000)
                .mapToObj(mon -> "{'recipient':'" + recipient + "','amount':" + mon + "}")
                .collect(Collectors.joining(","));
        String payout = post(guest, "payouts", "k", "'lines':[" + lines + "]")
                .statusCode(202)
                .extract()
                .header("Location");

        List<Map<String, Object>> transfers =
                get("/wallets/" + guest + "/transfers?limit=1000").getList("transfers");

        assertThat(transfers)
                .hasSize(1_000)
                .allSatisfy(each -> assertThat(each.get("createdAtMillis"))
                        .isEqualTo(new TransferId((String) each.get("id")).timeMillis()));
        AssetSteps.mineUntil(chain, payout.substring(payout.indexOf("/wallets")), "payout.states.final", 1_000);
    }

    private String approveAsAnother(String approval) {
        database.update("UPDATE approval SET requested_by = 'another' WHERE id = ?", approval);
        return given().post("/approvals/" + approval + "/approve?kind=assets")
                .then()
                .statusCode(200)
                .extract()
                .path("transferId");
    }

    private String asset(boolean ofCoin) {
        return ofCoin ? "RNS" : points;
    }

    private EventViews.TransferStepView lastEvent(String transfer) {
        TransferFeed.Filter all = new TransferFeed.Filter(null, null, Set.of(NoticeType.values()));
        return feed.after(Math.max(0, feed.last() - 200), all, 1_000).notices().stream()
                .filter(each -> each instanceof TransferNotice it
                        && it.event().transfer().value().equals(transfer))
                .map(each -> (EventViews.TransferStepView) events.step(each))
                .toList()
                .getLast();
    }

    private static List<String> found(String wallet, String query) {
        return get("/wallets/" + wallet + "/transfers?" + query).getList("transfers.id");
    }

    private JsonPath finish(ValidatableResponse accepted) {
        String path = "/transfers/" + accepted.statusCode(202).extract().path("id");
        AssetSteps.mineUntil(chain, path, "state", "final");
        return get(path);
    }

    private ValidatableResponse pay(String key, String asset, String fields) {
        return post(guest, "transfers", key, "'recipient':'" + address(hotel) + "','asset':'" + asset + "'," + fields);
    }

    private static ValidatableResponse post(String wallet, String path, String key, String fields) {
        return given().contentType(ContentType.JSON)
                .headers(key == null ? Map.of() : Map.of("Idempotency-Key", key))
                .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                .body(("{" + fields + "}").replace('\'', '"'))
                .post("/wallets/" + wallet + "/" + path)
                .then();
    }

    private static JsonPath get(String path) {
        return given().get(path).then().statusCode(200).extract().jsonPath();
    }
}
