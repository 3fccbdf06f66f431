package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class BooksApiTest {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("33".repeat(32))).toString();

    FakeChain chain;

    @BeforeEach
    void waitForNodes() {
        WalletSteps.awaitNodes();
    }

    @Test
    void shouldCreateOneWalletPerReference() {
        Map<String, Object> request = Map.of("label", "Yukiko", "reference", "customer 1234");

        List<ValidatableResponse> answers = IntStream.range(0, 4)
                .boxed()
                .gather(Gatherers.mapConcurrent(4, _ -> create(request)))
                .toList();

        assertThat(answers)
                .extracting(answer ->
                        answer.extract().statusCode() + " " + (answer.extract().path("mnemonic") != null))
                .containsExactlyInAnyOrder("201 true", "200 false", "200 false", "200 false");
        String id = answers.getFirst().extract().path("id");
        answers.forEach(answer -> answer.body("id", equalTo(id)).body("reference", equalTo("customer 1234")));
        for (String query : List.of("reference=customer 1234", "label=Yukiko", "q=yukik", "q=customer 12")) {
            when().get("/wallets?" + query).then().body("wallets.id", contains(id));
        }
    }

    @Test
    void shouldRefuseAReferenceThatBelongsToOtherKeys() {
        Map<String, Object> imported = Map.of("label", "a", "reference", "imported", "mnemonic", words());
        create(imported).statusCode(201);

        create(imported).statusCode(200);
        create(Map.of("label", "a", "reference", "imported", "mnemonic", words()))
                .statusCode(409)
                .body("code", equalTo("reference-taken"));
        create(Map.of("label", "a", "reference", "imported", "addresses", List.of(RECIPIENT)))
                .statusCode(409);
        create(Map.of("label", "a", "reference", "imported ")).statusCode(400);
    }

    @Test
    void shouldFindAPaymentAndStateItsPeriod() {
        String id = WalletSteps.wallet("books");
        WalletSteps.fund(id, chain);
        long funded = chain.height();
        WalletSteps.pay(id, RECIPIENT, "=珈琲");
        Rounds.await().until(() -> {
            chain.mine();
            return "final".equals(when().get("/wallets/" + id + "/transfers").path("transfers[0].state"));
        });
        WalletSteps.awaitBooks(id, chain);
        Instant start = Instant.ofEpochMilli(
                chain.block(funded + 1).orElseThrow().header().timestampMillis());
        String wallet = "/wallets/" + id;

        for (String list : List.of(wallet + "/transfers", "/transfers")) {
            given().queryParam("memo", "=珈琲")
                    .get(list + "?state=final&payouts=false&from=2020-01&counterparty=" + RECIPIENT)
                    .then()
                    .body("transfers.walletId", contains(id));
            when().get(list + "?to=2020-01").then().body("transfers.size()", equalTo(0));
            when().get(list + "?time=block&to=2020-01").then().body("transfers.size()", equalTo(0));
            when().get(list + "?state=nonsense").then().statusCode(400);
        }
        long mined = when().get(wallet + "/transfers").jsonPath().getLong("transfers[0].height");
        when().get(wallet + "/transfers?time=block&from=2020-01")
                .then()
                .body(
                        "transfers.blockAtMillis",
                        contains(chain.block(mined).orElseThrow().header().timestampMillis()));
        when().get(wallet + "/received?asset=all&state=final").then().body("received.coins", contains("10"));
        when().get("/received?memo=nobody wrote this").then().body("received.size()", equalTo(0));
        when().get(wallet + "/balance?at=" + start)
                .then()
                .body("quantity", equalTo("10"))
                .body("settled", equalTo(true));
        when().get(wallet + "/balance?height=" + funded).then().body("amount", equalTo(1_000_000_000));
        when().get(wallet + "/balance?at=2020-01-01&zone=Asia/Tokyo").then().body("amount", equalTo(0));
        when().get(wallet + "/balance?height=999999").then().statusCode(404).body("code", equalTo("unknown-height"));
        when().get(wallet + "/statement?after=nonsense").then().statusCode(400);
        when().get(wallet + "/statement?from=" + start)
                .then()
                .body("opening.quantity", equalTo("10"))
                .body("rows.quantity", contains("-1.5"))
                .body("rows.counterparty", contains(RECIPIENT))
                .body("closing.quantity", equalTo("8.5"))
                .body("next", nullValue());
        String table = when().get(wallet + "/statement.csv?zone=Asia/Tokyo&from=" + start)
                .then()
                .contentType(containsString("text/csv"))
                .extract()
                .asString();
        assertThat(table.lines().skip(1).map(line -> line.substring(20).replace("\"", "")))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("opening,,10,"),
                        line -> assertThat(line).startsWith("payment,-1.5,8.5,").contains("'=珈琲," + RECIPIENT),
                        line -> assertThat(line).startsWith("closing,,8.5,"));
    }

    @Test
    void shouldKeepTheBooksOfAWatchedJointAccount() {
        List<PrivateKey> keys = Stream.of("21", "22", "23")
                .map(it -> PrivateKey.of(HexFormat.of().parseHex(it.repeat(32))))
                .toList();
        JointPolicy policy = JointPolicy.of(2, keys.stream().map(Ecdsa::keyOf).toList());
        String treasury = new Address("rns", policy.account()).toString();
        String id = create(Map.of("label", "treasury", "addresses", List.of(treasury)))
                .statusCode(201)
                .extract()
                .path("id");
        String payee = WalletSteps.wallet("payee of the treasury");
        PublicKey recipient = Address.parse(WalletSteps.address(payee), "rns").key();
        WalletSteps.fund(id, chain);
        int networkId = Genesis.networkId(chain.network());
        AssetDefinition asset = OutsideIssuer.definition(policy.account(), AssetSteps.freshSymbol());
        TransferBody coins = TransferBody.of(networkId, policy.account(), 0, recipient, Amount.ofCoins(2))
                .withMemo("rent");
        AssetBody points = AssetBody.of(
                        networkId,
                        policy.account(),
                        1,
                        List.of(
                                new AssetOperation.Define(asset, ""),
                                new AssetOperation.Issue(asset.id(), policy.account(), Day.NEVER, 500, ""),
                                new AssetOperation.Send(asset.id(), recipient, Day.NEVER, 120, "")))
                .withFee(Amount.ofCoins(1));

        assertThat(chain.submit(List.of(
                                coins.withSignatures(JointSignatures.sign(
                                        policy, coins.jointDigest(chain.network()), keys.subList(0, 2))),
                                points.withSignatures(JointSignatures.sign(
                                        policy, points.jointDigest(chain.network()), keys.subList(1, 3)))))
                        .rejections())
                .isEmpty();
        AssetSteps.mineUntil(
                chain, "/wallets/" + payee + "/received?asset=all", "received.state", List.of("final", "final"));
        WalletSteps.awaitBooks(id, chain);

        when().get("/wallets/" + id + "/statement")
                .then()
                .body("rows.quantity", contains("10", "-2", "-1"))
                .body("rows[1].memo", equalTo("rent"))
                .body("closing.quantity", equalTo("7"));
        when().get("/wallets/" + id + "/statement?asset=" + asset.symbol())
                .then()
                .body("rows.quantity", contains("500", "-120"))
                .body("closing.quantity", equalTo("380"));
        when().get("/wallets/" + payee + "/received?asset=all")
                .then()
                .body("received.sender", contains(treasury, treasury));

        String entries = "/wallets/" + id + "/entries";
        when().get(entries)
                .then()
                .body("entries.kind", contains("transfer", "issue", "fee", "payment", "payment"))
                .body("entries.netQuantity", contains("-120", "500", "-1", "-2", "10"))
                .body("entries[0].symbol", equalTo(asset.symbol()))
                .body("entries[0].final", equalTo(true))
                .body("settled", equalTo(false));
        when().get(entries + "?asset=RNS").then().body("entries.quantity", contains("-1", "-2", "10"));
        when().get(entries + "?kind=issue&asset=" + asset.symbol()).then().body("entries.quantity", contains("500"));
        when().get("/entries?memo=rent&counterparty=" + treasury).then().body("entries.walletId", contains(payee));
        String next = when().get(entries + "?limit=4").path("next");
        when().get(entries + "?after=" + next)
                .then()
                .body("entries.quantity", contains("10"))
                .body("entries[0].transferId", notNullValue())
                .body("next", nullValue());
        assertThat(when().get(entries + ".csv?memo=rent").asString().lines().skip(1))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("\"payment\",\"RNS\",-2,0,-2,\"rent\"");
        for (String wrong : List.of("after=nonsense", "kind=gift", "transaction=12", "from=soon")) {
            when().get("/entries?" + wrong).then().statusCode(400);
        }
    }

    private static String words() {
        try (Mnemonic mnemonic = Mnemonic.generate(new SecureRandom(), 12)) {
            return mnemonic.words();
        }
    }

    private static ValidatableResponse create(Map<String, Object> body) {
        return given().contentType(ContentType.JSON).body(body).post("/wallets").then();
    }
}
