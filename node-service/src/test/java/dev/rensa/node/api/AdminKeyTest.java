package dev.rensa.node.api;

import static dev.rensa.node.api.ApiClient.expectProblem;
import static dev.rensa.node.api.OneValidator.admin;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.fixture.Patience;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@WithTestResource(OneValidator.class)
class AdminKeyTest {

    private static final String SOMEBODY = TestNetwork.GENESIS.networkHash().toHex();

    @ParameterizedTest
    @ValueSource(strings = {"/mine", "/mining/start", "/mining/stop"})
    void shouldRefuseWithoutTheKey(String path) {
        expectProblem(given().contentType("application/json").post(path).then(), 403, "admin-key-required");
        expectProblem(
                given().contentType("application/json")
                        .header("X-Rensa-Admin-Key", "open sesam")
                        .post(path)
                        .then(),
                403,
                "admin-key-required");
    }

    @Test
    void shouldLogTheChangesOfAnAdministratorWithoutTheKey() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger audit = Logger.getLogger("dev.rensa.audit");
        audit.setFilter(record -> lines.add(new PatternFormatter("%p %s").format(record)));
        try {
            given().header("X-Rensa-Admin-Key", "open sesam")
                    .put("/history/backup/41")
                    .then()
                    .statusCode(403);
            admin().put("/history/backup/42?key=sesame").then().statusCode(400);
            admin().delete("/history/backup").then().statusCode(200);

            Patience.until(
                    "both calls are logged",
                    () -> lines.stream()
                                    .filter(line -> line.contains("/history/backup"))
                                    .count()
                            >= 2);
            assertThat(lines)
                    .map(line -> line.replaceFirst("127\\.0\\.0\\.1:\\d+", "CALLER"))
                    .contains(
                            "INFO PUT /history/backup/42 from CALLER: 400",
                            "INFO DELETE /history/backup from CALLER: 200")
                    .noneMatch(line -> line.contains("sesam") || line.contains("backup/41"));
        } finally {
            audit.setFilter(null);
        }
    }

    @Test
    void shouldWaitForABackupOnlyOnTheOperatorsOrder() {
        expectProblem(given().put("/history/backup/7").then(), 403, "admin-key-required");
        expectProblem(given().delete("/history/backup").then(), 403, "admin-key-required");

        given().header("X-Rensa-Admin-Key", "only hold")
                .put("/history/backup/6")
                .then()
                .statusCode(200);
        admin().put("/history/backup/7").then().statusCode(200);
        given().get("/history").then().body("backupHeight", is(7)).body("oldestBlock", is(0));
        admin().delete("/history/backup").then().statusCode(200).body("backupHeight", nullValue());
    }

    @Test
    void shouldGuardTheLabToo() {
        expectProblem(
                given().contentType("application/json")
                        .body("{\"cut\":true}")
                        .put("/lab/links/" + SOMEBODY)
                        .then(),
                403,
                "admin-key-required");
        expectProblem(given().delete("/lab/links").then(), 403, "admin-key-required");
        expectProblem(
                given().contentType("application/json")
                        .body("{\"behaviour\":\"silent\"}")
                        .put("/lab/validator")
                        .then(),
                403,
                "admin-key-required");
        expectProblem(
                given().contentType("application/json")
                        .body("{\"timeMillis\":1}")
                        .put("/lab/clock")
                        .then(),
                403,
                "admin-key-required");
        expectProblem(given().put("/validators/rules/2").then(), 403, "admin-key-required");
        expectProblem(given().delete("/validators/rules").then(), 403, "admin-key-required");
    }

    @Test
    void shouldDisturbAndHealLinks() {
        admin().body("{\"nodeKeys\":[\"" + SOMEBODY
                        + "\"],\"delayMillis\":200,\"lossPercent\":5,\"seed\":7,\"forSeconds\":60}")
                .put("/lab/links")
                .then()
                .statusCode(200)
                .body("enabled", is(true))
                .body("links[0].nodeKey", is(SOMEBODY))
                .body("links[0].delayMillis", is(200))
                .body("links[0].untilMillis", greaterThan(0L));
        admin().body("{\"cut\":true}")
                .put("/lab/links/" + SOMEBODY)
                .then()
                .statusCode(200)
                .body("links", hasSize(1))
                .body("links[0].cut", is(true))
                .body("links[0].untilMillis", nullValue());
        given().get("/status").then().body("lab", is(true));

        admin().delete("/lab/links/" + SOMEBODY).then().statusCode(200).body("links", hasSize(0));
        admin().delete("/lab/links").then().statusCode(200);
        given().get("/lab").then().statusCode(200).body("links", hasSize(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"cut\":false}",
                "{\"cut\":true,\"delayMillis\":5}",
                "{\"delayMillis\":10001}",
                "{\"lossPercent\":101}",
                "{\"lossPercent\":5,\"forSeconds\":0}",
                "{\"cut\":true,\"nodeKeys\":[]}"
            })
    void shouldSayWhatIsWrongWithAFault(String body) {
        expectProblem(admin().body(body).put("/lab/links/" + SOMEBODY).then(), 400, "malformed-request");
        expectProblem(admin().body(body).put("/lab/links").then(), 400, "malformed-request");
    }

    @Test
    void shouldRefuseAWebPageEvenWithTheKey() {
        expectProblem(
                given().header("X-Rensa-Admin-Key", "open sesame")
                        .header("Origin", "https://evil.example")
                        .post("/mining/stop")
                        .then(),
                403,
                "foreign-origin");
    }
}
