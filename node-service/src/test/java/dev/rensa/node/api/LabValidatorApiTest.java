package dev.rensa.node.api;

import static dev.rensa.node.api.ApiClient.expectProblem;
import static dev.rensa.node.peer.PeerNode.await;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lab of a network's only validator. */
@QuarkusTest
@QuarkusTestResource(value = LabValidatorApiTest.OneValidator.class, restrictToAnnotatedClass = true)
class LabValidatorApiTest {

    public static final class OneValidator implements QuarkusTestResourceLifecycleManager {

        @Override
        public Map<String, String> start() {
            byte[] secret = Sha256.hash("the only validator".getBytes(StandardCharsets.UTF_8));
            try {
                Path directory = Files.createTempDirectory("rensa-node-test");
                Path genesis = directory.resolve("genesis.json");
                Files.writeString(
                        genesis,
                        GenesisDocument.of(genesis(PrivateKey.of(secret))).toJson());
                Path key = directory.resolve("node.key");
                Files.writeString(key, HexFormat.of().formatHex(secret));
                return Map.of(
                        "rensa.data-dir", directory.resolve("data").toString(),
                        "rensa.genesis-file", genesis.toString(),
                        "rensa.key-file", key.toString(),
                        "rensa.lab.enabled", "true",
                        "rensa.peer.port", "0");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static Genesis genesis(PrivateKey validator) {
            return new Genesis(
                    "one validator",
                    "rns",
                    "RNS",
                    1_767_225_600_000L,
                    QuorumRules.TARGET,
                    QuorumRules.TARGET,
                    Retargeting.NONE,
                    200,
                    600_000,
                    Amount.ZERO,
                    1,
                    100,
                    1_048_576,
                    Amount.ZERO,
                    List.of(),
                    Optional.of(new QuorumRules(new Validators(List.of(validator.publicKey())), 1_000)));
        }

        @Override
        public void stop() {
            // The directory lies under the system's temporary one, which the system empties.
        }
    }

    @Test
    void shouldBehaveAsOrdered() {
        given().get("/lab").then().statusCode(200).body("behaviour", is("honest"));

        for (String behaviour : List.of("silent", "two-faced", "honest")) {
            given().contentType("application/json")
                    .body(Map.of("behaviour", behaviour))
                    .put("/lab/validator")
                    .then()
                    .statusCode(200)
                    .body("enabled", is(true))
                    .body("behaviour", is(behaviour));
            given().get("/lab").then().body("behaviour", is(behaviour));
        }
    }

    @Test
    void shouldRefuseToConfirmASituationThatItIsNotIn() {
        expectProblem(
                given().post("/validators/resume?situation=5f0c6e1d9a3b7c42").then(), 409, "situation-changed");
        given().post("/validators/resume").then().statusCode(200);
    }

    @Test
    void shouldRefuseToAddAKeyThatNoPeerHas() {
        expectProblem(given().put("/validators/" + "53".repeat(32)).then(), 409, "unsafe-change");
    }

    @Test
    void shouldSwitchTheRulesAndThenMoveTheClock() {
        given().delete("/validators/rules")
                .then()
                .statusCode(200)
                .body("rules.current", is(1))
                .body("rules.armed.size()", is(0));
        expectProblem(given().put("/validators/rules/4").then(), 400, "unknown-version");

        given().put("/validators/rules/2").then().statusCode(200);
        await(
                "the rules switch",
                () -> given().get("/status").path("ledger.rules").equals(2));
        long target = System.currentTimeMillis() + Duration.ofDays(200).toMillis();
        expectProblem(moveClock(target * 1_000), 400, "malformed-request");
        moveClock(target).statusCode(200).body("timeMillis", greaterThanOrEqualTo(target));

        await("a block has the new time", () -> given().get("/status").<Long>path("tipTimestampMillis") >= target);
        given().get("/status")
                .then()
                .body("ready", is(true))
                .body("timeMillis", lessThan(target))
                .body("clock.problem", nullValue());
    }

    private static ValidatableResponse moveClock(long timeMillis) {
        return given().contentType("application/json")
                .body(Map.of("timeMillis", timeMillis))
                .put("/lab/clock")
                .then();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"behaviour\":\"evil\"}", "{\"behaviour\":null}", ""})
    void shouldSayWhichBehavioursThereAre(String body) {
        expectProblem(
                given().contentType("application/json")
                        .body(body)
                        .put("/lab/validator")
                        .then(),
                400,
                "malformed-request");
    }
}
