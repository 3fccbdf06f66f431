package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.FakeReceiver;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A café's points through the API. The stories in the package {@code transfer} cover faults. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class AssetsApiTest {

    private static final String STRANGER = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();
    private static final String FROZEN = new Address("rns", PublicKey.fromHex("22".repeat(32))).toString();

    FakeChain chain;

    private final String points = AssetSteps.freshSymbol();
    private final String yen = AssetSteps.freshSymbol();
    private String cafe;
    private String hanako;
    private String shop;
    private String card;
    private String opening;

    /** Each step continues with the balances that the steps before it have left. */
    @Test
    void shouldRunThePointsOfACafe() throws IOException {
        open();
        showsHoldingsAndAssets();
        refusesBadInput();
        String payout = paysOutFromATable();
        try (FakeReceiver shops = new FakeReceiver()) {
            String webhook = given().contentType(ContentType.JSON)
                    .body(Map.of(
                            "label",
                            "shops",
                            "url",
                            shops.url().toString(),
                            "walletId",
                            cafe,
                            "types",
                            List.of("asset-received.final", "asset-transfer.final")))
                    .post("/webhooks")
                    .path("id");
            try {
                String redemption = redeemsTwoAssetsOnce();

                AssetSteps.mineUntil(chain, "/transfers/" + redemption, "state", "final");
                AssetSteps.mineUntil(chain, payout, "payout.states.final", 2);

                showsWhatWasPaid(redemption, payout);
                tellsTheShop(shops);
                undoesTheSale(redemption, shops);
            } finally {
                given().delete("/webhooks/" + webhook);
            }
        }
    }

    private void tellsTheShop(FakeReceiver shops) {
        JsonPath message = awaitMessage(shops, "asset-received.final", "redeem");
        String id = message.getString("data.id");

        assertThat(shops.messages()).extracting(FakeReceiver.Message::id).contains(id + "-final-0");

        assertThat(message.getList("data.operations.kind")).containsExactly("redeem", "redeem");
        assertThat(message.getList("data.operations.quantity")).containsExactly("120", "10.5");
        assertThat(message.getString("data.requestId"))
                .hasSize(32)
                .isEqualTo(get("/wallets/" + cafe + "/received/" + id).getString("requestId"));
        assertThat(get("/transfers?asset=all&state=lost").getList("transfers.walletId"))
                .doesNotContain(hanako);
    }

    private void undoesTheSale(String redemption, FakeReceiver shops) {
        String sale = get("/transfers/" + redemption).getString("transactionId");
        String refund = "{'kind':'refund','asset':'%s','sale':'%s'}".formatted(points, sale);
        String appoint = "{'kind':'appoint','asset':'%s','recipient':'%s'}".formatted(points, STRANGER);
        String revoke = "{'kind':'revoke','asset':'%s','holder':'%s','quantity':'5','lastDay':'%s'}"
                .formatted(points, card, lastDayOfLine());
        refusesBadReversals(refund, sale, revoke, appoint);

        JsonPath paid = get("/transfers/" + AssetSteps.carryOut(cafe, chain, refund, revoke, appoint));

        assertThat(paid.<String, Object>getMap("operations[0]"))
                .containsAllEntriesOf(Map.of("recipient", card, "shop", shop, "sale", sale, "quantity", "120"));
        assertThat(awaitMessage(shops, "asset-transfer.final", "refund").getList("data.operations"))
                .isEqualTo(paid.getList("operations"));
        assertThat(get("/wallets/" + hanako + "/received?asset=" + points).getList("received[0].operations.change"))
                .containsExactly(120, -5);
        assertThat(get("/assets/" + points).getString("guardian")).isEqualTo(STRANGER);
        assertThat(given().get("/assets/" + points + "/statement.csv").asString())
                .contains(
                        "\"issued\",,495,",
                        "\"shop\",\"" + shop + "\",0,\"cafe\"",
                        "\"shop-refunded\",\"" + shop + "\",120,\"cafe\"");
        AssetSteps.operate(cafe, "again", refund).statusCode(422).body("code", equalTo("refund-above-sale"));
        WalletSteps.awaitBooks(hanako, chain);
        assertThat(get("/wallets/" + hanako + "/statement?asset=" + points).getList("rows.kind"))
                .containsExactly("issue", "redeem", "refund", "revoke");
    }

    private void refusesBadReversals(String refund, String sale, String revoke, String appoint) {
        Map.of(
                        refund.replace("}", ",'quantity':'121'}"), "refund-above-sale",
                        refund.replace(sale, get("/transfers/" + opening).getString("transactionId")), "not-a-sale",
                        refund.replace(sale, "ab".repeat(32)), "not-a-sale",
                        refund.replace(sale, "4711"), "malformed-request",
                        refund.replace("}", ",'recipient':'" + FROZEN + "'}"), "account-frozen",
                        revoke.replace(lastDayOfLine(), "never"), "insufficient-funds",
                        revoke.replace(points, yen), "not-controllable",
                        appoint.replace(STRANGER, shop), "malformed-request")
                .forEach((operation, code) -> AssetSteps.operate(cafe, "bad", operation)
                        .body("code", equalTo(code))
                        .body("operation", equalTo(0)));
        AssetSteps.operate(hanako, "bad", refund).body("code", equalTo("not-issuer"));
        chain.setRules(RulesVersion.ASSETS);
        try {
            Rounds.await().until(() -> get("/status").getInt("rules") == RulesVersion.ASSETS);
            for (String operation : List.of(refund, revoke, appoint)) {
                AssetSteps.operate(cafe, "bad", operation)
                        .statusCode(409)
                        .body("detail", containsString("rensa validators arm"));
            }
        } finally {
            chain.setRules(RulesVersion.NEWEST);
        }
        Rounds.await().until(() -> get("/status").getInt("rules") == RulesVersion.NEWEST);
    }

    /** The first webhook of a type whose first operation has a kind. */
    private static JsonPath awaitMessage(FakeReceiver receiver, String type, String kind) {
        return Rounds.await()
                .until(
                        () -> receiver.messages().stream()
                                .map(each -> JsonPath.from(each.body()))
                                .filter(each -> type.equals(each.getString("type"))
                                        && kind.equals(each.getString("data.operations[0].kind")))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void open() {
        WalletSteps.awaitNodes();
        cafe = WalletSteps.wallet("cafe");
        hanako = WalletSteps.wallet("hanako");
        shop = WalletSteps.address(cafe);
        card = WalletSteps.address(hanako);
        chain.fund(Address.parse(shop, "rns").key(), Amount.ofCoins(5).mon());
        Rounds.await().until(() -> get("/wallets/" + cafe).getLong("balance") > 0);
        opening = AssetSteps.carryOut(
                cafe,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','cap':1000,'controllable':true},'validity':{'days':90}}"
                        .formatted(points),
                "{'kind':'define','definition':{'symbol':'%s','decimals':2,'transferable':false}}".formatted(yen),
                "{'kind':'freeze','asset':'%s','holder':'%s'}".formatted(points, FROZEN),
                AssetSteps.move("issue", "500", points, card),
                AssetSteps.move("issue", "10.5", yen, card));
    }

    private void showsHoldingsAndAssets() {
        JsonPath asset = get("/assets/" + points);
        assertThat(asset.getString("issuerWalletId")).isEqualTo(cafe);
        assertThat(asset.getInt("validity.days")).isEqualTo(90);
        JsonPath held = get("/wallets/" + hanako + "/assets?asset=" + points);
        assertThat(held.getString("assets[0].quantity")).isEqualTo("500");
        assertThat(held.getString("assets[0].lots[0].lastDay"))
                .isEqualTo(
                        LocalDate.parse(asset.getString("today")).plusDays(89).toString());
        assertThat(get("/wallets/" + hanako + "/assets").getList("assets.amount"))
                .containsExactlyInAnyOrder(500, 1050);
        assertThat(get("/transfers/" + opening).getLong("fee"))
                .isEqualTo(Amount.ofCoins(2).mon());
        assertThat(get("/status").getInt("rules")).isEqualTo(RulesVersion.NEWEST);
    }

    private void refusesBadInput() {
        String good = AssetSteps.move("issue", "1", points, card);
        Map.of(
                        AssetSteps.move("issue", "1.5", points, card), "too-many-decimals",
                        AssetSteps.move("issue", "0", points, card), "amount-not-positive",
                        AssetSteps.move("issue", "500", points, card), "cap-exceeded",
                        AssetSteps.move("issue", "1", points, FROZEN), "account-frozen",
                        AssetSteps.move("issue", "1", "NOTHING", card), "unknown-asset",
                        AssetSteps.move("transfer", "1", yen, card), "not-transferable",
                        AssetSteps.move("redeem", "1", points, card), "insufficient-funds",
                        good.replace("}", ",'lastDay':'2020-01-01'}"), "last-day-passed",
                        good.replace("}", ",'holder':'" + card + "'}"), "malformed-request",
                        "{'kind':'define','definition':{'symbol':'%s','name':'other'}}".formatted(points),
                                "symbol-taken")
                .forEach((operation, code) -> {
                    JsonPath problem = AssetSteps.operate(cafe, "bad", good, operation)
                            .extract()
                            .jsonPath();
                    assertThat(problem.getString("code")).as(problem.prettify()).isEqualTo(code);
                    assertThat(problem.getInt("operation")).isEqualTo(1);
                    assertThat(problem.getString("detail"))
                            .startsWith("operation 1 (")
                            .endsWith("): " + problem.getString("cause"));
                    assertThat(problem.getMap("$")).doesNotContainKey("availableMon");
                });
        assertThat(given().get("/assets/NOTHING").statusCode()).isEqualTo(404);
    }

    private String paysOutFromATable() {
        String table = "recipient,quantity,memo,lastDay\n%s,1.25,first\n%s,2,second,%s\ntotal,3.25,\n"
                .formatted(STRANGER, STRANGER, lastDayOfLine());
        Function<String, ValidatableResponse> post = text -> given().contentType("text/csv")
                .header("Idempotency-Key", "bonus")
                .body(text)
                .post("/wallets/" + cafe + "/payouts?kind=issue&lastDay=never&asset=" + yen)
                .then();
        assertThat(post.apply(table.replace("quantity", "coins"))
                        .statusCode(400)
                        .extract()
                        .asString())
                .contains("quantity");
        JsonPath payout = post.apply(table).statusCode(202).extract().jsonPath();
        assertThat(payout.getString("quantity")).isEqualTo("3.25");
        assertThat(get("/wallets/" + cafe + "/payouts").getList("payouts")).isEmpty();
        assertThat(get("/wallets/" + cafe + "/payouts?asset=" + yen).getList("payouts"))
                .hasSize(1);
        return "/wallets/" + cafe + "/payouts/" + payout.getString("id");
    }

    private String lastDayOfLine() {
        return get("/wallets/" + hanako + "/assets?asset=" + points).getString("assets[0].lots[0].lastDay");
    }

    private String redeemsTwoAssetsOnce() {
        String[] both = {AssetSteps.move("redeem", "120", points, shop), AssetSteps.move("redeem", "10.5", yen, shop)};
        String first = AssetSteps.operate(hanako, "tea", both)
                .statusCode(202)
                .extract()
                .asString();
        assertThat(AssetSteps.operate(hanako, "tea", both)
                        .header("Idempotency-Replayed", "true")
                        .extract()
                        .asString())
                .isEqualTo(first);
        AssetSteps.operate(hanako, "tea", both[0]).statusCode(422);
        assertThat(get("/wallets/" + hanako + "/assets?asset=" + points).getInt("assets[0].available"))
                .isEqualTo(380);
        Rounds.await()
                .until(() -> get("/wallets/" + cafe + "/incoming?asset=all")
                                .getList("incoming")
                                .size()
                        == 1);
        assertThat(get("/wallets/" + cafe + "/incoming").getList("incoming")).isEmpty();
        String id = JsonPath.from(first).getString("id");
        given().get("/transfers/" + id + "/receipt").then().statusCode(409);
        return id;
    }

    private void showsWhatWasPaid(String redemption, String payout) {
        JsonPath paid = get("/transfers/" + redemption);
        assertThat(paid.getString("kind") + paid.getLong("amount")).isEqualTo("assets0");
        assertThat(paid.getList("operations.change")).containsExactly(-120, -1050);
        Hash id = ReceivedAssets.idOf(
                TransactionId.fromHex(paid.getString("transactionId")),
                Address.parse(shop, "rns").key());
        JsonPath received = get("/wallets/" + cafe + "/received/" + id.toHex());
        assertThat(received.getList("operations.quantity")).containsExactly("120", "10.5");
        assertThat(received.getList("operations.change")).containsExactly(0, 0);
        assertThat(get(payout + "?from=1").getList("transfers.memo")).containsExactly("second");
        assertThat(get(payout).<Map<String, Object>>getList("transfers.operations.flatten()"))
                .extracting(line -> line.get("lastDay"))
                .containsExactly(null, lastDayOfLine());
        assertThat(get("/transfers/" + redemption + "/receipt").getString("networkHash"))
                .isEqualTo(chain.network().toHex());
        assertThat(get("/assets/" + points + "/statement").getInt("closing.outstanding"))
                .isEqualTo(380);
        assertThat(get("/assets/" + points + "/shops").getList("shops.redeemed"))
                .isEqualTo(get("/assets/" + points + "/statement").getList("shops.redeemed"))
                .hasSize(1);
        assertThat(given().get("/assets/" + points + "/statement.csv").asString())
                .contains("380", "shop,quantity,shop_name\r\n", ",120,\"cafe\"\r\n");
    }

    private static JsonPath get(String path) {
        return given().get(path).then().statusCode(200).extract().jsonPath();
    }
}
