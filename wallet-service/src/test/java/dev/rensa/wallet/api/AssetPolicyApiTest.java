package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.shop.customer.Customers;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A café whose till has limits for its points. In bodies a single quote stands for a double one. */
@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
@Tag("slow")
class AssetPolicyApiTest {

    private static final String ADMIN = GuardedSettings.ADMIN_KEY;
    private static final String CARD = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();
    private static final String LOST = new Address("rns", PublicKey.fromHex("22".repeat(32))).toString();

    FakeChain chain;

    @Inject
    ApprovalStore approvals;

    @Inject
    Customers customers;

    private final String points = AssetSteps.freshSymbol();
    private final String yen = AssetSteps.freshSymbol();
    private String cafe;
    private String till;

    /** Each step continues with the balances that the steps before it have left. */
    @Test
    void shouldLimitAndApproveAssets() {
        open();
        triesAMoveInAgainstTheLedger();
        refusesAssetsWithoutAnEntry();
        keepsEntriesUnlessTheyAreRemoved();
        limitsRequestsAndRecipients();
        countsTheDayAllOrNone();
        checksPayoutLines();
        guardsHandingOver();
        refusesWhatIsTooLate();
        executesWhatWasShown();
        approvesAHoldOnlyForWhoKnowsHolds();
    }

    private void approvesAHoldOnlyForWhoKnowsHolds() {
        json(ADMIN, "{'approvalAbove':1}").put(cafe + "/policy").then().statusCode(200);
        String payee = new Address("rns", PublicKey.fromHex("44".repeat(32))).toString();
        String id = json(till, "{'recipient':'" + payee + "','amount':5,'seconds':2592000}").post(cafe + "/holds").path("id");

        as(ADMIN).get("/approvals?asset=all").then().body("approvals.id", hasItem(id));
        refused(as(ADMIN).post("/approvals/" + id + "/approve?kind=assets").then(), 409, "approval-of-assets");
        mine(as(ADMIN).post("/approvals/" + id + "/approve?kind=holds").then().statusCode(200).extract().path("transferId"));

        assertThat(get(cafe).getLong("held")).isEqualTo(5);
    }

    private void open() {
        Rounds.await().until(() -> get("/status").getBoolean("ready"));
        JsonPath wallet = json(ADMIN, "{'label':'cafe'}").post("/wallets").jsonPath();
        cafe = "/wallets/" + wallet.getString("id");
        till = json(ADMIN, "{'name':'points till','role':'spender'}")
                .post("/keys")
                .path("secret");
        chain.fund(
                Address.parse(get(cafe).getString("address"), "rns").key(),
                Amount.ofCoins(5).mon());
        Rounds.await().until(() -> get(cafe).getLong("balance") > 0);
        mine(accepted(operate(
                "{'kind':'define','definition':{'symbol':'%s','controllable':true},'validity':{'days':90}}"
                        .formatted(points),
                "{'kind':'define','definition':{'symbol':'%s','decimals':2}}".formatted(yen),
                AssetSteps.move("issue", "380", points, LOST))));
    }

    private void triesAMoveInAgainstTheLedger() {
        String capped = AssetSteps.freshSymbol();
        String other = json(ADMIN, "{'label':'other','reference':'other'}")
                .post("/wallets")
                .path("address");
        mine(accepted(operate(
                "{'kind':'define','definition':{'symbol':'%s','controllable':true,'cap':9}}".formatted(capped),
                "{'kind':'freeze','asset':'%s','holder':'%s'}".formatted(capped, other))));

        trial(capped, "1", "never").body("frozen", equalTo(List.of("other")));
        refused(trial(capped, "2", "never").body("operation", equalTo(2)), 422, "cap-exceeded");

        // After a restore the ledger knows a customer that the wallet lacks, and may have these very issues.
        chain.fund(customers.keyOf("new", Customers.Origin.ADMINISTRATOR), 1);
        Rounds.await().untilAsserted(() -> trial(capped, "2", "never").statusCode(200));
    }

    private void refusesAssetsWithoutAnEntry() {
        policy("{'maxTransfer':1000}").statusCode(200);

        refused(operate(issue("1", points)), 422, "asset-not-allowed");
        refused(operate(standing("unfreeze")), 422, "asset-not-allowed");
        refused(operate("{'kind':'define','definition':{'symbol':'DEAR'}}"), 422, "transfer-limit");
        accepted(operate(standing("freeze")));
    }

    private void keepsEntriesUnlessTheyAreRemoved() {
        limit("{'asset':'%s','maxDay':'1.5'}".formatted(yen)).body("assets[0].symbol", equalTo(yen));

        policy("{}").body("assets[0].maxDay", equalTo("1.5"));
        refused(operate(issue("1", points)), 422, "asset-not-allowed");
        policy(as(ADMIN).get(cafe + "/policy").asString()).body("assets[0].maxDay", equalTo("1.5"));
        refused(limit("{'asset':'%s','maxDay':'1.5'}".formatted(points)), 400, "too-many-decimals");
        refused(limit("{'asset':'%s','maxDay':'-1'}".formatted(points)), 400, "malformed-request");
        refused(limit("{'asset':'%s'},{'asset':'%1$s'}".formatted(points)), 400, "malformed-request");
        refused(limit("{'asset':'NOSUCH'}"), 422, "unknown-asset");
        refused(limit("null"), 400, "malformed-request");
        refused(limit(""), 409, "permits-everybody");
        json(ADMIN, "{'assets':[]}").put(cafe + "/policy?unlimited=true").then().statusCode(200);
        assertThat(get(cafe + "/policy").getList("assets")).isNull();
    }

    private void limitsRequestsAndRecipients() {
        policy("{'recipients':['%s'],'assets':[{'asset':'%s','maxTransfer':'100'}]}".formatted(CARD, points))
                .statusCode(200);

        refused(operate(issue("60", points), issue("41", points)), 422, "transfer-limit");
        refused(operate(reclaimAll()), 422, "transfer-limit");
        refused(operate(issue("1", points), AssetSteps.move("issue", "1", points, LOST)), 422, "recipient-not-allowed");
        refused(operate(AssetSteps.move("redeem", "1", points, LOST)), 422, "recipient-not-allowed");
        String transfer = accepted(operate(issue("60", points), issue("40", points)));

        limit("{'asset':'%s','maxTransfer':'0'}".formatted(points)).statusCode(200);
        json(till, "{'fee':500}")
                .post(cafe + "/transfers/" + transfer + "/fee")
                .then()
                .statusCode(202);
    }

    private void countsTheDayAllOrNone() {
        limit("{'asset':'%s','maxDay':'100'},{'asset':'%s','maxDay':'1'}".formatted(points, yen))
                .statusCode(200);

        refused(operate(issue("100", points), issue("1.01", yen)), 422, "day-limit");
        refused(operate(issue("1", yen), AssetSteps.move("transfer", "100", points, CARD)), 422, "insufficient-funds");
        String body = "{'operations':[%s,%s]}".formatted(issue("90", points), issue("1", yen));
        assertThat(accepted(request("twice", body))).isEqualTo(accepted(request("twice", body)));
        refused(operate(issue("11", points)), 422, "day-limit");
    }

    private void checksPayoutLines() {
        limit("{'asset':'%s','maxTransfer':'6','maxDay':'100','approvalAbove':'5'}".formatted(points))
                .statusCode(200);

        refused(payout(7), 422, "transfer-limit");
        refused(payout(6), 422, "approval-needed");
        refused(payout(5, 5, 1), 422, "day-limit");
        payout(5, 7).body("detail", startsWith("line 3 of the table: "));
        refused(trial(points, "7", "never").body("operation", equalTo(2)), 422, "transfer-limit");
        refused(trial(points, "1", "2999-12-31").body("operation", equalTo(2)), 422, "last-day-too-far");
        refused(trial(points, "3", "never"), 422, "day-limit");
        String lastDay = LocalDate.parse(get("/assets/" + points).getString("today"))
                .plusDays(89)
                .toString();
        trial(points, "2", "never").body("defaultLastDay", equalTo(lastDay));
        assertThat(get(cafe + "/payouts?asset=all").getList("payouts")).isEmpty();
        payout(5, 5).statusCode(202);
    }

    /** Tries to move in 8 points in two lines, and a third line. */
    private ValidatableResponse trial(String asset, String quantity, String lastDay) {
        String lines = "{'recipient':'new','quantity':'4'},".repeat(2)
                + "{'recipient':'other','quantity':'%s','lastDay':'%s'}".formatted(quantity, lastDay);
        return json(ADMIN, "{'asset':'%s','lines':[%s]}".formatted(asset, lines))
                .header("Idempotency-Key", "move-in")
                .post(cafe + "/trials/payouts")
                .then();
    }

    private void guardsHandingOver() {
        String handOver = "{'kind':'hand-over','asset':'%s','recipient':'%s'}".formatted(points, CARD);
        limit("{'asset':'%s','maxDay':'1000000'}".formatted(points)).statusCode(200);
        refused(operate(handOver), 422, "transfer-limit");
        String appoint = handOver.replace("hand-over", "appoint");
        refused(operate(appoint), 422, "transfer-limit");
        refused(
                operate("{'kind':'revoke','asset':'%s','holder':'%s','quantity':'1000001','lastDay':'never'}"
                        .formatted(points, LOST)),
                422,
                "day-limit");

        limit("{'asset':'%s','approvalAbove':'100'}".formatted(points)).statusCode(200);
        operate(handOver).body("state", equalTo(Approval.WAITING));
        operate(appoint).body("state", equalTo(Approval.WAITING));
        String limited = json(
                        ADMIN,
                        "{'name':'one till','role':'spender','wallets':['%s']}"
                                .formatted(get(cafe).getString("id")))
                .post("/keys")
                .path("secret");
        refused(
                json(limited, "{'operations':[" + appoint + "]}")
                        .post(cafe + "/operations")
                        .then(),
                403,
                "key-limited");
    }

    private void refusesWhatIsTooLate() {
        long deadline = chain.timeMillis() + 60_000;
        String id = request(
                        "late", "{'validUntilMillis':%d,'operations':[%s]}".formatted(deadline, issue("101", points)))
                .body("validUntilMillis", equalTo(deadline))
                .extract()
                .path("id");

        chain.moveClockTo(Instant.ofEpochMilli(deadline + 60_000));

        approve(id).body("code", equalTo("expired"));
    }

    private void executesWhatWasShown() {
        String body = "{'operations':[%s,%s]}".formatted(reclaimAll(), issue("7", points));
        JsonPath shown = request("lost-card", body).statusCode(202).extract().jsonPath();
        String id = shown.getString("id");
        assertThat(shown.getList("operations.quantity")).containsExactly("380", "7");
        assertThat(shown.getList("operations.symbol")).containsOnly(points);
        hidesItFromProgramsWithoutAssets(id);

        mine(accepted(operate(standing("unfreeze"), AssetSteps.move("issue", "20", points, LOST))));
        chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis()).plus(Duration.ofDays(2)));
        String transfer = approve(id).statusCode(200).extract().path("transferId");

        approve(id).body("transferId", equalTo(transfer));
        request("lost-card", body).body("transferId", equalTo(transfer));
        mine(transfer);
        JsonPath paid = get("/transfers/" + transfer);
        assertThat(paid.getList("operations.quantity")).containsExactly("380", "7");
        assertThat(paid.getString("operations[1].lastDay"))
                .isNotNull()
                .isEqualTo(shown.getString("operations[1].lastDay"));
    }

    private void hidesItFromProgramsWithoutAssets(String id) {
        as(ADMIN).get("/approvals").then().body("approvals.id", not(hasItem(id)));
        as(ADMIN).get("/approvals?asset=" + points).then().body("approvals.id", hasItem(id));
        refused(as(ADMIN).post("/approvals/" + id + "/approve").then(), 409, "approval-of-assets");
        as(ADMIN).get("/approvals/" + id).then().body("decidedBy", nullValue());
        // A released replica would make a transfer from this text.
        String stored = approvals.find(id).orElseThrow().request();
        json(ADMIN, stored).post(cafe + "/transfers").then().body("code", equalTo("amount-not-positive"));
    }

    private static String issue(String quantity, String asset) {
        return AssetSteps.move("issue", quantity, asset, CARD);
    }

    private String standing(String kind) {
        return "{'kind':'%s','asset':'%s','holder':'%s'}".formatted(kind, points, LOST);
    }

    private String reclaimAll() {
        return "{'kind':'reclaim','asset':'%s','holder':'%s','recipient':'%s'}".formatted(points, LOST, CARD);
    }

    private ValidatableResponse operate(String... operations) {
        return request(UUID.randomUUID().toString(), "{'operations':[" + String.join(",", operations) + "]}");
    }

    private ValidatableResponse request(String key, String body) {
        return json(till, body)
                .header("Idempotency-Key", key)
                .post(cafe + "/operations")
                .then();
    }

    private ValidatableResponse payout(int... quantities) {
        String lines = Arrays.stream(quantities)
                .mapToObj(each -> CARD + "," + each + "\n")
                .collect(Collectors.joining());
        return as(till).contentType("text/csv")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .body("recipient,quantity\n" + lines)
                .post(cafe + "/payouts?kind=issue&asset=" + points)
                .then();
    }

    private static ValidatableResponse approve(String id) {
        return as(ADMIN).post("/approvals/" + id + "/approve?kind=assets").then();
    }

    private ValidatableResponse limit(String entries) {
        return policy("{'assets':[" + entries + "]}");
    }

    private ValidatableResponse policy(String body) {
        return json(ADMIN, body).put(cafe + "/policy").then();
    }

    private void mine(String transfer) {
        Rounds.await().until(() -> {
            if (chain.mempoolSize() > 0) {
                chain.mine(FakeNetwork.CONFIRMATIONS);
            }
            return get("/transfers/" + transfer).getString("state").equals("final");
        });
    }

    private static String accepted(ValidatableResponse answer) {
        return answer.body("code", nullValue())
                .statusCode(202)
                .body("requestedBy", nullValue())
                .extract()
                .path("id");
    }

    private static void refused(ValidatableResponse answer, int status, String code) {
        answer.body("code", equalTo(code)).statusCode(status);
    }

    private static JsonPath get(String path) {
        return as(ADMIN).get(path).jsonPath();
    }

    private static RequestSpecification json(String key, String body) {
        return as(key).contentType(ContentType.JSON).body(body.replace('\'', '"'));
    }

    private static RequestSpecification as(String key) {
        return given().header("X-Rensa-Api-Key", key);
    }
}
