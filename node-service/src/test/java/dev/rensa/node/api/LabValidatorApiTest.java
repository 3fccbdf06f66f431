package dev.rensa.node.api;

import static dev.rensa.node.api.ApiClient.expectProblem;
import static dev.rensa.node.api.OneValidator.admin;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.block.RulesVersion;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lab of a network's only validator. */
@QuarkusTest
@WithTestResource(OneValidator.class)
class LabValidatorApiTest {

    @Test
    void shouldBehaveAsOrdered() {
        given().get("/lab").then().statusCode(200).body("behaviour", is("honest"));

        for (String behaviour : List.of("silent", "two-faced", "honest")) {
            admin().body(Map.of("behaviour", behaviour))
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
                admin().post("/validators/resume?situation=5f0c6e1d9a3b7c42").then(), 409, "situation-changed");
        expectProblem(admin().post("/validators/resume").then(), 400, "malformed-request");
        admin().post("/validators/resume?force=true").then().statusCode(200);
    }

    @Test
    void shouldRefuseProposalsThatAreTooLargeOrUnreadable() {
        String many = "{\"draft\":\"00\",\"signatures\":[" + "{},".repeat(50_000) + "{}]}";

        expectProblem(share(many), 413, "body-too-large");
        expectProblem(share("{\"draft\":\"030\",\"signatures\":[]}"), 400, "malformed-request");
        expectProblem(share("{\"draft\":\"03\",\"signatures\":[{}]}"), 400, "malformed-request");
        expectProblem(share("{\"draft\":\"0300\",\"signatures\":[]}"), 400, "malformed");
    }

    private static ValidatableResponse share(String json) {
        return given().contentType("application/json")
                .body(json)
                .post("/proposals")
                .then();
    }

    @Test
    void shouldRefuseToAddAKeyThatNoPeerHas() {
        expectProblem(admin().put("/validators/" + "53".repeat(32)).then(), 409, "unsafe-change");
    }

    @Test
    void shouldSwitchTheRulesAndThenMoveTheClock() {
        admin().delete("/validators/rules")
                .then()
                .statusCode(200)
                .body("rules.current", is(1))
                .body("rules.armed.size()", is(0));
        expectProblem(
                admin().put("/validators/rules/" + (RulesVersion.NEWEST + 1)).then(), 400, "unknown-version");

        admin().put("/validators/rules/2").then().statusCode(200);
        Patience.until(
                "the rules switch",
                () -> given().get("/status").path("ledger.rules").equals(2));
        long target = System.currentTimeMillis() + Duration.ofDays(200).toMillis();
        expectProblem(moveClock(target * 1_000), 400, "malformed-request");
        moveClock(target).statusCode(200).body("timeMillis", greaterThanOrEqualTo(target));

        Patience.until(
                "a block has the new time", () -> given().get("/status").<Long>path("tipTimestampMillis") >= target);
        given().get("/status")
                .then()
                .body("ready", is(true))
                .body("timeMillis", lessThan(target))
                .body("clock.problem", nullValue());
    }

    private static ValidatableResponse moveClock(long timeMillis) {
        return admin().body(Map.of("timeMillis", timeMillis)).put("/lab/clock").then();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"behaviour\":\"evil\"}", "{\"behaviour\":null}", ""})
    void shouldSayWhichBehavioursThereAre(String body) {
        expectProblem(admin().body(body).put("/lab/validator").then(), 400, "malformed-request");
    }
}
