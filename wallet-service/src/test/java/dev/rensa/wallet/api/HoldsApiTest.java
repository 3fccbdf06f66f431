package dev.rensa.wallet.api;

import static dev.rensa.wallet.fixture.WalletSteps.address;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A café with 5 coins and 500 points, and a hotel with 5 coins. {@code HoldStoryTest} covers faults. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class HoldsApiTest {

    FakeChain chain;

    private final String points = AssetSteps.freshSymbol();
    private String cafe;
    private String hotel;
    private LocalDate today;

    @BeforeEach
    void open() {
        WalletSteps.awaitNodes();
        cafe = WalletSteps.wallet("cafe");
        hotel = WalletSteps.wallet("hotel");
        chain.fund(Address.parse(address(cafe), "rns").key(), Amount.ofCoins(6).mon());
        chain.fund(Address.parse(address(hotel), "rns").key(), Amount.ofCoins(5).mon());
        Rounds.await()
                .until(() -> Stream.of(cafe, hotel)
                        .allMatch(id -> get("/wallets/" + id).getLong("balance") > 0));
        today = LocalDate.ofInstant(Instant.ofEpochMilli(chain.timeMillis()), ZoneOffset.UTC);
        AssetSteps.carryOut(
                cafe,
                chain,
                "{'kind':'define','definition':{'symbol':'%s'}}".formatted(points),
                issue(100, today.plusDays(2).toString()),
                issue(150, today.plusDays(60).toString()),
                issue(250, "never"));
    }

    @Test
    void shouldReserveCoinsAndChargeLess() {
        String id = place("'coins':'3','seconds':3600,'memo':'booking 4711'");

        assertThat(get("/wallets/" + cafe).getLong("held")).isEqualTo(300_000_000);
        assertThat(get("/wallets/" + cafe + "/holds").getList("holds.id")).containsExactly(id);
        assertThat(get("/wallets/" + cafe + "/holds?direction=incoming").getList("holds"))
                .isEmpty();
        assertThat(get("/wallets/" + hotel + "/holds/" + id).getString("held.coins"))
                .isEqualTo("3");
        assertThat(get("/wallets/" + hotel + "/received?asset=all").<String, Object>getMap("received[0].operations[0]"))
                .containsAllEntriesOf(Map.of("kind", "hold", "change", 0, "memo", "booking 4711"))
                .doesNotContainKeys("amount", "quantity", "recipient");
        refused(post(cafe, "/" + id + "/release", "k", ""), 422, "hold-not-late");
        refused(post(cafe, "/" + id + "/take", "k", ""), 422, "not-payee");
        refused(post(hotel, "/" + id + "/take", "k", "'coins':'3.1'"), 422, "more-than-held");
        post(hotel, "/" + id + "/take", "k", "'coins':'3.1'").body("detail", equalTo("the hold has only 3 coins"));
        refused(post(hotel, "/" + id + "/take", "k", "'coins':null"), 400, "malformed-request");
        assertThat(get("/wallets/" + cafe + "/holds?asset=all").getList("holds.id"))
                .containsExactly(id);
        assertThat(get("/wallets/" + hotel + "/received?asset=coins").getList("received"))
                .isEmpty();
        refused(post(hotel, "/" + id + "/take", "k", "'quantity':'1'"), 400, "malformed-request");

        JsonPath take = finish(post(hotel, "/" + id + "/take", "k", "'coins':'2.4'"));

        assertThat(take.getString("operations[0].taken.coins")).isEqualTo("2.4");
        post(hotel, "/" + id + "/take", "k", "'coins':'2.4'")
                .header("Idempotency-Replayed", "true")
                .body("id", equalTo(take.getString("id")));
        refused(post(hotel, "/" + id + "/take", "k", "'coins':'2.5'"), 422, "idempotency-key-reused");
        refused(post(hotel, "/" + id + "/take", "other", ""), 422, "unknown-hold");
        refused(given().get("/wallets/" + hotel + "/holds/" + id).then(), 404, "unknown-hold");
        assertThat(rows(cafe, "")).endsWith("hold -3", "release 0.6", "take 0");
        assertThat(rows(hotel, "")).containsExactly("take 2.4");
        Map<String, Object> taken = get("/wallets/" + hotel + "/received").getMap("received[0]");
        assertThat(taken)
                .containsAllEntriesOf(Map.of("kind", "payment", "coins", "2.4", "sender", address(cafe), "hold", id))
                .containsEntry("memo", "booking 4711")
                .containsEntry("transactionId", take.getString("transactionId"));
        assertThat(get("/wallets/" + hotel + "/received/" + taken.get("id")).getString("coins"))
                .isEqualTo("2.4");
    }

    @Test
    void shouldExchangeTheFirstLotThatOutlastsTheDeadline() {
        String id = place("'asset':'%s','quantity':'90','seconds':604800,'price':{'coins':'2'}".formatted(points));

        JsonPath offer = get("/wallets/" + hotel + "/holds?direction=incoming&asset=" + points);
        assertThat(offer.getString("holds[0].held.lastDay"))
                .isEqualTo(today.plusDays(60).toString());
        assertThat(get("/wallets/" + cafe + "/assets").<String, Object>getMap("assets[0]"))
                .containsAllEntriesOf(Map.of("amount", 410, "held", 90));
        refused(post(hotel, "/" + id + "/take", "k", ""), 422, "hold-has-price");
        String deposit = place("'asset':'%s','amount':200,'seconds':3600".formatted(points));
        refused(post(hotel, "/" + deposit + "/take", "k", "'amount':100"), 422, "other-asset");

        finish(post(hotel, "/" + id + "/accept", "k", ""));

        assertThat(rows(cafe, "")).endsWith("price 2");
        assertThat(rows(cafe, "?asset=" + points)).endsWith("hold -90", "hold -200", "take 0");
        assertThat(rows(hotel, "")).containsExactly("price -2");
        assertThat(rows(hotel, "?asset=" + points)).containsExactly("take 90");
        Map<String, Object> price = get("/wallets/" + cafe + "/received").getMap("received[0]");
        assertThat(price)
                .containsAllEntriesOf(Map.of("kind", "payment", "coins", "2", "sender", address(hotel), "hold", id))
                .doesNotContainKey("operations");
        JsonPath whole = get("/wallets/" + cafe + "/received/" + price.get("id"));
        assertThat(whole.getString("coins")).isEqualTo("2");
        assertThat(whole.getString("operations[0].kind")).isEqualTo("take");
    }

    @Test
    void shouldRefuseBadHoldsAndMoveNothing() {
        String asset = "'asset':'" + points + "',";
        List<String> before = transfersOf(cafe);
        Map<String, String> codes = Map.ofEntries(
                Map.entry("'coins':'1'", "malformed-request"),
                Map.entry("'coins':'2','seconds':60,'price':{'coins':'500'}", "invalid-hold"),
                Map.entry(
                        asset + "'amount':1,'seconds':60,'price':{" + asset + "'amount':9,'lastDay':'never'}",
                        "invalid-hold"),
                Map.entry("'coins':'1','seconds':0", "deadline-passed"),
                Map.entry("'coins':'1','deadlineMillis':" + chain.timeMillis() / 1_000, "deadline-passed"),
                Map.entry("'coins':'1','deadlineMillis':" + (chain.timeMillis() - 1), "deadline-passed"),
                Map.entry("'coins':'1','deadlineMillis':" + Long.MAX_VALUE, "deadline-too-far"),
                Map.entry("'coins':'5.1','seconds':60", "insufficient-funds"),
                Map.entry("'amount':" + Long.MAX_VALUE + ",'fee':1,'seconds':60", "insufficient-funds"),
                Map.entry("'coins':'1','seconds':60,'memo':'" + "x".repeat(65) + "'", "memo-too-long"),
                Map.entry("'coins':'1','seconds':60,'price':{" + asset + "'amount':1}", "malformed-request"),
                Map.entry(
                        "'coins':'1','seconds':604800,'price':{" + asset + "'amount':1,'lastDay':'" + today + "'}",
                        "deadline-too-far"),
                Map.entry(asset + "'amount':501,'seconds':60", "insufficient-funds"),
                Map.entry(asset + "'amount':401,'seconds':604800", "deadline-too-far"),
                Map.entry(asset + "'amount':251,'seconds':60", "insufficient-lot"),
                Map.entry("'asset':'NOBODYS','amount':1,'seconds':60", "unknown-asset"));

        codes.forEach((fields, code) -> assertThat(request(fields).extract().<String>path("code"))
                .as(fields)
                .isEqualTo(code));
        assertThat(detailOf("'coins':'1','seconds':1.5")).contains("`seconds`").doesNotContain("mon");
        assertThat(detailOf("'coins':'1','seconds':60,'memo':'" + "x".repeat(300) + "'"))
                .endsWith("is 64");

        refused(
                post(cafe, "", "k", "'recipient':'" + address(cafe) + "','coins':'1','seconds':60"),
                400,
                "invalid-hold");
        assertThat(transfersOf(cafe)).isEqualTo(before);
    }

    @Test
    void shouldCountAHoldAndAPriceAsSpending() {
        String dear = place("'asset':'%s','quantity':'1','seconds':3600,'price':{'coins':'2'}".formatted(points));
        String free = place("'coins':'3','seconds':3600");
        String forPoints = place(
                "'amount':1,'seconds':3600,'price':{'asset':'%s','amount':1,'lastDay':'never'}".formatted(points));
        policy(cafe, Map.of("maxTransfer", 100));
        policy(hotel, Map.of("maxTransfer", 100));

        refused(request("'amount':101,'seconds':60"), 422, "transfer-limit");
        refused(request("'asset':'" + points + "','amount':1,'seconds':60"), 422, "asset-not-allowed");
        refused(post(hotel, "/" + dear + "/accept", "k", ""), 422, "transfer-limit");
        refused(post(hotel, "/" + forPoints + "/accept", "k", ""), 422, "asset-not-allowed");
        String small = request("'amount':99,'seconds':3600").extract().path("id");
        refused(
                given().contentType(ContentType.JSON)
                        .body(Map.of("fee", 2))
                        .post("/wallets/" + cafe + "/transfers/" + small + "/fee")
                        .then(),
                422,
                "transfer-limit");
        finish(post(hotel, "/" + free + "/take", "k", ""));
        finish(post(hotel, "/" + forPoints + "/release", "decline", ""));

        WalletSteps.wantApproval(hotel);
        WalletSteps.wantApproval(cafe);
        post(hotel, "/" + dear + "/accept", "dear", "")
                .statusCode(202)
                .body("state", equalTo("awaiting-approval"))
                .body("operations[0].hold.price.coins", equalTo("2"));
        request("'coins':'1.5','seconds':60")
                .statusCode(202)
                .body("state", equalTo("awaiting-approval"))
                .body("operations[0].hold.seconds", equalTo(60));
    }

    private String issue(long amount, String lastDay) {
        return "{'kind':'issue','asset':'%s','recipient':'%s','amount':%d,'lastDay':'%s'}"
                .formatted(points, address(cafe), amount, lastDay);
    }

    private ValidatableResponse request(String fields) {
        return post(cafe, "", UUID.randomUUID().toString(), "'recipient':'" + address(hotel) + "'," + fields);
    }

    private String detailOf(String fields) {
        return request(fields).extract().path("detail");
    }

    private static List<String> transfersOf(String wallet) {
        return get("/wallets/" + wallet + "/transfers?asset=all").getList("transfers.id");
    }

    private String place(String fields) {
        return finish(request(fields)).getString("operations[0].hold.id");
    }

    private JsonPath finish(ValidatableResponse accepted) {
        String path = "/transfers/" + accepted.statusCode(202).extract().path("id");
        AssetSteps.mineUntil(chain, path, "state", "final");
        return get(path);
    }

    private List<String> rows(String wallet, String query) {
        WalletSteps.awaitBooks(wallet, chain);
        return get("/wallets/" + wallet + "/statement" + query).getList("rows.collect { it.kind + ' ' + it.quantity }");
    }

    private static ValidatableResponse post(String wallet, String path, String key, String fields) {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", key)
                .body(("{" + fields + "}").replace('\'', '"'))
                .post("/wallets/" + wallet + "/holds" + path)
                .then();
    }

    private static void policy(String wallet, Map<String, Object> limits) {
        given().contentType(ContentType.JSON)
                .body(limits)
                .put("/wallets/" + wallet + "/policy")
                .then()
                .statusCode(200);
    }

    private static void refused(ValidatableResponse response, int status, String code) {
        response.body("code", equalTo(code)).statusCode(status);
    }

    private static JsonPath get(String path) {
        return given().get(path).then().statusCode(200).extract().jsonPath();
    }
}
