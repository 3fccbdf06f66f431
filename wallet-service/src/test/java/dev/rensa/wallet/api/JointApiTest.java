package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.api.event.EventPresenter;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ProposalNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Joint accounts over HTTP. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class JointApiTest {

    private static final PrivateKey HSM = JointMember.key(1);
    private static final PublicKey SUPPLIER = PublicKey.fromHex("44".repeat(32));

    FakeChain chain;

    @Inject
    TransferFeed feed;

    @Inject
    EventPresenter events;

    @Inject
    Nodes nodes;

    private String wallet;
    private String address;
    private JointPolicy policy;

    @BeforeEach
    void addTreasury() {
        WalletSteps.awaitNodes();
        wallet = WalletSteps.wallet("Bank of " + UUID.randomUUID());
        JsonPath signer = when().get("/wallets/" + wallet + "/signer").jsonPath();
        policy = JointPolicy.of(2, List.of(SignerKey.fromHex(signer.getString("key")), Ecdsa.keyOf(HSM)));
        chain.fund(policy.account(), 100 * Amount.MON_PER_COIN);
        Map<String, ?> body = Map.of(
                "name",
                "treasury",
                "required",
                2,
                "signers",
                List.of(signer.getString("line"), "cafe=" + Ecdsa.keyOf(HSM)));
        Rounds.await()
                .untilAsserted(() -> address =
                        post(accounts(), body).statusCode(201).extract().path("address"));
    }

    @AfterEach
    void removeTreasury() {
        when().delete(accounts() + "/" + address).then().statusCode(204);
    }

    @Test
    void shouldPayOnceWithTheSignatureOfAnHsm() {
        long before = feed.last();
        String digest = propose()
                .header("Idempotency-Replayed", (String) null)
                .extract()
                .path("digest");
        propose().header("Idempotency-Replayed", "true").body("digest", equalTo(digest));
        String path = "/wallets/" + wallet + "/proposals/" + digest;
        when().get(path)
                .then()
                .body("operations[0].moved.quantity", equalTo("1.5"))
                .body("policy.signers.findAll { !it.signed }.name", contains("cafe"));

        byte[] signature =
                Ecdsa.sign(HSM, when().get(path + "/digest.bin").asByteArray()).toBytes();
        post(path + "/signatures", Map.of("file", Base64.getEncoder().encodeToString(signature)))
                .statusCode(200);
        chain.mine();

        Rounds.await().untilAsserted(() -> when().get(path).then().body("state", equalTo("carried-out")));
        when().get(path).then().body("policy.signers.recorded", contains(true, true));
        var filter = new TransferFeed.Filter(new WalletId(wallet), null, NoticeType.named("proposal"));
        assertThat(feed.after(before, filter, 10).notices())
                .map(notice -> events.step(notice).type())
                .containsExactly("proposal.proposed", "proposal.signed", "proposal.signed", "proposal.ended");
        assertThat(feed.after(before, TransferFeed.Filter.ALL, 10).notices())
                .noneMatch(ProposalNotice.class::isInstance);
    }

    @Test
    void shouldShowEveryKindOfOperation() {
        AssetDefinition asset = new AssetDefinition(policy.account(), "SHOWN", "Shown", 2, 0, 0, Set.of());
        AssetId id = asset.id();
        Day day = Day.of(LocalDate.of(2030, 1, 31));
        HoldTerms hold = new HoldTerms(policy.account(), SUPPLIER, new Leg(id, day, 5), Leg.ofCoins(7), 9, 1, "room");
        List<AssetOperation> operations = List.of(
                new AssetOperation.Define(asset, ""),
                new AssetOperation.Issue(id, SUPPLIER, day, 150, "hello"),
                new AssetOperation.Send(id, SUPPLIER, day, 1, ""),
                new AssetOperation.Redeem(id, SUPPLIER, day, 1, ""),
                new AssetOperation.SetStanding(OperationKind.ADMIT, id, SUPPLIER, ""),
                new AssetOperation.SetStanding(OperationKind.FREEZE, id, SUPPLIER, ""),
                new AssetOperation.SetStanding(OperationKind.UNFREEZE, id, SUPPLIER, ""),
                new AssetOperation.Reclaim(id, SUPPLIER, policy.account(), day, Long.MAX_VALUE, ""),
                new AssetOperation.HandOver(id, SUPPLIER, ""),
                new AssetOperation.Clear(id, SUPPLIER, day, ""),
                new AssetOperation.Certify(id, day, AssetTotals.ZERO, ""),
                new AssetOperation.Refund(id, SUPPLIER, SUPPLIER, TransactionId.ZERO, day, 1, ""),
                new AssetOperation.Revoke(id, SUPPLIER, TransactionId.ZERO, day, 1, ""),
                new AssetOperation.Appoint(id, SUPPLIER, ""),
                new HoldOperation.Place(hold),
                new HoldOperation.Take(hold, 5),
                new HoldOperation.Release(hold));
        AssetBody body = AssetBody.of(Genesis.networkId(chain.network()), policy.account(), 0, operations);
        JointDraft draft = JointDraft.of(body, PolicyRevision.first(policy));
        chain.queue().put(JointProposal.unsigned(draft).signedBy(HSM, chain.network()));

        String path = "/wallets/" + wallet + "/proposals/"
                + draft.digest(chain.network()).toHex();
        Rounds.await().untilAsserted(() -> when().get(path).then().statusCode(200));

        JsonPath shown = when().get(path).jsonPath();
        assertThat(shown.<String>getList("operations.kind"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(OperationKind.values())
                        .map(OperationKind::code)
                        .toList());
        assertThat(shown.getString("operations[1].moved.quantity")).isEqualTo("1.5");
        assertThat(shown.getString("operations[2].moved.lastDay")).isEqualTo("2030-01-31");
        assertThat(shown.getLong("operations[7].moved.amount")).isEqualTo(Long.MAX_VALUE);
        assertThat(shown.getString("operations[14].hold.price.quantity")).isEqualTo("0.00000007");
        assertThat(shown.<String>getList("warnings")).containsExactly("late", "lacks-assets");
    }

    @Test
    void shouldRefuseAccountsThatCouldNotSpend() {
        String offCurve = "bad=02" + "00".repeat(31) + "05";
        post(accounts(), Map.of("name", "other", "required", 1, "signers", List.of(offCurve)))
                .body("code", equalTo("invalid-signer"));
        List<String> one = List.of("cafe=" + Ecdsa.keyOf(HSM));
        post(accounts(), Map.of("name", "other", "required", 2, "signers", one))
                .body("code", equalTo("invalid-policy"));
        post(accounts(), Map.of("name", "other", "required", 1, "signers", one, "address", address))
                .body("code", equalTo("invalid-policy"));
        chain.setRules(3);
        try {
            Rounds.await().until(() -> nodes.ledger().orElseThrow().rules() == 3);
            post(accounts(), Map.of("name", "other", "required", 1, "signers", one))
                    .body("code", equalTo("rules-too-old"));
        } finally {
            chain.setRules(RulesVersion.NEWEST);
            Rounds.await().until(() -> nodes.ledger().orElseThrow().rules() == RulesVersion.NEWEST);
        }
    }

    @Test
    void shouldKeepCustomersAndErasedWalletsFromBecomingSigners() {
        String customer = post("/wallets?customer=true", Map.of("label", "Hanako", "reference", "joint-1"))
                .extract()
                .path("id");
        String erased = WalletSteps.wallet("Leaves");
        List.of(erased, wallet)
                .forEach(id -> when().delete("/wallets/" + id + "/name").then().statusCode(200));

        for (String id : List.of(customer, erased, "faucet")) {
            when().get("/wallets/" + id + "/signer").then().body("code", equalTo("not-a-member"));
        }
        propose().body("policy.missing", equalTo(1));
    }

    @Test
    void shouldDeriveTheSignerFromTheRecoveryWords() {
        String words = "vessel ladder alter error federal sibling chat ability sun glass valve picture";
        String id = post("/wallets", Map.of("label", "Café Mori", "mnemonic", words))
                .extract()
                .path("id");

        SignerKey key =
                Ecdsa.keyOf(AccountPath.deriveSigner(Mnemonic.parse(words).toSeed("")));
        when().get("/wallets/" + id + "/signer").then().body("line", equalTo("cafe-mori=" + key));
    }

    private ValidatableResponse propose() {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", "rent-1")
                .body(Map.of("recipient", new Address("rns", SUPPLIER).toString(), "quantity", "1.5"))
                .post(accounts() + "/" + address + "/proposals")
                .then()
                .statusCode(201);
    }

    private String accounts() {
        return "/wallets/" + wallet + "/joint-accounts";
    }

    private static ValidatableResponse post(String path, Map<String, ?> body) {
        return given().contentType(ContentType.JSON).body(body).post(path).then();
    }
}
