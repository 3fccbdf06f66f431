package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.engine.TransferEngine;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A known key is answered from its record, and a refusal says whether nothing was paid. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class OutcomesApiTest {

    FakeChain chain;

    @Inject
    WalletDatabase database;

    @Inject
    RestoreReview review;

    @Inject
    TransferEngine engine;

    private String payer;
    private String payment;

    @BeforeEach
    void fundAWallet() {
        WalletSteps.awaitNodes();
        payer = WalletSteps.wallet("Repeating");
        WalletSteps.fund(payer, chain);
        payment = "{'recipient':'" + WalletSteps.address(WalletSteps.wallet("Repaid")) + "','coins':'%s'}";
    }

    @Test
    void shouldCallARefusedRequestUnpaidAndAcceptItsKeyLater() {
        post("transfers", "k", payment.formatted("9000"))
                .body("code", equalTo("insufficient-funds"), "outcome", equalTo("unpaid"))
                .body("detail", containsString("coins available"));
        post("payouts", "k", "{'lines':[" + payment.formatted("0") + "]}").body("outcome", equalTo("unpaid"));

        post("transfers", "k", payment.formatted("1")).statusCode(202);

        post("transfers", "k", payment.formatted("2")).body("outcome", equalTo("key-used"));
        post("transfers", "k", payment.formatted("0")).statusCode(400).body("outcome", nullValue());
    }

    @Test
    void shouldRefuseEachKindOfRequestWithAClosedKey() {
        close(payer, "gone").body("unpaid", equalTo(true));
        close(payer, "gone").body("unpaid", equalTo(true));

        requestsOfEachKind()
                .forEach((path, body) -> post(path, "gone", body)
                        .statusCode(409)
                        .body("code", equalTo("idempotency-key-closed"), "outcome", equalTo("unpaid")));
        given().contentType(ContentType.JSON)
                .body("{\"approvalAbove\":1}")
                .put("/wallets/" + payer + "/policy")
                .then()
                .statusCode(200);
        post("transfers", "gone", payment.formatted("1")).body("code", equalTo("idempotency-key-closed"));

        given().get("/wallets/" + payer + "/transfers?asset=all").then().body("transfers", empty());
        String approval =
                post("transfers", "waits", payment.formatted("1")).extract().path("id");
        close(payer, "waits").body("unpaid", equalTo(false), "approval.id", equalTo(approval));
    }

    @Test
    void shouldRefuseAClosedKeyWithoutReloadingTheWriter() {
        close(payer, "gone");
        ReplicaId loaded = loadedState();

        requestsOfEachKind().forEach((path, body) -> {
            post(path, "gone", body).body("code", equalTo("idempotency-key-closed"));

            assertThat(loadedState()).as(path).isEqualTo(loaded);
        });
    }

    /** Each load of the writer's state gets a new id. */
    private ReplicaId loadedState() {
        TransferWriter writer = engine.writer();
        return writer.call(chain.network(), _ -> Objects.requireNonNull(writer.replica()));
    }

    @Test
    void shouldAnswerTheClosingOfAUsedKeyWithItsPayment() {
        requestsOfEachKind().forEach((path, body) -> {
            close(WalletSteps.wallet("Another payer"), path).body("unpaid", equalTo(true));
            String id = post(path, path, body).statusCode(202).extract().path("id");

            close(payer, path)
                    .body("unpaid", equalTo(false), path.equals("payouts") ? "payout.id" : "transfer.id", equalTo(id));

            post(path, path, body).statusCode(202).header("Idempotency-Replayed", "true");
        });
    }

    @Test
    void shouldLetEitherARequestOrItsClosingWin() {
        for (int round = 0; round < 20; round++) {
            String key = "race-" + round;
            CompletableFuture<Integer> paying = CompletableFuture.supplyAsync(() ->
                    post("transfers", key, payment.formatted("0.01")).extract().statusCode());

            boolean isUnpaid = Rounds.await()
                    .until(() -> closing(payer, key), answer -> answer.statusCode() == 200)
                    .path("unpaid");

            assertThat(paying.join() == 202).isEqualTo(!isUnpaid);
            post("transfers", key, payment.formatted("0.01")).statusCode(isUnpaid ? 409 : 202);
        }
    }

    private Map<String, String> requestsOfEachKind() {
        String define =
                "{'operations':[{'kind':'define','definition':{'symbol':'%s'}}]}".formatted(AssetSteps.freshSymbol());
        return Map.of(
                "transfers",
                payment.formatted("1"),
                "payouts",
                "{'lines':[" + payment.formatted("1") + "]}",
                "holds",
                payment.formatted("1").replace("}", ",'seconds':3600}"),
                "operations",
                define);
    }

    private static ValidatableResponse close(String wallet, String key) {
        return closing(wallet, key).then().statusCode(200);
    }

    private static Response closing(String wallet, String key) {
        return given().header("Idempotency-Key", key).post("/wallets/" + wallet + "/closed-keys");
    }

    @Test
    void shouldAnswerAKnownKeyWhileTheVaultIsLocked() {
        Map<String, String> requests = requestsOfEachKind();
        requests.forEach((path, body) -> post(path, path, body).statusCode(202));
        try {
            given().post("/vault/lock").then().statusCode(200);

            requests.forEach((path, body) -> {
                post(path, path, body).statusCode(202).header("Idempotency-Replayed", "true");
                post(path, "new", body).statusCode(423).body("outcome", equalTo("unpaid"));
            });
            post("transfers", "transfers", payment.formatted("2")).body("outcome", equalTo("key-used"));
        } finally {
            WalletSteps.unlockVault();
        }
    }

    @Test
    void shouldNotCallTheRequestOfAnAccountUnpaidThatARestoreMayHaveLost() {
        String ofLostAccount = payment.formatted("1").replace("}", ",'account':7}");
        post("transfers", "k", ofLostAccount).body("code", equalTo("unknown-account"), "outcome", equalTo("unpaid"));
        database.update("INSERT INTO restore_review (id, cause, lost_from, lost_until, compared, confirmed_at)"
                + " VALUES (1, 'restore', 1000, 2000, 1, 3000)");
        try {
            review.refresh();

            post("transfers", "k", ofLostAccount).body("code", equalTo("unknown-account"), "outcome", nullValue());
            post("transfers", "k", payment.formatted("9000")).body("outcome", equalTo("unpaid"));
        } finally {
            database.update("DELETE FROM restore_review");
            review.refresh();
        }
    }

    @Test
    void shouldNotTakeNullForAllPoints() {
        String points = AssetSteps.freshSymbol();
        String own = WalletSteps.address(payer);

        post("operations", "k", """
                        {'operations':[{'kind':'define','definition':{'symbol':'%s','controllable':true}},
                        {'kind':'reclaim','asset':'%s','holder':'%s','recipient':'%s','quantity':null}]}""".formatted(points, points, WalletSteps.address("faucet"), own))
                .statusCode(400)
                .body("detail", containsString("is null"));
    }

    private ValidatableResponse post(String path, String key, String body) {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", key)
                .body(body.replace('\'', '"'))
                .post("/wallets/" + payer + "/" + path)
                .then();
    }
}
