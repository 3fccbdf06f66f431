package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Crowd;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.card.CardSecret;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.store.JdbcRefusalStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shop's day with the keys of an enroller and a till. In bodies a single quote stands for a double one. */
@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
@Tag("slow")
class TillApiTest {

    private static final String ADMIN = GuardedSettings.ADMIN_KEY;

    FakeChain chain;
    FakeNetwork network;

    @Inject
    Nodes nodes;

    @Inject
    Customers customers;

    @Inject
    RecoveryPhase phase;

    @Inject
    WalletDatabase database;

    @Inject
    RequestLoad load;

    @Inject
    TlsConfigurationRegistry certificates;

    private final String points = AssetSteps.freshSymbol();
    private String bakery;
    private String enroller;
    private String till;
    private String cards;
    private JsonPath card;

    /** Each step continues with the balances that the steps before it have left. */
    @Test
    void shouldServeAShopsDay() throws Exception {
        enrols();
        createsTheKeyOfATill();
        refusesBadSales();
        refusesSalesUnderOverload();
        sellsAndUndoes();
        provesAndSettlesTheSale();
        servesTablets();
        showsTheCardsPage();
        cancelsAWaitingSale();
        refusesASaleThatArrivesAfterItsCancellation();
        settlesADebt();
        replacesALostCard();
        servesAnAdministratorsCustomerOnlyWithPermission();
        admitsNewMembers();
        revokesTheCardsOfAnErasedCustomer();
        callsNoSaleUnpaidWhoseCardARestoreMayHaveLost();
    }

    private void callsNoSaleUnpaidWhoseCardARestoreMayHaveLost() {
        String sale = "{'order':'lost','card':'%s','amount':1}"
                .formatted(new CardSecret("lost").code().compact());
        database.update("INSERT INTO restore_review (id, cause, lost_from, lost_until, compared, confirmed_at)"
                + " VALUES (1, 'restore', 1000, 2000, 1, 3000)");
        try {
            phase.review().refresh();

            as(till).get("/tills/current").then().body("lostUntilMillis", equalTo(2000));
            refused(post(till, "/sales/gone/refunds", "{}"), 404, "unknown-order");
            post(till, "/sales", sale.replace("lost", "gone"))
                    .body("code", equalTo("order-cancelled"), "outcome", nullValue());
            Rounds.await()
                    .until(() -> post(till, "/sales", sale)
                            .body("outcome", nullValue())
                            .extract()
                            .path("code")
                            .equals("too-many-guesses"));
        } finally {
            database.update("DELETE FROM restore_review");
            phase.review().refresh();
        }
    }

    private void enrols() {
        Rounds.await().until(() -> as(ADMIN).get("/status").path("ready"));
        enroller = post(ADMIN, "/keys", "{'name':'sign-up','role':'enroller'}")
                .extract()
                .path("secret");
        refused(post(enroller, "/wallets", "{'label':'x','words':24}"), 403, "role-missing");
        String request = "{'label':'hanako','reference':'card holder 1'}";
        JsonPath hanako = post(enroller, "/wallets", request)
                .statusCode(201)
                .body("mnemonic", nullValue())
                .extract()
                .jsonPath();
        post(enroller, "/wallets", request).statusCode(200).body("id", equalTo(hanako.get("id")));
        refused(post(ADMIN, "/wallets", request), 409, "reference-taken");
        chain.fund(customers.keyOf("namesake", Customers.Origin.ENROLLER), 1);
        for (int status : List.of(201, 200)) {
            post(enroller, "/wallets", "{'label':'taro','reference':'namesake'}")
                    .statusCode(status)
                    .body("returned", equalTo(true));
        }
        refused(
                json(enroller, "{'label':'Hanako'}")
                        .header("Prefer", "names=distinct")
                        .post("/wallets")
                        .then()
                        .body("detail", not(containsString("card holder"))),
                409,
                "name-taken");
        cards = "/wallets/" + hanako.get("id") + "/cards";
        card = as(enroller).post(cards).then().statusCode(201).extract().jsonPath();
        awaited(
                        ADMIN,
                        "/wallets/faucet/operations",
                        "{'operations':[{'kind':'define','definition':{'symbol':'%s','decimals':1,'controllable':true},'validity':{'days':9}},%s]}"
                                .formatted(points, AssetSteps.move("issue", "500", points, hanako.get("address"))))
                .body("state", equalTo("final"));
    }

    private void servesAnAdministratorsCustomerOnlyWithPermission() {
        String request = "{'label':'moved in','reference':'card holder 2'}";
        String wallet = "/wallets/"
                + post(ADMIN, "/wallets?customer=true", request)
                        .statusCode(201)
                        .body("mnemonic", nullValue())
                        .extract()
                        .path("id");
        refused(post(enroller, "/wallets", request), 409, "reference-taken");

        refused(as(ADMIN).post("/wallets/faucet/enrollers").then(), 409, "not-a-customer");
        as(ADMIN).post(wallet + "/enrollers").then().statusCode(204);
        post(enroller, "/wallets", request).statusCode(200);
        post(ADMIN, "/wallets", request).statusCode(200);
        as(enroller).post(wallet + "/cards/lost").then().statusCode(201);

        as(ADMIN).delete(wallet + "/enrollers").then().statusCode(204);
        refused(as(enroller).post(wallet + "/cards/lost").then(), 404, "unknown-wallet");
    }

    private void admitsNewMembers() {
        String operations = "/wallets/faucet/operations";
        awaited(
                        ADMIN,
                        operations,
                        "{'operations':[{'kind':'define','definition':{'symbol':'DESK','membersOnly':true}}]}")
                .body("state", equalTo("final"));
        String key = "{'name':'club','role':'%s','admits':['DESK']}";
        refused(post(ADMIN, "/keys", key.formatted("spender")), 400, "malformed-request");
        post(ADMIN, "/keys", "{'name':'club','role':'enroller','admits':['DESK','bad!']}")
                .statusCode(400)
                .body("detail", endsWith("(in `admits[1]`)"));
        String desk = post(ADMIN, "/keys", key.formatted("enroller")).extract().path("secret");

        String member = post(desk, "/wallets", "{'label':'member','reference':'card holder 3'}")
                .statusCode(201)
                .extract()
                .path("address");

        // This transfer has a later nonce than the admission.
        awaited(ADMIN, operations, "{'operations':[" + AssetSteps.move("issue", "1", points, member) + "]}");
        awaited(ADMIN, operations, "{'operations':[" + AssetSteps.move("issue", "1", "DESK", member) + "]}")
                .body("state", equalTo("final"));
    }

    private void createsTheKeyOfATill() {
        bakery = post(ADMIN, "/wallets", "{'label':'bakery'}").extract().path("id");
        String key = "{'name':'till 1','role':'%s','shop':'" + bakery + "','assets':[{'asset':'%s','maxEarn':'20'}]}";
        refused(post(ADMIN, "/keys", "{'name':'till 1','role':'till'}"), 400, "malformed-request");
        refused(post(ADMIN, "/keys", key.formatted("spender", points)), 400, "malformed-request");
        refused(post(ADMIN, "/keys", key.formatted("till", "NONE")), 422, "unknown-asset");
        till = post(ADMIN, "/keys", key.formatted("till", points))
                .body("shop", equalTo(bakery))
                .extract()
                .path("secret");
        as(till).get("/tills/current")
                .then()
                .body("shopName", equalTo("bakery"), "assets.maxCharge", contains("100000"));
    }

    private void refusesBadSales() {
        refused(post(till, "/sales", sale("'quantity':'501'")), 422, "insufficient-funds");
        post(till, "/sales", sale("'quantity':'501'")).body("outcome", equalTo("unpaid"));
        refused(post(till, "/sales", sale("'earnQuantity':'21'")), 422, "till-limit");
        refused(post(till, "/sales", sale("'quantity':'0'")), 400, "amount-not-positive");
        refused(post(till, "/sales", sale("'quantity':'-1','earnAmount':1")), 400, "malformed-request");
        refused(post(till, "/sales", sale("'amount':1,'earnAmount':-1")), 400, "amount-out-of-range");
        refused(post(till, "/sales", sale("'quantity':'1.25'")), 400, "too-many-decimals");
        refused(post(till, "/sales", sale("'amount':1,'asset':'OTHER'")), 422, "asset-not-allowed");
        refused(post(till, "/sales", "{'order':'1','card':'1234','amount':1}"), 400, "card-mistyped");
        refused(post(ADMIN, "/sales", sale("'amount':1")), 400, "malformed-request");
        refused(as(till).get("/sales/4712").then(), 404, "unknown-order");
    }

    /** The tracker may end the phase while the search waits. */
    private void answersAKeyWithoutTransfersOnlyAfterTheRecovery(String key) {
        phase.update(phase.state(), Set.of(RecoveryWait.BLOCKS), Set.of());
        int status = as(ADMIN).get("/transfers?idempotencyKey=" + key).statusCode();
        boolean hasEnded = phase.mayAnswerNotFound();
        phase.update(phase.state(), Set.of(), Set.of());

        assertThat(status).isIn(hasEnded ? List.of(200, 503) : List.of(503));
    }

    private void doubtsAKeyWithoutTransfersWhileAPaymentIsForgotten() {
        String id = "ab".repeat(32);
        assertThat(as(ADMIN).get("/transfers?idempotencyKey=lost").asString()).isEqualTo("{\"transfers\":[]}");

        database.update(
                "INSERT INTO unknown_transaction (id, network, sender, recipient, raw, due_at) VALUES (?, ?, ?, ?, '', NULL)",
                id,
                nodes.requireNetwork().hash().toHex(),
                id,
                id);
        try {
            as(ADMIN).get("/transfers?idempotencyKey=lost").then().body("mayBePaid", equalTo(true));
            as(ADMIN).get("/transfers?reference=lost").then().body("mayBePaid", equalTo(true));
            Rounds.await()
                    .untilAsserted(() ->
                            as(ADMIN).get("/entries?reference=lost").then().body("mayBePaid", equalTo(true)));
            assertThat(as(ADMIN)
                            .get("/transfers?idempotencyKey=lost&before=" + "f".repeat(32))
                            .asString())
                    .as("an empty later page says nothing about the key")
                    .isEqualTo("{\"transfers\":[]}");
        } finally {
            database.update("DELETE FROM unknown_transaction WHERE id = ?", id);
        }
    }

    private void sellsAndUndoes() {
        String sale = sale("'quantity':'120','earnQuantity':'5'");
        var sold = awaited(till, "/sales", sale)
                .header("Preference-Applied", "wait=50")
                .body("state", equalTo("final"), "earnState", equalTo("final"), "repeated", equalTo(false))
                .extract();
        assertThat(as(ADMIN).get("/transfers/" + sold.path("transferId")).<String>path("traceId"))
                .isNotNull()
                .isEqualTo(sold.header("Trace-Id"));
        post(till, "/sales", sale).header("Idempotency-Replayed", "true").body("repeated", equalTo(true));
        refused(post(till, "/sales/4712/refunds", "{'quantity':'1'}"), 400, "malformed-request");
        post(till, "/sales/4712/refunds", "{'quantity':null}").statusCode(400).body("outcome", equalTo("unpaid"));
        post(till, "/sales", sale("'quantity':'1'"))
                .body("code", equalTo("order-taken"), "outcome", equalTo("key-used"));
        post(till, "/sales", sale("'quantity':'0'")).statusCode(400).body("outcome", nullValue());
        refusesTheOrderNumberOnALaterDay(sale);
        awaited(till, "/sales/4712/refunds", "{}")
                .body("refund.state", equalTo("final"), "sale.undone", equalTo(true))
                .body("refund.takenBack.quantity", equalTo("5"));
        as(ADMIN)
                .get("/transfers?idempotencyKey=4712")
                .then()
                .body("requests.kind", contains("sale"), "requests.open", contains(false));
        answersAKeyWithoutTransfersOnlyAfterTheRecovery("4712");
        doubtsAKeyWithoutTransfersWhileAPaymentIsForgotten();
        as(ADMIN)
                .get("/transfers?memo=4712&asset=" + points)
                .then()
                .body("transfers.operations.kind.flatten()", hasItems("redeem", "issue", "refund"));
        post(till, "/sales/4712/refunds", "{}").statusCode(202).body("repeated", equalTo(true));
        refused(post(till, "/sales", sale), 409, "order-undone");
        String reader = post(ADMIN, "/keys", "{'name':'accounts','role':'reader'}")
                .extract()
                .path("secret");
        String address = as(reader).get("/sales/4712?shop=" + bakery).path("shop");
        refused(post(reader, "/sales/4712/refunds?shop=" + bakery, "{}"), 403, "role-missing");
        as(till).get("/sales?day=2020-01-01&dayBegins=5").then().body("dayBegins", equalTo(5));
        for (var day : List.of(as(till).get("/sales"), as(reader).get("/sales?shop=" + address + "&asset=" + points))) {
            day.then()
                    .body("sales.till", contains("till 1"), "totals.spent.amount", equalTo(1200))
                    .body("totals.net.amount", equalTo(0));
        }
    }

    private void refusesTheOrderNumberOnALaterDay(String sale) {
        database.update("UPDATE sale SET day = day - 2");
        post(till, "/sales", sale)
                .statusCode(409)
                .body("code", equalTo("order-of-earlier-day"), "outcome", equalTo("key-used"));
        database.update("UPDATE sale SET day = day + 2");
    }

    private void revokesTheCardsOfAnErasedCustomer() {
        String code = as(ADMIN).post(cards).path("code");

        as(ADMIN).delete(cards.replace("/cards", "/name")).then().statusCode(200);

        refused(post(till, "/sales", "{'order':'late','card':'" + code + "','amount':1}"), 410, "card-revoked");
    }

    private void provesAndSettlesTheSale() {
        String statement = cards.replace("/cards", "/statement?asset=" + points);
        Rounds.await()
                .untilAsserted(() -> as(ADMIN)
                        .get(statement)
                        .then()
                        .body("rows.shownAs", hasItems("issue", "sale", "earning", "refund")));
        String table = as(ADMIN).get(statement.replace("?", ".csv?")).asString();
        assertThat(table.replace("\"", "").lines())
                .allMatch(line -> line.split(",", -1).length == 17)
                .anyMatch(line -> line.contains(",transaction,shown_as,shown_memo,"))
                .anyMatch(line -> line.contains(",issue,") && line.contains(",earning,4712,"))
                .anyMatch(line -> line.contains(",refund,4712,"));
        String settlement = "/wallets/" + bakery + "/settlement";
        String sale = as(ADMIN)
                .get(settlement + "?from=2020-01-01&asset=" + points)
                .then()
                .body("rows.quantity", contains("-120", "120"), "rows.kind", contains("refund", "sale"))
                .body("sold.amount", equalTo(1200), "owed.amount", equalTo(0), "doubtful.amount", equalTo(0))
                .extract()
                .path("rows[1].id");
        assertThat(as(ADMIN)
                        .get(settlement + ".csv?from=2020-01-01&asset=" + points)
                        .asString())
                .contains(",\"sale\",\"4712\",120,", sale, ",\"owed\",,0,");
        refused(as(ADMIN).get("/wallets/faucet/settlement?asset=" + points).then(), 409, "shop-is-issuer");

        String received = as(ADMIN).get("/received/" + sale + "/receipt").asString();
        as(till).get("/sales/4712/receipt").then().statusCode(200).body(equalTo(received));
    }

    private void servesTablets() throws Exception {
        String key = "{'name':'till 2','role':'till','shop':'%s','assets':[{'asset':'%s'}]}".formatted(bakery, points);
        JsonPath other = post(ADMIN, "/keys", key).extract().jsonPath();
        URI page = URI.create(other.getString("tillUrl"));
        URI receipt = page.resolve("sales/4712/receipt");

        assertThat(page.resolve(card.getString("link"))).hasToString(card.getString("publicLink"));
        assertThat(negotiatedVersion(page)).isEqualTo(HttpClient.Version.HTTP_1_1);
        given().relaxedHTTPSValidation().get(page).then().statusCode(200);
        refused(given().relaxedHTTPSValidation().get(receipt).then(), 401, "credentials-required");
        refused(as(other.get("secret")).relaxedHTTPSValidation().get(receipt).then(), 403, "other-till");
    }

    /** This client offers HTTP/2, as a browser does. */
    private HttpClient.Version negotiatedVersion(URI page) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(certificates.get("serve").orElseThrow().getKeyStore());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.discarding())
                    .version();
        }
    }

    private void showsTheCardsPage() {
        page(card.getString("link").substring("card#".length()))
                .body("code", equalTo(card.get("code")), "balances.quantity", contains("500"))
                .body("balances.expiresNext.quantity", contains("500"), "sales.shopName", contains("bakery"))
                .body("entries.shownAs", hasItems("sale", "earning", "refund", "issue"))
                .body("entries.findAll { it.shownAs != 'issue' }.shopName", everyItem(equalTo("bakery")))
                .body("entries.sum { it.quantity.toInteger() }", equalTo(500));
        refused(page(card.get("code")), 404, "unknown-card");
    }

    private void refusesSalesUnderOverload() {
        Crowd.during(load, RequestLoad.MAX_REQUESTS, () -> {
            refused(post(till, "/sales", sale("'quantity':'1'")).header("Retry-After", "1"), 503, "busy");
            post(enroller, "/sales", sale("'quantity':'1'")).statusCode(403);
            as(ADMIN).get("/keys").then().statusCode(200);
        });
        refused(as(till).get("/sales/4712").then(), 404, "unknown-order");
    }

    private void refusesASaleThatArrivesAfterItsCancellation() {
        String sale = sale("'earnQuantity':'1'").replace("4712", "late");
        String shop = as(till).get("/tills/current").path("shop");
        List<String> name = List.of(
                "sale",
                Address.parse(shop, nodes.requireNetwork().addressPrefix())
                        .key()
                        .toHex(),
                "late");
        Attempt stalled = Attempt.of(name, System.nanoTime() - 1_000_000_000L, () -> false);
        Rounds.await().until(phase::knowsAllTransactions);

        post(till, "/sales/late/refunds", "{}").body("code", equalTo("unknown-order"), "outcome", equalTo("unpaid"));

        assertThatThrownBy(
                        () -> database.write(sql -> JdbcRefusalStore.requireUnrefused(sql, database, List.of(stalled))))
                .isInstanceOf(RequestTakenException.class);
        post(till, "/sales", sale)
                .statusCode(409)
                .body("code", equalTo("order-cancelled"), "outcome", equalTo("unpaid"));
        refused(as(till).get("/sales/late").then(), 404, "unknown-order");

        refused(post(ADMIN, "/sales/office/refunds?shop=" + bakery, "{}"), 404, "unknown-order");
        refused(post(till, "/sales", sale.replace("late", "office")), 409, "order-cancelled");

        // These sales pass the check for a cancellation, and are refused for their amounts.
        String tooLarge = sale("'earnQuantity':'999'");
        refused(post(till, "/sales/part/refunds", "{'quantity':'1'}"), 404, "unknown-order");
        refused(post(till, "/sales", tooLarge.replace("4712", "part")), 422, "till-limit");
        refused(
                post(
                        ADMIN,
                        "/sales?shop=" + bakery,
                        sale("'quantity':'99999','asset':'" + points + "'").replace("4712", "late")),
                422,
                "insufficient-funds");
        database.update("UPDATE refusal SET refused_at = refused_at - 86400000");
        refused(post(till, "/sales", tooLarge.replace("4712", "late")), 422, "till-limit");
    }

    private void cancelsAWaitingSale() {
        String sale = sale("'quantity':'7','earnQuantity':'1'").replace("4712", "cash");
        var waiting = CompletableFuture.supplyAsync(
                () -> json(till, sale).header("Prefer", "wait=50").post("/sales"));
        Rounds.await()
                .alias("a waiting request has no place")
                .until(() -> as(till).get("/sales/cash").statusCode() == 200 && load.requests() == 0);
        assertThat(waiting).isNotDone();
        post(till, "/sales", sale).body("state", equalTo("pending"), "cancelled", equalTo(false));

        network.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "One is missing."));
        try {
            nodes.refresh();
            post(till, "/sales", sale).body("state", equalTo("pending"), "reasonCode", equalTo("standstill"));
            waiting.join().then().statusCode(202);
            refused(post(till, "/sales", sale.replace("cash", "next")), 503, "standstill");
            post(till, "/sales/cash/refunds", "{}")
                    .statusCode(202)
                    .body("refund.state", equalTo("pending"), "sale.cancelled", equalTo(true));
        } finally {
            network.setStandstill(null);
            nodes.refresh();
        }

        // A cancellation gets its confirmations only from blocks that the wallet sees after it.
        Rounds.await().until(() -> {
            chain.mine();
            return "failed".equals(as(till).get("/sales/cash").path("state"));
        });
        awaited(till, "/sales/cash/refunds", "{}").body("refund.state", equalTo("final"), "repeated", equalTo(true));
        post(till, "/sales", sale).body("state", equalTo("failed"), "reasonCode", equalTo("cancelled"));
        refused(as(till).get("/sales/cash/receipt").then(), 409, "no-receipt");
    }

    private void settlesADebt() {
        awaited(till, "/sales", sale("'earnQuantity':'9'").replace("4712", "coat"));
        awaited(till, "/sales", sale("'quantity':'509'").replace("4712", "scarf"));
        awaited(till, "/sales/coat/refunds", "{}").body("refund.owed.quantity", equalTo("9"));

        awaited(till, "/sales", sale("'earnQuantity':'2'").replace("4712", "tea"));

        as(till).get("/sales/coat").then().body("owed.quantity", equalTo("7"));
        awaited(till, "/sales/tea/refunds", "{}");
        awaited(till, "/sales/scarf/refunds", "{}").body("refund.settled.quantity", equalTo("9"));
    }

    private void replacesALostCard() {
        String next = as(enroller)
                .post(cards + "/lost")
                .then()
                .body("revoked", equalTo(1))
                .extract()
                .path("code");

        refused(post(till, "/cards/balance", "{'card':'" + card.get("code") + "'}"), 410, "card-revoked");
        refused(page(card.getString("link").substring("card#".length())), 410, "card-revoked");
        post(till, "/cards/balance", "{'card':'" + next + "'}").body("balances.quantity", contains("500"));
        String audit = as(ADMIN)
                .get("/audit")
                .then()
                .body("entries.action", hasItems("card-created", "cards-replaced"))
                .extract()
                .asString();
        assertThat(audit + as(enroller).get(cards).asString()).doesNotContain(next, card.getString("code"));
    }

    private String sale(String amounts) {
        return "{'order':'4712','card':'" + card.get("code") + "'," + amounts + "}";
    }

    private static ValidatableResponse page(String secret) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("secret", secret))
                .post("/cards/view")
                .then();
    }

    /** Mines while a request waits. */
    private ValidatableResponse awaited(String key, String path, String body) {
        var answer = CompletableFuture.supplyAsync(
                () -> json(key, body).header("Prefer", "wait=50").post(path));
        Rounds.await().until(() -> {
            if (chain.mempoolSize() > 0) {
                chain.mine(FakeNetwork.CONFIRMATIONS);
            }
            return answer.isDone();
        });
        return answer.join().then().body("code", nullValue()).statusCode(202);
    }

    private static void refused(ValidatableResponse answer, int status, String code) {
        answer.body("code", equalTo(code)).statusCode(status);
    }

    private static ValidatableResponse post(String key, String path, String body) {
        return json(key, body).post(path).then();
    }

    private static RequestSpecification json(String key, String body) {
        return as(key).contentType(ContentType.JSON).body(body.replace('\'', '"'));
    }

    private static RequestSpecification as(String key) {
        return given().header("X-Rensa-Api-Key", key);
    }
}
